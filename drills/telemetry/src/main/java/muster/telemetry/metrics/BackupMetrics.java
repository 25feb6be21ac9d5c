package muster.telemetry.metrics;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import muster.engine.backup.BackupReport;
import muster.engine.backup.RestoreFigures;
import muster.engine.evidence.RunFolder;

/** The figures of one trial restore as gauges, at the time of its start. A figure that it did not measure has no sample. */
public final class BackupMetrics {
    private BackupMetrics() {}

    /** Writes {@code metrics.om}. */
    public static void write(BackupReport report, RunFolder folder) throws IOException {
        try (Writer out = Files.newBufferedWriter(folder.metrics())) {
            samples(report).write(out);
        }
    }

    /** Returns the contents of that file. */
    public static SampleSet samples(BackupReport report) {
        SampleSet samples = new SampleSet(report.started());
        Labels source = Labels.of("source", report.source());
        RestoreFigures figures = report.figures();
        gauge(samples, "verdict", "0 holds, 1 broken, 2 undecided.", source, report.exit());
        if (figures.restoreNanos() != null) {
            gauge(
                    samples,
                    "restore_seconds",
                    "From the first byte read to the first write on the copy.",
                    source,
                    figures.restoreNanos() / 1e9);
        }
        RestoreFigures.DataAge age = figures.age();
        if (age != null) {
            gauge(
                    samples,
                    "age_seconds",
                    "Age of the newest data.",
                    source.with("bound", age.lowerBound() ? "lower" : "exact"),
                    (double) age.seconds());
        }
        figures.contents()
                .forEach((kind, count) -> gauge(
                        samples, "objects", "What the copy contains.", source.with("kind", kind), count.doubleValue()));
        return samples;
    }

    private static void gauge(SampleSet samples, String name, String help, Labels labels, double value) {
        String metric = "muster_backup_" + name;
        samples.describe(metric, "gauge", help);
        samples.add(labels.series(metric), 0, value);
    }
}
