package muster.study.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * How much of an error budget the drills used within its window.
 *
 * @param budget the budget
 * @param allowedNanos the downtime that it allows
 * @param from the start of the window, which ends when the history was written
 * @param drills the use by each drill and site that ran within the window
 * @param sites the total use on each site
 */
public record BudgetReport(
        ErrorBudget budget, long allowedNanos, Instant from, List<BudgetUse> drills, List<BudgetUse> sites) {

    static BudgetReport of(ErrorBudget budget, Instant now, List<DrillHistory> drills) {
        Instant from = now.minus(Duration.ofDays(budget.windowDays()));
        List<BudgetUse> each = new ArrayList<>();
        for (DrillHistory drill : drills) {
            List<PastRun> runs = within(from, drill.runs());
            if (!runs.isEmpty()) {
                each.add(BudgetUse.of(budget, drill.drill(), drill.site(), runs));
            }
        }
        List<BudgetUse> sites = each.stream()
                .map(BudgetUse::site)
                .distinct()
                .map(site -> BudgetUse.of(
                        budget,
                        "",
                        site,
                        drills.stream()
                                .filter(drill -> drill.site().equals(site))
                                .flatMap(drill -> within(from, drill.runs()).stream())
                                .toList()))
                .toList();
        return new BudgetReport(budget, budget.allowedNanos(), from, each, sites);
    }

    private static List<PastRun> within(Instant from, List<PastRun> runs) {
        return runs.stream().filter(run -> !run.started().isBefore(from)).toList();
    }
}
