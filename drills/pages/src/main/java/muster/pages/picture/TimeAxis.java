package muster.pages.picture;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * The horizontal time axis. Times are in nanoseconds since the start of the run. The labels show the time since {@code zeroNanos}.
 *
 * @param fromNanos the time at the left edge
 * @param toNanos the time at the right edge
 * @param zeroNanos the time whose label is 0
 * @param left the left edge in pixels
 * @param right the right edge in pixels
 */
record TimeAxis(long fromNanos, long toNanos, long zeroNanos, double left, double right) {

    private static final long[] STEPS = {1, 2, 5};
    private static final double TICK_PIXELS = 70;
    private static final double HALF_LETTER = 3.6;
    private static final double LEAST_MARGIN = 10;

    /** A label below the axis. */
    record Tick(long atNanos, String label) {}

    /** Returns the horizontal position of a time. Times outside the axis are placed at its edge. */
    double x(long nanos) {
        long clipped = Math.clamp(nanos, fromNanos, toNanos);
        return left + (right - left) * (clipped - fromNanos) / (toNanos - fromNanos);
    }

    /** True if a time is within the axis. */
    boolean shows(long nanos) {
        return nanos >= fromNanos && nanos <= toNanos;
    }

    /** Converts a width in pixels to nanoseconds. */
    long nanos(double pixels) {
        return (long) ((toNanos - fromNanos) * pixels / (right - left));
    }

    /** Returns round times that are far enough apart for their labels. */
    List<Tick> ticks() {
        long step = step(nanos(TICK_PIXELS));
        List<Tick> ticks = new ArrayList<>();
        for (long at = Math.ceilDiv(fromNanos - zeroNanos, step) * step; at + zeroNanos <= toNanos; at += step) {
            ticks.add(new Tick(at + zeroNanos, label(at)));
        }
        return ticks;
    }

    /** Writes the label of a tick below it; near an end of the axis, as close as the picture's edge allows. */
    void label(Svg svg, Tick tick, double y) {
        double half = tick.label().length() * HALF_LETTER;
        svg.text(Math.clamp(x(tick.atNanos()), half, right + LEAST_MARGIN - half), y, "muted middle", tick.label());
    }

    /** Returns the shortest round duration (1, 2 or 5 times a power of ten) that is at least {@code leastNanos}. */
    static long step(long leastNanos) {
        for (long power = 1_000_000; ; power *= 10) {
            for (long factor : STEPS) {
                if (factor * power >= leastNanos) {
                    return factor * power;
                }
            }
        }
    }

    private static String label(long nanos) {
        String seconds = BigDecimal.valueOf(nanos, 9).abs().stripTrailingZeros().toPlainString();
        return (nanos < 0 ? "−" : "") + seconds + " s";
    }
}
