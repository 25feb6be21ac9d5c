package muster.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import muster.cli.screen.Style;
import muster.engine.error.Exit;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.json.Json;
import muster.engine.storage.ChecksummedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UncaughtErrorsTest {

    private final Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    @AfterEach
    void restore() {
        Thread.setDefaultUncaughtExceptionHandler(before);
    }

    private ErrorReporter failures() {
        PrintStream stream = new PrintStream(err, true, StandardCharsets.UTF_8);
        Terminal terminal = new Terminal(stream, stream, new Style(false), new Style(false), false, false);
        return new ErrorReporter(terminal, List.of("report", "a run"));
    }

    private static void failsIn(Thread.Builder threads) throws InterruptedException {
        threads.start(() -> {
                    throw new OutOfMemoryError("Java heap space");
                })
                .join();
    }

    @Test
    void report_exitsWith70WhenOutOfMemory() throws Exception {
        RunFolder run = new StateFolder(folder.resolve("state")).begin("observe/2026-11-21T02-03-04Z");
        try (ChecksummedLog journal = ChecksummedLog.open(run.journal())) {
            journal.append(
                    Json.write(new JournalEntry(0, 0, Instant.EPOCH, new Event.RunFailed("x".repeat(30_000_000)))));
        }
        ProcessBuilder java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx24m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "muster.cli.Main",
                        "report",
                        run.path().toString())
                .redirectErrorStream(true);
        java.environment().put("MUSTER_STATE_HOME", folder.resolve("state").toString());

        Process process = java.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isEqualTo(Exit.DEFECT);
        assertThat(output).contains("out of memory: ").contains("next: MUSTER_JAVA_OPTIONS=-Xmx2g muster report ");
    }

    @Test
    void errorInAnyThread_stopsTheCommandWithExitCode70() throws Exception {
        for (Thread.Builder threads : List.of(Thread.ofPlatform(), Thread.ofVirtual())) {
            UncaughtErrors errors = UncaughtErrors.watch(failures());
            assertThat(errors.exit(Exit.OK)).isZero();

            try {
                failsIn(threads);
            } catch (InterruptedException e) {
                // The interrupt can arrive while we still wait for the thread.
                Thread.currentThread().interrupt();
            }

            assertThat(Thread.interrupted()).isTrue();
            assertThat(errors.exit(Exit.OK)).isEqualTo(Exit.DEFECT);
            assertThat(errors.exit(Exit.UNRECOVERED)).isEqualTo(Exit.UNRECOVERED);
        }
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("out of memory: Java heap space")
                .contains("MUSTER_JAVA_OPTIONS=-Xmx2g muster report 'a run'");
    }

    @Test
    void errorDuringADrill_stopsTheDrillWithoutInterruptingIt() throws Exception {
        UncaughtErrors errors = UncaughtErrors.watch(failures());
        CompletableFuture<String> reported = new CompletableFuture<>();

        try (var _ = UncaughtErrors.stoppedBy(reported::complete)) {
            failsIn(Thread.ofVirtual());
        }

        assertThat(Thread.interrupted()).as("recovery must not be cut short").isFalse();
        assertThat(reported.get()).startsWith("out of memory: Java heap space");
        assertThat(errors.exit(Exit.COULD_NOT_START)).isEqualTo(Exit.DEFECT);
    }
}
