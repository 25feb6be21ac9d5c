package muster.engine.run.monitor;

import java.util.function.LongSupplier;

/**
 * The clock of a run: monotonic nanoseconds since its time zero.
 *
 * @param zeroNanos {@link System#nanoTime()} at time zero
 */
public record RunClock(long zeroNanos) implements LongSupplier {

    public static RunClock start() {
        return new RunClock(System.nanoTime());
    }

    @Override
    public long getAsLong() {
        return System.nanoTime() - zeroNanos;
    }
}
