package muster.engine.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import muster.checker.history.CallStatus;
import muster.checker.history.CallType;
import muster.checker.history.HistoryFormat;
import muster.checker.history.HistoryProblem;
import muster.checker.history.RecordedHistory;
import muster.checker.history.ValueTable;
import muster.checker.read.HistoryParser;
import muster.checker.search.IndexSort;
import muster.engine.call.Balances;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.Transfer;
import muster.engine.storage.ChecksummedLines;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@code history.jsonl} of a run for the checker. A client is a process, a late response counts as the completion, and a
 * compare-and-set whose comparison failed is a read of the value that it returned. Local reads are left out, because they may be stale.
 */
public final class RunHistoryReader {
    private static final Pattern EVENT = Pattern.compile("\\{\"(send|done|late)\":(\\d{1,9})\\D");
    private static final int EVENT_BYTES = 20;

    private final RecordedHistory history = new RecordedHistory(HistoryFormat.MUSTER);
    private final ValueTable values = history.values();
    private final IntColumn lines = new IntColumn();
    private final IntColumn endLines = new IntColumn();

    /** True if the transactions are those of several variants, each with keys of its own. */
    private boolean variants;

    private RunHistoryReader() {}

    /** Converts calls that are in the order of sending. The id of each stands for its lines. */
    public static RecordedHistory of(List<Operation> calls) {
        RunHistoryReader reader = new RunHistoryReader();
        for (Operation call : calls) {
            int id = Math.toIntExact(call.id());
            reader.lines.set(id, id);
            reader.endLines.set(id, id);
        }
        reader.add(OperationList.of(calls));
        return reader.history;
    }

    /** True for a function whose value is the JSON of a transaction in Elle's notation. */
    private static boolean isTransaction(Operation op) {
        return op.name().equals("txn") || op.name().equals("final-txn");
    }

    /**
     * Reads a history.
     *
     * @throws muster.engine.error.UserException if a line was changed
     * @throws muster.checker.history.HistoryException if no model has the functions of the workload, or a call ends that was never sent
     * @throws IOException if the file cannot be read
     */
    public static RecordedHistory read(Path file) throws IOException {
        HistoryReader.History recorded = HistoryReader.read(file);
        RunHistoryReader reader = new RunHistoryReader();
        int lines = reader.findLines(file) + (recorded.torn() ? 1 : 0);
        OperationList all = recorded.ops();
        OperationList transactions =
                all.where(index -> all.kind(index) == Operation.Kind.FUNCTION && isTransaction(all.get(index)));
        reader.variants = transactions.stream().map(Operation::key).distinct().count() > 1;
        OperationList calls =
                transactions.isEmpty() ? all.where(index -> !all.kind(index).local()) : transactions;
        reader.add(calls.sorted(calls::sentNanos));
        reader.history.skipLines(lines - reader.history.counts().clients());
        if (transactions.isEmpty() && calls.size() < all.size()) {
            reader.history.note(
                    "Local reads may be stale, and were left out: %d.".formatted(all.size() - calls.size()));
        }
        if (IntStream.range(0, all.size()).anyMatch(index -> all.kind(index) == Operation.Kind.INSERT)) {
            reader.history.note("Inserts are judged by the read-back, in the run's report: muster report");
        }
        if (recorded.torn()) {
            reader.history.note("An incomplete last line was ignored.");
        }
        return reader.history;
    }

    /** Returns the number of whole lines. */
    private int findLines(Path file) throws IOException {
        int count = 0;
        try (ChecksummedLines line = ChecksummedLines.open(file)) {
            while (line.next()) {
                count++;
                int length = Math.min(EVENT_BYTES, line.to() - line.from());
                Matcher event =
                        EVENT.matcher(new String(line.bytes(), line.from(), length, StandardCharsets.ISO_8859_1));
                if (event.lookingAt()) {
                    int call = Integer.parseInt(event.group(2));
                    boolean sends = event.group(1).equals("send");
                    if (!sends && lines.get(call) == 0) {
                        throw HistoryProblem.NOT_SENT.at(line.number(), call);
                    }
                    (sends ? lines : endLines).set(call, line.number());
                }
            }
        }
        return count;
    }

