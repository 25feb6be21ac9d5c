package muster.telemetry.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import muster.engine.evidence.RunFacts;
import muster.engine.json.Json;
import muster.engine.member.MetricScrape;
import muster.engine.storage.ChecksummedLines;

/**
 * The servers' own metrics, with the labels that Prometheus adds when it scrapes: {@code job} and {@code instance}. Also adds the series
 * {@code up}.
 */
final class ScrapedMetrics {

    private final RunFacts facts;
    private final SampleSet samples;
    private final long stepNanos;

    ScrapedMetrics(RunFacts facts, SampleSet samples, long stepNanos) {
        this.facts = facts;
        this.samples = samples;
        this.stepNanos = stepNanos;
    }

    /** The time between samples of an unchanged series. It is much shorter than the 5 min for which Prometheus looks back. */
    private static final long UNCHANGED_NANOS = 15_000_000_000L;

    /** The series of one member at its last scrape. */
    private static final class LastScrape {
        private final Map<String, Double> all = new HashMap<>();
        private final Map<String, Double> unwritten = new HashMap<>();
        private final Map<String, String> labelled = new HashMap<>();
        private long someWritten = -UNCHANGED_NANOS;
        private long allWritten = -UNCHANGED_NANOS;
    }

    /**
     * @param log the file with the scrapes; it does not exist for runs of an earlier version, and is empty if the servers have no metrics
     */
    void add(Path log) throws IOException {
        if (!Files.exists(log)) {
            return;
        }
        Map<String, LastScrape> members = new HashMap<>();
        try (ChecksummedLines lines = ChecksummedLines.open(log)) {
            while (lines.next()) {
                MetricScrape scrape = Json.read(MetricScrape.class, lines.json());
                add(scrape, members.computeIfAbsent(scrape.member(), fresh -> new LastScrape()));
            }
        }
    }

    private void add(MetricScrape scrape, LastScrape lastScrape) {
        Labels labels = Labels.of("instance", scrape.member()).with("job", facts.store());
        samples.add(labels.series("up"), scrape.answeredNanos(), scrape.up() ? 1 : 0);
        scrape.gone().forEach(lastScrape.all::remove);
        scrape.gone().forEach(lastScrape.unwritten::remove);
        lastScrape.all.putAll(scrape.changed());
        lastScrape.unwritten.putAll(scrape.changed());
        long now = scrape.answeredNanos();
        (scrape.up() ? scrape.gone() : lastScrape.all.keySet())
                .forEach(series -> samples.end(lastScrape.labelled.computeIfAbsent(series, labels::before), now));
        if (!scrape.up()) {
            // The next answer begins every series again.
            lastScrape.allWritten = -UNCHANGED_NANOS;
        }
        // Allow for scrapes that are slightly less than one step apart.
        if (!scrape.up() || now < lastScrape.someWritten + stepNanos * 9 / 10) {
            return;
        }
        lastScrape.someWritten = now;
        boolean everything = now >= lastScrape.allWritten + UNCHANGED_NANOS;
        if (everything) {
            lastScrape.allWritten = now;
        }
        (everything ? lastScrape.all : lastScrape.unwritten)
                .forEach((series, value) ->
                        samples.add(lastScrape.labelled.computeIfAbsent(series, labels::before), now, value));
        lastScrape.unwritten.clear();
    }
}
