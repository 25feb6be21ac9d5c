package muster.postgres.reconcile.survey;

import java.time.Duration;

/**
 * How much of some data is copied or compared.
 *
 * @param bytes how much is done
 * @param size the size of all of it in bytes; 0 if it is unknown
 * @param elapsed the time since the start
 */
public record DataProgress(long bytes, long size, Duration elapsed) {

    private static final double NANOS_PER_SECOND = 1e9;

    /** Returns the rate in bytes per second. */
    public double rate() {
        return bytes / (elapsed.toNanos() / NANOS_PER_SECOND);
    }

    /** Returns the remaining time in seconds at this rate. The size must be known. */
    public double secondsLeft() {
        return Math.max(0, size - bytes) / rate();
    }
}