    /** Adds the events in the order of their times. At equal times an invocation comes first, so that the two calls are concurrent. */
    private void add(OperationList calls) {
        int invoked = 0;
        for (int index : IndexSort.of(calls.size(), calls::returnNanos)) {
            for (;
                    invoked < calls.size()
                            && (invoked <= index || calls.sentNanos(invoked) <= calls.returnNanos(index));
                    invoked++) {
                invoke(calls.get(invoked), calls.acknowledged(invoked) && !calls.wrote(invoked));
            }
            int endLine = endLines.get(Math.toIntExact(calls.id(index)));
            if (calls.acknowledged(index)) {
                history.complete(index, CallStatus.OK, result(calls.get(index), history.type(index), endLine), endLine);
            } else if (endLine != 0 || calls.refused(index)) {
                history.complete(
                        index, calls.refused(index) ? CallStatus.FAILED : CallStatus.UNKNOWN, ValueTable.NIL, endLine);
            }
        }
    }

    private void invoke(Operation op, boolean onlyRead) {
        int line = lines.get(Math.toIntExact(op.id()));
        int process = values.code((long) op.client());
        if (op.kind() == Operation.Kind.SNAPSHOT) {
            history.invoke(process, CallType.READ, ValueTable.NIL, ValueTable.NIL, line);
        } else if (op.kind() == Operation.Kind.TRANSFER) {
            Transfer transfer = Transfer.parse(Objects.requireNonNullElse(op.argument(), ""))
                    .orElseThrow(
                            () -> HistoryProblem.WRONG_VALUE.at(line, "transfer", "from>to:amount", op.argument()));
            Object fields = Map.of("from", transfer.from(), "to", transfer.to(), "amount", transfer.amount());
            history.invoke(process, CallType.TRANSFER, ValueTable.NIL, values.code(fields), line);
        } else if (op.kind() == Operation.Kind.FUNCTION && isTransaction(op)) {
            history.invoke(
                    process, CallType.MULTI_KEY, values.code(variants ? op.key() : null), steps(op.argument()), line);
        } else if (!op.kind().onRegister()) {
            throw HistoryProblem.UNKNOWN_FUNCTION.at(line, op.name());
        } else if (onlyRead || !op.mutates()) {
            history.invoke(process, CallType.READ, values.code(op.key()), ValueTable.NIL, line);
        } else if (op.kind() == Operation.Kind.COMPARE_AND_SET) {
            int swap = values.vector(values.code(op.expected()), values.code(op.argument()));
            history.invoke(process, CallType.COMPARE_AND_SET, values.code(op.key()), swap, line);
        } else {
            history.invoke(process, CallType.WRITE, values.code(op.key()), values.code(op.argument()), line);
        }
    }

    private int result(Operation op, CallType type, int line) {
        if (type == CallType.MULTI_KEY) {
            return steps(value(op.settled()));
        }
        String value = type == CallType.READ ? value(op.settled()) : null;
        if (op.kind() != Operation.Kind.SNAPSHOT) {
            return values.code(value);
        }
        return values.code(Balances.parse(Objects.requireNonNullElse(value, ""))
                .orElseThrow(
                        () -> HistoryProblem.WRONG_VALUE.at(line, "read", "balances", values.text(values.code(value))))
                .accounts());
    }

    private int steps(@Nullable String json) {
        return json == null ? ValueTable.NIL : HistoryParser.value(json, values);
    }

    private static @Nullable String value(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Acked acked -> acked.value();
            case Outcome.AckedLocally acked -> acked.value();
            case Outcome.Refused _, Outcome.Unknown _ -> null;
        };
    }
}
