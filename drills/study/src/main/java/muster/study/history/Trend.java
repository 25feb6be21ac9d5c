package muster.study.history;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Whether a figure became worse in the newest runs, compared with earlier ones.
 *
 * @param indicator the figure
 * @param result the test's result
 * @param runs the number of runs that measured the figure under the same conditions
 * @param test the test; null if there were not enough runs
 */
public record Trend(
        Indicator indicator,
        Result result,
        int runs,
        @Nullable RankTest test) {

    /** How many runs count as the newest ones. With fewer, a change would become significant only after more runs in total. */
    public static final int NEWEST = 3;

    /** The minimum number of runs. With fewer, even the largest change would not be significant. */
    public static final int NEEDED = 2 * NEWEST;

    /** The test reports a regression by mistake in at most one of this many cases. */
    public static final int FALSE_ALARM_ONE_IN = 20;

    /** The result of the test. No result means that a check has passed. */
    public enum Result {
        REGRESSION,
        NO_REGRESSION_FOUND,
        NOT_ENOUGH_RUNS
    }

    /**
     * Computes the trend of one figure.
     *
     * @param indicator the figure
     * @param values the measurements, newest first
     */
    static Trend of(Indicator indicator, List<Measurement> values) {
        if (values.size() < NEEDED) {
            return new Trend(indicator, Result.NOT_ENOUGH_RUNS, values.size(), null);
        }
        RankTest test = RankTest.of(values.subList(0, NEWEST), values.subList(NEWEST, values.size()));
        boolean worse = test.asExtreme() * FALSE_ALARM_ONE_IN <= test.ways();
        return new Trend(indicator, worse ? Result.REGRESSION : Result.NO_REGRESSION_FOUND, values.size(), test);
    }

    /** Describes the result with the numbers of the test. */
    public String sentence() {
        if (test == null) {
            return "Not enough runs to tell: %d of %d.".formatted(runs, NEEDED);
        }
        String counts = "%s newest against %d earlier runs, Mann-Whitney U = %s of %d, p = %s"
                .formatted(
                        test.newer(),
                        test.earlier(),
                        BigDecimal.valueOf(test.u()).stripTrailingZeros().toPlainString(),
                        test.newer() * test.earlier(),
                        String.format(Locale.ROOT, test.p() < 0.001 ? "%.1e" : "%.3f", test.p()));
        return (regressed() ? "Regression: " : "No regression found: ") + counts + ".";
    }

    /** True if the figure became worse. */
    public boolean regressed() {
        return result == Result.REGRESSION;
    }
}
