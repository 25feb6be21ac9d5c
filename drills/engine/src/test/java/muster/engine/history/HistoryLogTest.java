package muster.engine.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.storage.ChecksummedLog;
import muster.engine.storage.FullDisk;
import muster.engine.storage.TestFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryLogTest {

    private static final LogPosition STAMP = new LogPosition("m1", 4, 1_101);

    @TempDir
    Path folder;

    private static List<Operation> everyKind() {
        List<Operation> ops = new ArrayList<>();
        ops.add(op(0, Operation.Kind.WRITE, "v0", null, 30, new Outcome.Acked("v0", STAMP), null));
        ops.add(op(1, Operation.Kind.READ, null, null, 31, new Outcome.Acked(null, STAMP), null));
        ops.add(op(
                2,
                Operation.Kind.COMPARE_AND_SET,
                "v2",
                "v0",
                32,
                new Outcome.Refused("no \"such\"\n\\ thing: ü €"),
                null));
        ops.add(op(3, Operation.Kind.LOCAL_READ, null, null, 33, new Outcome.Acked("v0", STAMP), null));
        ops.add(op(
                4,
                Operation.Kind.WRITE,
                "v4",
                null,
                34,
                new Outcome.AckedLocally("v4", STAMP, "canceling wait"),
                null));
        Operation.Late late = new Operation.Late(Long.MAX_VALUE - 1, new Outcome.Acked("v5", STAMP));
        ops.add(op(5, Operation.Kind.WRITE, "v5", null, 35, new Outcome.Unknown("no answer"), late));
        ops.add(op(6, Operation.Kind.WRITE, "v6", null, 36, new Outcome.Unknown(""), null));
        ops.add(op(7, Operation.Kind.INSERT, "v7", null, 37, new Outcome.Acked("v7", STAMP), null));
        ops.add(op(8, Operation.Kind.TRANSFER, "a0>a1:9", null, 38, new Outcome.Acked("a0>a1:9", STAMP), null));
        ops.add(op(9, Operation.Kind.SNAPSHOT, null, null, 39, new Outcome.Acked("a0=-9 a1=9", STAMP), null));
        ops.add(op(10, Operation.Kind.LOCAL_SNAPSHOT, null, null, 40, new Outcome.Acked(null, STAMP), null));
        return ops;
    }

    private static Operation op(
            long id,
            Operation.Kind kind,
            @Nullable String argument,
            @Nullable String expected,
            long done,
            Outcome outcome,
            Operation.@Nullable Late late) {
        return new Operation(
                id, 3, 1_000 + id, kind, "k" + id, argument, expected, "m2", -5, 10 + id, done, outcome, late);
    }

    private static void write(HistoryLog log, List<Operation> ops) throws IOException {
        for (Operation op : ops) {
            log.sending(op);
        }
        for (Operation op : ops) {
            log.done(op);
            Operation.Late late = op.late();
            if (late != null) {
                log.late(op.id(), late);
            }
        }
    }

    @Test
    void everyOperationKind_survivesRoundTrip() throws IOException {
        Path file = folder.resolve("history.jsonl");
        RecoveredWrite found = new RecoveredWrite(5, "v5", 2, STAMP);
        try (HistoryLog log = HistoryLog.create(file)) {
            write(log, everyKind());
            log.found(found);
        }
        HistoryReader.History history = HistoryReader.read(file);
        assertThat(history.ops()).isEqualTo(everyKind());
        assertThat(history.found()).containsExactly(found);
        assertThat(history.torn()).isFalse();
    }

    @Test
    void lineAcrossWindowBoundary_isReadWhole() throws IOException {
        Path file = folder.resolve("history.jsonl");
        List<Operation> ops = new ArrayList<>();
        for (int id = 0; id < 8_000; id++) {
            ops.add(op(id, Operation.Kind.WRITE, "v" + id, null, 100 + id, new Outcome.Acked("v" + id, STAMP), null));
        }
        try (HistoryLog log = HistoryLog.create(file)) {
            write(log, ops);
        }
        assertThat(Files.size(file)).isGreaterThan(1 << 20);
        assertThat(HistoryReader.read(file).ops()).isEqualTo(ops);
    }

    @Test
    void openHistory_canBeReadCompletely() throws IOException {
        Path file = folder.resolve("history.jsonl");
        try (HistoryLog log = HistoryLog.create(file)) {
            write(log, everyKind());
            assertThat(HistoryReader.read(file).ops()).isEqualTo(everyKind());
            log.force();
            assertThat(HistoryReader.read(file).ops()).isEqualTo(everyKind());
        }
    }

    @Test
    void truncatedHistory_keepsWholeLinesAndMarksMissingEndsUnknown() throws IOException {
        Path file = folder.resolve("history.jsonl");
        try (HistoryLog log = HistoryLog.create(file)) {
            write(log, everyKind());
        }
        byte[] whole = Files.readAllBytes(file);
        for (int size = 0; size <= whole.length; size++) {
            TestFile.replace(file, Arrays.copyOf(Arrays.copyOf(whole, size), size + 100));
            HistoryReader.History history = HistoryReader.read(file);
            assertThat(history.torn()).isEqualTo(size > 0 && whole[size - 1] != '\n');
            String text = new String(whole, 0, size, StandardCharsets.US_ASCII);
            long sends = text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(line -> line.startsWith("{\"send\""))
                    .count();
            assertThat(history.ops()).hasSize((int) sends);
            for (Operation op : history.ops()) {
                Operation reported = everyKind().get((int) op.id());
                assertThat(op.argument()).isEqualTo(reported.argument());
                assertThat(op.outcome()).isIn(reported.outcome(), new Outcome.Unknown("its end was never recorded"));
            }
        }
    }

    @Test
    void interruptedThread_canStillWriteAcrossWindowBoundary() throws IOException {
        Path file = folder.resolve("history.jsonl");
        Operation op = everyKind().getFirst();
        try (HistoryLog log = HistoryLog.create(file)) {
            Thread.currentThread().interrupt();
            for (int i = 0; i < 10_000; i++) {
                log.sending(op);
            }
            log.force();
        }
        assertThat(Thread.interrupted())
                .as("the interruption is left to be seen")
                .isTrue();
        assertThat(ChecksummedLog.read(file).lines()).hasSize(10_000);
    }

    @Test
    void create_refusesExistingFile() throws IOException {
        Path file = folder.resolve("history.jsonl");
        HistoryLog.create(file).close();
        assertThatThrownBy(() -> HistoryLog.create(file)).isInstanceOf(FileAlreadyExistsException.class);
    }

    @Test
    void closedHistory_refusesOperations() throws IOException {
        HistoryLog log = HistoryLog.create(folder.resolve("history.jsonl"));
        log.close();
        assertThatThrownBy(() -> log.sending(everyKind().getFirst()))
                .isInstanceOf(IOException.class)
                .hasMessage("the history is closed");
    }

    /** Runs in its own process with a file size limit, which has the same effect as a full disk. */
    @Test
    void fullDisk_failsBeforeSendAndKeepsWrittenLines() throws Exception {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Path output = folder.resolve("output.txt");
        Process process = new ProcessBuilder(
                        "sh",
                        "-c",
                        "ulimit -f 6144; exec \"$@\"",
                        "sh",
                        java.toString(),
                        "-XX:-UsePerfData",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FullDisk.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        String reply = Files.readString(output);
        assertThat(process.exitValue()).as(reply).isZero();
        int taken = Integer.parseInt(reply.strip());
        assertThat(taken).isPositive();
        assertThat(HistoryReader.read(folder.resolve("history.jsonl")).ops()).hasSize(taken);
        ChecksummedLog.Content journal = ChecksummedLog.read(folder.resolve("journal.jsonl"));
        assertThat(journal.torn()).isFalse();
        assertThat(journal.lines()).isNotEmpty();
    }
}
