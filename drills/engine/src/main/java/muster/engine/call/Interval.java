package muster.engine.call;

/**
 * A moment that is only known to lie between two readings of the run's clock, in nanoseconds since its time zero.
 *
 * @param fromNanos the earliest possible time
 * @param toNanos the latest possible time
 */
public record Interval(long fromNanos, long toNanos) {

    /**
     * @throws IllegalArgumentException if the end is before the start
     */
    public Interval {
        if (toNanos < fromNanos) {
            throw new IllegalArgumentException("a span from %d to %d".formatted(fromNanos, toNanos));
        }
    }

    /** The uncertainty in nanoseconds. */
    public long widthNanos() {
        return toNanos - fromNanos;
    }
}
