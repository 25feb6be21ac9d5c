package muster.cli.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import muster.catalog.DrillReader;
import muster.cli.context.CliContext;
import muster.engine.drill.Drill;
import muster.engine.drill.Observation;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.RunFacts;
import muster.engine.evidence.RunFolder;
import muster.engine.fault.Ledger;
import muster.engine.report.Report;
import muster.engine.report.Reporter;
import muster.pages.Pages;
import muster.telemetry.metrics.RunMetrics;
import muster.telemetry.timeline.ServerLogs;
import muster.telemetry.trace.RunTrace;

/** Creates a run's report from its evidence, and writes all files that are derived from it. They can be written again at any time. */
public final class RunFiles {

    private RunFiles() {}

    /**
     * Writes the pages, the metrics and the trace.
     *
     * @throws IOException if a file cannot be written
     */
    public static void write(Report report, RunFolder folder) throws IOException {
        Pages.write(report, folder);
        RunMetrics.write(report, folder);
        RunTrace.of(report, ServerLogs.read(folder.serverLogs())).write(folder.traces());
    }

    /** Creates the report of a run from its evidence and the ledger. */
    public static Report report(CliContext context, RunFolder run, Evidence evidence) {
        return report(context, drill(run, evidence), evidence);
    }

    static Report report(CliContext context, Drill drill, Evidence evidence) {
        return Reporter.report(
                drill,
                evidence,
                Ledger.recoveredIn(context.state().ledger(), evidence.facts().run()));
    }

    /** Returns the drill as it was at the time of the run. */
    public static Drill drill(RunFolder run, Evidence evidence) {
        RunFacts facts = evidence.facts();
        return Observation.named(facts.drill())
                .map(observation -> observation.described(
                        storedText(run),
                        Duration.ofNanos(evidence.journal().getLast().atNanos()),
                        facts.store(),
                        evidence.secondary().stream()
                                .map(other -> other.facts().store())
                                .toList()))
                .orElseGet(() -> DrillReader.read(run.drill(), facts.drill()).drill());
    }

    private static String storedText(RunFolder run) {
        try {
            return Files.exists(run.drill()) ? Files.readString(run.drill()) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
