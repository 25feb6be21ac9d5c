package muster.engine.check;

import java.time.Duration;
import java.util.Locale;
import muster.engine.evidence.Evidence;

/** Formats quantities for people, with unit and uncertainty. */
public final class Quantities {

    /** An interval may stand as one number if it is no wider than this part of its upper bound. */
    public static final int SHARP_PARTS = 10;

    private static final double MILLI = 1e6;
    private static final double SECOND = 1e9;

    private Quantities() {}

    /** Formats a duration: {@code 1.12 s}, {@code 24 ms}, {@code 0.3 ms}. */
    public static String length(long nanos) {
        double size = Math.abs((double) nanos);
        if (size >= 10 * SECOND) {
            return text("%.1f s", nanos / SECOND);
        }
        if (size >= 0.9995 * SECOND) {
            return text("%.2f s", nanos / SECOND);
        }
        return nanos == 0 || size >= 10 * MILLI ? text("%.0f ms", nanos / MILLI) : text("%.1f ms", nanos / MILLI);
    }

    /** Formats a duration: {@code 1.12 s}, {@code 24 ms}. */
    public static String length(Duration duration) {
        return length(duration.toNanos());
    }

    /**
     * Formats a duration that is only known to lie between two bounds: {@code 1.12 s ± 0.005 s}, {@code 410 ms to 4.85 s} if they are far apart,
     * or {@code at most 24 ms} if it may be zero.
     */
    public static String between(long leastNanos, long mostNanos) {
        if (leastNanos <= 0) {
            return "at most " + length(mostNanos);
        }
        // The middle of a wide interval would be read as its value.
        if ((mostNanos - leastNanos) * SHARP_PARTS > mostNanos) {
            return "%s to %s".formatted(length(leastNanos), length(mostNanos));
        }
        return aroundMiddle(leastNanos, mostNanos);
    }

    /** Formats two bounds as their middle and its uncertainty. */
    public static String aroundMiddle(long leastNanos, long mostNanos) {
        double middle = (leastNanos + (double) mostNanos) / 2;
        double uncertainty = ((double) mostNanos - leastNanos) / 2;
        if (middle >= 0.9995 * SECOND) {
            return "%s ± %s".formatted(length((long) middle), text("%.3f s", uncertainty / SECOND));
        }
        return "%s ± %s".formatted(length((long) middle), length((long) uncertainty));
    }

    /** Formats a reading of the run's clock as every page shows it: counted from the fault. */
    public static String moment(Evidence evidence, long atNanos) {
        return moment(atNanos - evidence.zeroNanos());
    }

    /** Formats a time that counts from the fault already: {@code 5.013 s}. */
    public static String moment(long nanos) {
        return text("%.3f s", nanos / SECOND);
    }

    /** Formats a number with its noun: {@code 1 write}, {@code 2 943 writes}. */
    public static String count(long number, String singular) {
        return "%s %s".formatted(grouped(number), number == 1 ? singular : singular + "s");
    }

    /** Formats a number with a space between the thousands: {@code 2 943}. */
    public static String grouped(long number) {
        return String.format(Locale.ROOT, "%,d", number).replace(',', ' ');
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
