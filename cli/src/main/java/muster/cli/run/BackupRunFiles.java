package muster.cli.run;

import java.io.IOException;
import java.util.Optional;
import muster.cli.context.CliContext;
import muster.cli.flags.OutputFlags;
import muster.cli.screen.BackupScreen;
import muster.engine.backup.BackupReport;
import muster.engine.backup.BackupRuns;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.pages.BackupPage;
import muster.pages.markup.PageFile;
import muster.telemetry.metrics.BackupMetrics;

/** Writes and prints the report of a trial restore. */
public record BackupRunFiles(CliContext context, BackupReport report) {
    /** Finds a stored run; empty if the name is not one of a trial restore. */
    public static Optional<BackupRunFiles> find(CliContext context, String name) {
        return new BackupRuns(context.state()).find(name).map(report -> new BackupRunFiles(context, report));
    }

    /** The run's folder. */
    public RunFolder folder() {
        return new BackupRuns(context.state()).folder(report);
    }

    /** Writes the report, its page and the metrics. */
    public void write() throws IOException {
        PageFile.put(folder().report("json"), Json.writeIndented(report) + "\n");
        PageFile.put(folder().report("html"), BackupPage.of(report));
        BackupMetrics.write(report, folder());
    }

    /** Prints the report. */
    public void print(OutputFlags format) {
        format.print(
                context.terminal(),
                report,
                style -> new BackupScreen(style).show(report, context.shorten(folder().report("html"))));
    }
}
