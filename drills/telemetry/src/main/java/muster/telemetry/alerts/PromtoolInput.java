package muster.telemetry.alerts;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.history.Interval;
import muster.telemetry.metrics.SampleSet;
import org.jspecify.annotations.Nullable;

/**
 * Converts a run's metrics to the notation of promtool's unit tests, as Prometheus would have scraped them. The run's first values are
 * repeated for one hour before it, so that rules can look back. Its last values are repeated for one hour after it. To simulate a lasting
 * fault, the values at the end of the fault are repeated instead. Counters continue at their last rate.
 */
final class PromtoolInput {

    /** The length of the added time before and after the run. */
    static final Duration AROUND = Duration.ofHours(1);

    /** The maximum time that a rule may look back. Longer ranges would extend beyond the added time. */
    static final Duration LONGEST_LOOK_BACK = AROUND.dividedBy(2);

    private static final Pattern COUNTER = Pattern.compile("[^{]*_(?:total|count|sum|bucket)(?:\\{.*)?");
    private static final Pattern INSTANCE =
            Pattern.compile("[{,]instance=\"((?:[^\"\\\\]|\\\\.)*)\",job=\"((?:[^\"\\\\]|\\\\.)*)\"");

    private final SampleSet samples;
    private final Interval fault;
    private final long endNanos;
    private final Duration scrape;

    /**
     * @param samples the run's metrics
     * @param fault the interval from the first injection to the start of the first recovery
     * @param endNanos the end of the run
     * @param scrape the scrape interval
     */
    PromtoolInput(SampleSet samples, Interval fault, long endNanos, Duration scrape) {
        this.samples = samples;
        this.fault = fault;
        this.endNanos = endNanos;
        this.scrape = scrape;
    }

    /**
     * One variant of the replay.
     *
     * @param offset the time of the first scrape within the run; shorter than the scrape interval
     * @param lasting true to simulate a fault that does not end
     */
    record Variant(Duration offset, boolean lasting) {}

    /** Returns the length of the replay. */
    Duration length(Variant variant) {
        return AROUND.multipliedBy(2).plusNanos(variant.lasting() ? fault.toNanos() : endNanos);
    }

    /** Returns the time from the start of the replay to the start of the fault. */
    Duration faultBegins(Variant variant) {
        return AROUND.minus(variant.offset()).plusNanos(fault.fromNanos());
    }

    /** Returns the values of each requested series, one for each scrape. A value is {@code stale} if the server did not answer. */
    Map<String, String> series(Variant variant, Predicate<String> wanted) {
        Map<String, String> all = new TreeMap<>();
        for (String name : samples.series()) {
            if (wanted.test(name)) {
                all.put(name, values(name, variant));
            }
        }
        return all;
    }

    private String values(String name, Variant variant) {
        boolean counter = COUNTER.matcher(name).matches();
        long last = variant.lasting() ? fault.toNanos() - 1 : endNanos;
        double before = counter ? rate(name, 0, fault.fromNanos()) : 0;
        double after = counter ? rate(name, variant.lasting() ? fault.fromNanos() : fault.toNanos(), last) : 0;
        // Start far above zero. Prometheus assumes that a counter near zero has just started, which changes the
        // computed rate.
        double base = before * AROUND.toSeconds() * 2;
        long step = scrape.toNanos();
        long first = variant.offset().toNanos() - AROUND.toNanos();
        long scrapesBefore = Math.ceilDiv(-first, step);
        long within = first + scrapesBefore * step;
        StringBuilder text = new StringBuilder();
        append(text, valueAt(name, 0) + base + first / 1e9 * before, before, scrapesBefore);
        boolean answered = true;
        for (; within <= last; within += step) {
            double value = valueAt(name, within);
            if (Double.isNaN(value)) {
                text.append(answered ? "stale " : "_ ");
            } else {
                text.append(value + base).append(' ');
            }
            answered = !Double.isNaN(value);
        }
        double held = valueAt(name, last);
        append(text, held + base + (within - last) / 1e9 * after, after, AROUND.toNanos() / step);
        return text.toString();
    }

    /** Appends {@code count} values that increase at a constant rate. */
    private void append(StringBuilder text, double first, double perSecond, long count) {
        if (Double.isNaN(first)) {
            text.append("stale _x").append(count).append(' ');
        } else {
            text.append("%s+%sx%d ".formatted(first, perSecond * scrape.toNanos() / 1e9, count - 1));
        }
    }

    /** Returns the value at a time; NaN if the series' server did not answer then. */
    private double valueAt(String name, long atNanos) {
        String up = up(name);
        return up != null && samples.valueAt(up, atNanos) == 0 ? Double.NaN : samples.valueAt(name, atNanos);
    }

    private double rate(String name, long from, long to) {
        double begin = samples.valueAt(name, from);
        double end = samples.valueAt(name, to);
        return to > from && end > begin ? (end - begin) / ((to - from) / 1e9) : 0;
    }

    /** Returns the {@code up} series of the server to which a series belongs; null if it belongs to no server. */
    private static @Nullable String up(String name) {
        Matcher labels = INSTANCE.matcher(name);
        return !name.startsWith("up{") && labels.find()
                ? "up{instance=\"%s\",job=\"%s\"}".formatted(labels.group(1), labels.group(2))
                : null;
    }
}
