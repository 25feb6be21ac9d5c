package muster.telemetry.metrics;

import java.io.IOException;
import java.io.Writer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Samples of many series in OpenMetrics order: all series of a metric are together, and the samples of a series are in chronological order.
 * Times have a resolution of one millisecond, as in Prometheus. Not thread-safe.
 */
public final class SampleSet {

    private static final long MOST_GRID_POINTS = 600;

    private final long zeroMillis;
    private final Map<String, String> types = new TreeMap<>();
    private final Map<String, Samples> series = new TreeMap<>();

    /** @param zero the start of the run by the wall clock */
    SampleSet(Instant zero) {
        zeroMillis = zero.toEpochMilli();
    }

    /** The samples of one series. NaN marks its end. */
    private static final class Samples {
        private long[] millis = new long[8];
        private double[] values = new double[8];
        private int count;

        void add(long at, double value) {
            if (count > 0 && at <= millis[count - 1]) {
                // Prometheus stores one value per millisecond.
                values[count - 1] = value;
                return;
            }
            if (count == millis.length) {
                millis = Arrays.copyOf(millis, count * 2);
                values = Arrays.copyOf(values, count * 2);
            }
            millis[count] = at;
            values[count++] = value;
        }
    }

    /**
     * Describes one of Muster's own metrics.
     *
     * @param metric the metric's name; for a counter, without {@code _total}
     * @param type {@code counter}, {@code gauge} or {@code histogram}
     * @param help one sentence
     */
    void describe(String metric, String type, String help) {
        types.put(metric, "# TYPE %s %s\n# HELP %s %s\n".formatted(metric, type, metric, help));
    }

    /**
     * Adds a sample. It must not be older than the previous sample of the same series.
     *
     * @param name the series, which is the metric's name with its labels
     * @param atNanos the time since the start of the run
     * @param value the value
     */
    void add(String name, long atNanos, double value) {
        series.computeIfAbsent(name, fresh -> new Samples()).add(zeroMillis + atNanos / 1_000_000, value);
    }

    /** Records that a series has no value from this time on, until its next sample. */
    void end(String name, long atNanos) {
        if (series.containsKey(name)) {
            add(name, atNanos, Double.NaN);
        }
    }

    /** Returns the names of all metrics, without labels. */
    public Set<String> metrics() {
        return series.keySet().stream().map(SampleSet::name).collect(Collectors.toSet());
    }

    private static String name(String series) {
        int labels = series.indexOf('{');
        return labels < 0 ? series : series.substring(0, labels);
    }

    /**
     * Returns the times at which {@link #write(Writer, SampleGrid, Predicate, UnaryOperator)} gives the servers' series a value: from when every
     * server has been scraped, to the last scrape. That is each second, and at most 600 times.
     */
    public SampleGrid grid() {
        List<Samples> scrapes = series.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("up{"))
                .map(Map.Entry::getValue)
                .toList();
        long first = scrapes.stream().mapToLong(each -> each.millis[0]).max().orElse(zeroMillis);
        long last = (scrapes.isEmpty() ? series.values() : scrapes)
                .stream().mapToLong(each -> each.millis[each.count - 1]).max().orElse(first);
        long step = Math.max(1, Math.ceilDiv(last - first, 1_000 * MOST_GRID_POINTS)) * 1_000;
        return new SampleGrid(
                zeroMillis, zeroMillis + Math.ceilDiv(first - zeroMillis, step) * step, last + step, step);
    }

    /**
     * Writes samples for a Prometheus that looks back one step. A server's series has a sample at each time of the grid at which its last scrape had
     * it. OpenMetrics has no marker for the end of a series, so a longer look-back would show the last values of a dead server.
     *
     * @param grid may begin before {@link #grid} and end after it; the series then have their first and last values
     * @param wanted selects metrics by their names
     * @param renamed changes the name and the labels of a series
     */
    public void write(Writer out, SampleGrid grid, Predicate<String> wanted, UnaryOperator<String> renamed)
            throws IOException {
        long first = grid().fromMillis();
        for (Map.Entry<String, Samples> entry : series.entrySet()) {
            if (!wanted.test(name(entry.getKey()))) {
                continue;
            }
            String name = renamed.apply(entry.getKey());
            Samples samples = entry.getValue();
            if (name.startsWith("muster_")) {
                write(out, name, samples);
                continue;
            }
            int known = 1;
            for (long at = grid.fromMillis(); at <= grid.toMillis(); at += grid.stepMillis()) {
                while (known < samples.count && samples.millis[known] <= at) {
                    known++;
                }
                if (Math.max(at, first) >= samples.millis[0]) {
                    write(out, name, samples.values[known - 1], at);
                }
            }
        }
        out.write("# EOF\n");
    }

    private static void write(Writer out, String name, Samples samples) throws IOException {
        for (int i = 0; i < samples.count; i++) {
            write(out, name, samples.values[i], samples.millis[i]);
        }
    }

    private static void write(Writer out, String name, double value, long millis) throws IOException {
        if (!Double.isNaN(value)) {
            out.write(name);
            out.write(' ');
            out.write(number(value));
            out.write(' ');
            out.write(seconds(millis));
        }
    }

    /** Writes all samples. The order depends only on the samples. */
    void write(Writer out) throws IOException {
        String described = "";
        for (Map.Entry<String, Samples> entry : series.entrySet()) {
            String metric = metric(entry.getKey());
            if (!metric.equals(described)) {
                out.write(types.getOrDefault(metric, ""));
                described = metric;
            }
            write(out, entry.getKey(), entry.getValue());
        }
        out.write("# EOF\n");
    }

    /** Returns the described metric to which a series belongs, or the series' own name if there is no description. */
    private String metric(String series) {
        String name = name(series);
        int suffix = name.lastIndexOf('_');
        return suffix > 0 && types.containsKey(name.substring(0, suffix)) ? name.substring(0, suffix) : name;
    }

    /** Formats a time. This does not use a formatter, which would take longer than all other work for a sample. */
    private static String seconds(long millis) {
        String thousandths = Long.toString(1000 + millis % 1000);
        return Long.toString(millis / 1000) + '.' + thousandths.substring(1) + '\n';
    }

    private static String number(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : Double.toString(value);
    }
}
