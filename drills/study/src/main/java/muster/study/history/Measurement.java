package muster.study.history;

import org.jspecify.annotations.Nullable;

/**
 * The result of one measurement. The true value lies between {@code least} and {@code most}.
 *
 * @param indicator the measured figure
 * @param least the lower bound, in nanoseconds or as a number of writes
 * @param most the upper bound in the same unit; null if the outage had not ended when the run did
 */
public record Measurement(
        Indicator indicator, long least, @Nullable Long most) {

    /** Returns a text such as {@code 1.12 s ± 0.005 s} or {@code more than 30.0 s}. */
    public String text() {
        return most == null ? "more than " + indicator.text(least) : indicator.text(least, most);
    }

    /** Returns a shorter text without the uncertainty, such as {@code 1.12 s} or {@code >30.0 s}. */
    public String brief() {
        return most == null ? ">" + indicator.text(least) : indicator.text(middle());
    }

    /** Returns the middle of the interval, or the lower bound if there is no upper one. */
    public long middle() {
        return most == null ? least : least + (most - least) / 2;
    }

    /** Returns 1 if this value is certainly larger, -1 if the other one is certainly larger, and 0 if the intervals overlap. */
    int compare(Measurement other) {
        if (other.most != null && least > other.most) {
            return 1;
        }
        return most != null && other.least > most ? -1 : 0;
    }
}
