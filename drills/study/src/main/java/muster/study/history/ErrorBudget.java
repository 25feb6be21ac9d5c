package muster.study.history;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Locale;
import muster.engine.check.Quantities;

/**
 * An error budget for writes. A run uses its write outage, as measured by a client, divided by the downtime that the objective allows
 * within the window.
 *
 * @param objectivePercent the percentage of time in which writes must succeed, between 0 and 100, such as 99.9
 * @param windowDays the length of the window in days
 */
public record ErrorBudget(double objectivePercent, int windowDays) {

    /** The most common window. */
    public static final int USUAL_DAYS = 30;

    private static final double PERCENT = 100;

    /** Returns the downtime in nanoseconds that the objective allows. */
    public long allowedNanos() {
        BigDecimal share = BigDecimal.valueOf(PERCENT)
                .subtract(BigDecimal.valueOf(objectivePercent))
                .movePointLeft(2);
        return share.multiply(BigDecimal.valueOf(Duration.ofDays(windowDays).toNanos()))
                .longValue();
    }

    /** Returns a downtime as a percentage of the budget. */
    double percent(long nanos) {
        return PERCENT * nanos / allowedNanos();
    }

    /** Describes the budget, for example as {@code 99.9% over 30 days allows 43.2 min without writes}. */
    public String text() {
        return "%s%% over %d days allows %s without writes"
                .formatted(
                        BigDecimal.valueOf(objectivePercent)
                                .stripTrailingZeros()
                                .toPlainString(),
                        windowDays,
                        length(allowedNanos()));
    }

    /** Formats a percentage with two significant digits, such as {@code 0.057%}. */
    static String text(double percent) {
        BigDecimal rounded = new BigDecimal(percent).round(new MathContext(2));
        return (rounded.precision() < 2 ? rounded.setScale(rounded.scale() + 1) : rounded).toPlainString() + "%";
    }

    private static String length(long nanos) {
        double minutes = nanos / 60e9;
        if (minutes < 2) {
            return Quantities.length(nanos);
        }
        return minutes < 120
                ? String.format(Locale.ROOT, "%.1f min", minutes)
                : String.format(Locale.ROOT, "%.1f h", minutes / 60);
    }
}
