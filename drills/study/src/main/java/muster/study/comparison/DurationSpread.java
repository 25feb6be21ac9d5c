package muster.study.comparison;

import muster.engine.report.Figure;
import org.jspecify.annotations.Nullable;

/**
 * A decided duration as three numbers, for scripts that read the comparison. Pages use the {@link Figure} itself.
 *
 * @param count the number of runs
 * @param leastNanos the lower bound of the shortest duration
 * @param medianNanos the median; its upper bound if its interval is too wide for one number
 * @param mostNanos the upper bound of the longest duration
 */
public record DurationSpread(int count, long leastNanos, long medianNanos, long mostNanos) {

    /** Returns the numbers of a figure; null if it is missing, undecided or without an upper bound. */
    static @Nullable DurationSpread of(@Nullable Figure figure) {
        if (figure == null || !figure.decided() || figure.highest() == null) {
            return null;
        }
        return new DurationSpread(
                figure.count(), figure.lowest(), figure.value().orElse(figure.upper()), figure.highest());
    }
}
