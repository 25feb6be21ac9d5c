package muster.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.check.Check;
import muster.engine.check.SessionGuarantees;
import muster.engine.check.StalenessBound;
import muster.engine.drill.Drill;
import muster.engine.evidence.LongRun;
import muster.engine.evidence.RunFolder;
import muster.engine.report.Report;
import muster.engine.report.Reporter;
import muster.engine.report.SampleEvidence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A run with many operations can be read, evaluated and reported with little memory. The longest drill sends 3.6 million operations, and the
 * launcher gives Java 512 MB. This test uses a twentieth of the operations and 40 MB.
 */
class LongRunTest {

    private static final int SECONDS = 90;
    private static final int RATE = 2_000;
    private static final String HEAP = "-Xmx40m";

    @TempDir
    private Path folder;

    /** Evaluates a recorded run and writes its report, in a separate process. */
    static final class Judging {

        private Judging() {}

        public static void main(String[] arguments) throws IOException {
            RunFolder run = new RunFolder(Path.of(arguments[0]));
            Drill sample = SampleEvidence.drill();
            List<Check> checks = new ArrayList<>(sample.expect());
            checks.add(new StalenessBound(Duration.ofMillis(100)));
            checks.add(new SessionGuarantees());
            Drill drill = new Drill(
                    sample.name(),
                    sample.title(),
                    sample.believes(),
                    sample.teaches(),
                    sample.store(),
                    sample.load(),
                    sample.timeline(),
                    checks,
                    sample.runbook());
            Report report = Reporter.report(drill, run.evidence());
            Pages.write(report, run);
            report.findings()
                    .verdicts()
                    .forEach(verdict -> System.out.println(verdict.check() + " " + verdict.verdict()));
        }
    }

    @Test
    void longRun_isReportedWithASmallHeap() throws Exception {
        RunFolder run = new RunFolder(folder);
        new LongRun(SECONDS, RATE).write(run);

        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        HEAP,
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Judging.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output.lines()).hasSizeGreaterThan(6).allMatch(line -> line.endsWith(" holds"));
        assertThat(Files.size(run.report("html"))).isPositive();
    }
}
