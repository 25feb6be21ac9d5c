package muster.telemetry.metrics;

import java.util.Map;
import java.util.TreeMap;
import muster.engine.call.Operation;
import muster.engine.history.OperationList;

/** The number and duration of a run's calls over time. */
final class OperationMetrics {

    /** The upper bounds of the histogram's buckets in seconds. The last bucket has no upper bound. */
    static final double[] BOUNDS = {0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10};

    private final OperationList calls;
    private final SampleSet samples;
    private final Labels labels;
    private final Map<String, Map<String, Long>> counts = new TreeMap<>();
    private final Map<String, Durations> durations = new TreeMap<>();

    OperationMetrics(OperationList calls, SampleSet samples, Labels labels) {
        this.calls = calls;
        this.samples = samples;
        this.labels = labels;
    }

    private static final class Durations {
        private final long[] buckets = new long[BOUNDS.length + 1];
        private double sum;

        void add(double seconds) {
            int bucket = 0;
            while (bucket < BOUNDS.length && seconds > BOUNDS[bucket]) {
                bucket++;
            }
            buckets[bucket]++;
            sum += seconds;
        }
    }

    /** Adds the samples. Every series starts with 0, so that Prometheus counts the first calls as an increase. */
    void add(long stepNanos, long endNanos) {
        for (int index = 0; index < calls.size(); index++) {
            String kind = CallLabels.kind(calls.kind(index));
            CallLabels.OUTCOMES.forEach(outcome -> counts(kind).put(outcome, 0L));
            durations(kind);
        }
        OperationList ended = calls.sorted(calls::doneNanos);
        int index = 0;
        for (long at = 0; at < endNanos + stepNanos; at += stepNanos) {
            long now = Math.min(at, endNanos);
            while (index < ended.size() && ended.doneNanos(index) <= now) {
                count(ended.get(index++));
            }
            write(now);
        }
    }

    private void count(Operation call) {
        String kind = CallLabels.kind(call.kind());
        counts(kind).merge(CallLabels.outcome(call.outcome()), 1L, Long::sum);
        durations(kind).add(call.latencyNanos() / 1e9);
    }

    private Map<String, Long> counts(String kind) {
        return counts.computeIfAbsent(kind, fresh -> new TreeMap<>());
    }

    private Durations durations(String kind) {
        return durations.computeIfAbsent(kind, fresh -> new Durations());
    }

    private void write(long now) {
        counts.forEach((kind, outcomes) -> outcomes.forEach((outcome, count) -> samples.add(
                labels.with("kind", kind).with("outcome", outcome).series(MetricNames.OPERATIONS.series()),
                now,
                (double) count)));
        durations.forEach((kind, spread) -> {
            Labels of = labels.with("kind", kind);
            String metric = MetricNames.OPERATION_DURATION.metric();
            long below = 0;
            for (int i = 0; i <= BOUNDS.length; i++) {
                below += spread.buckets[i];
                samples.add(of.with("le", bound(i)).series(metric + "_bucket"), now, (double) below);
            }
            samples.add(of.series(metric + "_count"), now, (double) below);
            samples.add(of.series(metric + "_sum"), now, spread.sum);
        });
    }

    private static String bound(int bucket) {
        return bucket == BOUNDS.length ? "+Inf" : Double.toString(BOUNDS[bucket]);
    }
}
