package muster.engine.history;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.storage.LineChecksum;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationListTest {

    private static final List<String> TEXTS = List.of(
            "v1",
            "v01",
            "v0",
            "v67108863",
            "v67108864",
            "v123456789",
            "",
            "v",
            "V1",
            "a3>a5:18",
            "é",
            "\"\\\n",
            "null");

    @TempDir
    private Path folder;

    private static Operation op(SplittableRandom random, long id) {
        Operation.Kind kind = List.of(Operation.Kind.values()).get(random.nextInt(Operation.Kind.values().length));
        long due = random.nextInt(4) == 0 ? random.nextLong(1L << 60) : random.nextLong(1_000_000);
        long done = random.nextInt(4) == 0 ? Long.MAX_VALUE : due + random.nextLong(1_000);
        return new Operation(
                id,
                random.nextInt(70),
                random.nextLong(1L << 40),
                kind,
                text(random),
                kind.mutates() ? text(random) : null,
                random.nextBoolean() ? text(random) : null,
                "m" + random.nextInt(5),
                due,
                due,
                done,
                outcome(random),
                random.nextInt(3) == 0 ? new Operation.Late(random.nextLong(1L << 50), outcome(random)) : null);
    }

    private static String text(SplittableRandom random) {
        return TEXTS.get(random.nextInt(TEXTS.size()));
    }

    private static Outcome outcome(SplittableRandom random) {
        @Nullable String value = random.nextBoolean() ? text(random) : null;
        LogPosition position = new LogPosition(text(random), random.nextLong(3), random.nextLong());
        return switch (random.nextInt(4)) {
            case 0 -> new Outcome.Acked(value, position);
            case 1 -> new Outcome.AckedLocally(value, position, text(random));
            case 2 -> new Outcome.Refused(text(random));
            default -> new Outcome.Unknown(text(random));
        };
    }

    @Test
    void everyOperation_isReturnedUnchanged() {
        SplittableRandom random = new SplittableRandom(7);
        List<Operation> ops =
                IntStream.range(0, 5_000).mapToObj(i -> op(random, 3L * i)).toList();

        OperationList list = OperationList.of(ops);

        assertThat(list).isEqualTo(ops);
        for (int index = 0; index < ops.size(); index++) {
            Operation op = ops.get(index);
            assertThat(list.mutates(index)).isEqualTo(op.mutates());
            assertThat(list.returnNanos(index)).isEqualTo(op.returnNanos());
            assertThat(list.answered(index)).isEqualTo(op.outcome().acknowledged());
            assertThat(list.denied(index)).isEqualTo(op.outcome() instanceof Outcome.Refused);
            assertThat(list.acknowledged(index)).isEqualTo(op.settled().acknowledged());
            assertThat(list.unknown(index)).isEqualTo(op.settled() instanceof Outcome.Unknown);
            assertThat(list.find(op.id())).contains(op);
        }
        assertThat(list.where(list::mutates))
                .isEqualTo(ops.stream().filter(Operation::mutates).toList());
        assertThat(list.sorted(list::process))
                .isEqualTo(ops.stream()
                        .sorted(Comparator.comparingLong(Operation::process))
                        .toList());
        assertThat(list.byKey())
                .allSatisfy(calls -> assertThat(calls)
                        .extracting(Operation::key)
                        .containsOnly(calls.getFirst().key()))
                .hasSize(TEXTS.size());
    }

    @Test
    void textsBeyondMemoryLimit_areReadFromFile() throws IOException {
        Path file = folder.resolve("history.jsonl");
        List<Operation> ops = new ArrayList<>();
        try (HistoryLog log = HistoryLog.create(file)) {
            for (int id = 0; id < 70_000; id++) {
                String text = "a\"%d>\u00e4:%s".formatted(id, id % 1_000 == 0 ? "x".repeat(5_000) : "");
                Operation op = new Operation(
                        id, 0, 0, Operation.Kind.TRANSFER, "book", text, null, "m1", id, id, id + 1, acked(text), null);
                log.sending(op);
                log.done(op);
                log.found(new RecoveredWrite(id, text, 1, new LogPosition("m1", 1, id)));
                ops.add(op);
            }
        }

        HistoryReader.History history = HistoryReader.read(file);

        assertThat(history.ops()).isEqualTo(ops);
        assertThat(IntStream.range(0, ops.size()))
                .allMatch(place -> history.ops().wrote(place) && history.found().has(history.ops(), place));
        assertThat(history.found().get(69_999).value()).isEqualTo(ops.getLast().argument());
    }

    private static Outcome acked(String text) {
        return new Outcome.Acked(text, new LogPosition("m1", 1, 1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"send\":1,\"colour\":\"red\"} | unknown field colour",
                "{\"send\":1} | client is missing",
                "{\"done\":\"1\"} | done is missing",
                "{\"send\":99999999999999999999} | 99999999999999999999",
                "{\"send\":1 | a number is missing"
            })
    void unreadableLine_isRefusedWithLineNumber(String line, String why) throws IOException {
        Path file = folder.resolve("history.jsonl");
        Files.writeString(
                file,
                LineChecksum.append(
                                "{\"found\":0,\"value\":\"v0\",\"copies\":1,\"member\":\"m1\",\"epoch\":1,\"position\":1}")
                        + "\n" + LineChecksum.append(line) + "\n");

        assertThatThrownBy(() -> HistoryReader.read(file))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.LINE_UNREADABLE)
                        .containing("file", "history.jsonl")
                        .with("line", 2)
                        .containing("reason", why));
    }
}
