package muster.telemetry.metrics;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFolder;
import muster.engine.report.Report;

/**
 * Writes {@code metrics.om} with the measurements of the clients, the members' roles, the faults, and the servers' own metrics. Each sample
 * has its original time. No label contains the run's name, so
 * that all runs of a drill belong to the same series.
 */
public final class RunMetrics {

    /** The maximum number of samples in a series of a long run. */
    private static final long MOST_STEPS = 2_000;

    private static final long SHORTEST_STEP_NANOS = 1_000_000_000;

    private RunMetrics() {}

    /**
     * Writes or replaces the file. The same evidence always produces an identical file.
     *
     * @throws IOException if the evidence cannot be read or the file cannot be written
     */
    public static void write(Report report, RunFolder folder) throws IOException {
        SampleSet samples = samples(report, folder);
        Path half = folder.path().resolve("metrics.om.new");
        try (Writer out = Files.newBufferedWriter(half, StandardCharsets.UTF_8)) {
            samples.write(out);
        }
        Files.move(half, folder.metrics(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Returns the contents of the file.
     *
     * @throws IOException if the servers' own metrics cannot be read
     */
    public static SampleSet samples(Report report, RunFolder folder) throws IOException {
        JournalEntry first = report.evidence().journal().getFirst();
        Instant zero = first.wall().minusNanos(first.atNanos());
        long step = Math.max(SHORTEST_STEP_NANOS, report.findings().endNanos() / MOST_STEPS);
        SampleSet samples = new SampleSet(zero);
        new DrillMetrics(report, samples, step).add();
        new ScrapedMetrics(report.evidence().facts(), samples, step).add(folder.serverMetrics());
        return samples;
    }
}
