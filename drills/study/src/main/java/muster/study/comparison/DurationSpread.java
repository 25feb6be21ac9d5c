package muster.study.comparison;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import muster.engine.check.Quantities;

/**
 * The distribution of a duration over several runs.
 *
 * @param count the number of runs
 * @param leastNanos the shortest duration
 * @param medianNanos the median; the mean of the two middle values if the number of runs is even
 * @param mostNanos the longest duration
 */
public record DurationSpread(int count, long leastNanos, long medianNanos, long mostNanos) {

    /** Returns the distribution of some durations; empty if there are none. */
    static Optional<DurationSpread> of(List<Long> nanos) {
        if (nanos.isEmpty()) {
            return Optional.empty();
        }
        long[] sorted = nanos.stream().flatMapToLong(LongStream::of).sorted().toArray();
        int middle = sorted.length / 2;
        long median = sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
        return Optional.of(new DurationSpread(sorted.length, sorted[0], median, sorted[sorted.length - 1]));
    }

    /** Describes the distribution: {@code 1.33 s}, or {@code 1.33 s (1.02 s to 1.71 s)} for more than one run. */
    public String describe() {
        String median = Quantities.length(medianNanos);
        return count == 1
                ? median
                : "%s (%s to %s)".formatted(median, Quantities.length(leastNanos), Quantities.length(mostNanos));
    }
}
