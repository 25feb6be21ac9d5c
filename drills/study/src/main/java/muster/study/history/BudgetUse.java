package muster.study.history;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How much of an error budget a group of runs used.
 *
 * @param drill the drill; empty for all drills of the site
 * @param site the site
 * @param runs the number of runs
 * @param unmeasured the number of runs that did not measure the write outage; their use is unknown
 * @param leastNanos the lower bound of the total write outage
 * @param mostNanos the upper bound; null if it is unknown
 * @param leastPercent {@code leastNanos} as a percentage of the budget
 * @param mostPercent {@code mostNanos} as a percentage of the budget; null if it is unknown
 */
public record BudgetUse(
        String drill,
        String site,
        int runs,
        int unmeasured,
        long leastNanos,
        @Nullable Long mostNanos,
        double leastPercent,
        @Nullable Double mostPercent) {

    static BudgetUse of(ErrorBudget budget, String drill, String site, List<PastRun> runs) {
        List<Measurement> outages = runs.stream()
                .flatMap(run -> run.measurement(Indicator.WRITE_OUTAGE).stream())
                .toList();
        int unmeasured = runs.size() - outages.size();
        long least = outages.stream().mapToLong(Measurement::least).sum();
        Long most = unmeasured > 0 || outages.stream().anyMatch(outage -> outage.most() == null)
                ? null
                : (Long) outages.stream()
                        .mapToLong(outage -> Objects.requireNonNull(outage.most()))
                        .sum();
        return new BudgetUse(
                drill,
                site,
                runs.size(),
                unmeasured,
                least,
                most,
                budget.percent(least),
                most == null ? null : (Double) budget.percent(most));
    }

    /** Returns a text such as {@code 0.057%}, {@code 0.050% to 0.064%}, {@code more than 0.05%} or {@code not measured}. */
    public String text() {
        if (unmeasured == runs) {
            return runs == 0 ? "0%" : "not measured";
        }
        String least = ErrorBudget.text(leastPercent);
        if (mostPercent == null) {
            return "more than " + least;
        }
        String most = ErrorBudget.text(mostPercent);
        return least.equals(most) ? least : "%s to %s".formatted(least, most);
    }
}
