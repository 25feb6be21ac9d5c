package muster.checker.verdict;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import muster.checker.model.ModelOptions;
import muster.checker.model.ModelledHistory;
import muster.checker.read.HistoryParser;
import muster.checker.search.SearchBudget;

/** Reads and decides histories for tests. */
final class Histories {
    private Histories() {}

    static ModelledHistory read(byte[] bytes, ModelOptions options) {
        try {
            HistoryParser parser = new HistoryParser(new ByteArrayInputStream(bytes));
            return new ModelledHistory(parser.read(parser.format()), options);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static HistoryVerdict check(byte[] bytes, ModelOptions options) {
        return HistoryVerdict.of(read(bytes, options), SearchBudget.of(Duration.ofMinutes(4)));
    }

    static HistoryVerdict check(String text, ModelOptions options) {
        return check(text.getBytes(StandardCharsets.UTF_8), options);
    }

    static HistoryVerdict check(String text) {
        return check(text, ModelOptions.RECOGNIZED);
    }

    /** Makes EDN of events such as {@code "0 invoke write 1"}, one on each line. */
    static String edn(String... events) {
        StringBuilder text = new StringBuilder();
        for (String event : events) {
            text.append("{:process %s, :type :%s, :f :%s, :value %s}\n".formatted((Object[]) event.split(" ", 4)));
        }
        return text.toString();
    }

    /** Makes EDN of operations that one process completes one after another, such as {@code "write 1"}. */
    static String sequential(String... operations) {
        StringBuilder text = new StringBuilder();
        for (String operation : operations) {
            text.append(edn(
                    "0 invoke " + operation.replaceFirst("^(read|dequeue|drain) .*", "$1 nil"), "0 ok " + operation));
        }
        return text.toString();
    }
}
