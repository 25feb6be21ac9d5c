package muster.engine.check;

import muster.engine.call.Interval;

/**
 * The longest time between two consecutive acknowledgements of calls of one kind.
 *
 * @param attempts the number of calls sent within {@code window}
 * @param window from the last acknowledgement before the gap to the first one after it; if there is none after it, to the last call
 * @param leastNanos the minimum length, reduced by Muster's own longest scheduling delay
 * @param mostNanos the maximum length, increased by Muster's own longest scheduling delay
 * @param first {@link muster.engine.call.Operation#id()} of the call whose acknowledgement ended the gap; -1 if none did
 * @param ended when the store gave that acknowledgement
 */
public record Gap(long attempts, Interval window, long leastNanos, long mostNanos, long first, Interval ended) {

    /** True if the gap was not over when the last call was sent. Then it lasted longer than {@code leastNanos}, by an unknown amount. */
    public boolean open() {
        return first < 0;
    }

    /** Describes its length and uncertainty. */
    public String describe() {
        return open()
                ? "more than %s".formatted(Quantities.length(leastNanos))
                : Quantities.between(leastNanos, mostNanos);
    }
}
