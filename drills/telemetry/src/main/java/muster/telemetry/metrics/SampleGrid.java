package muster.telemetry.metrics;

import java.time.Duration;

/**
 * Evenly spaced times within a run, in milliseconds since the epoch.
 *
 * @param zeroMillis the run's time zero
 * @param fromMillis the first time
 * @param toMillis no time is later than this
 * @param stepMillis the distance between two times
 */
public record SampleGrid(long zeroMillis, long fromMillis, long toMillis, long stepMillis) {

    /** Returns the last time that is not after a moment of the run. */
    public long before(long atNanos) {
        long at = Math.min(toMillis, millis(atNanos));
        return fromMillis + Math.floorDiv(at - fromMillis, stepMillis) * stepMillis;
    }

    /** Returns a grid that is longer at both ends, by this time or by 600 steps. */
    public SampleGrid widened(Duration margin) {
        long more = Math.min(600, Math.ceilDiv(margin.toMillis(), stepMillis)) * stepMillis;
        return new SampleGrid(zeroMillis, fromMillis - more, toMillis + more, stepMillis);
    }

    /** Converts a moment of the run. */
    public long millis(long atNanos) {
        return zeroMillis + atNanos / 1_000_000;
    }
}
