package muster.study.history;

import static muster.study.history.PastRuns.history;
import static muster.study.history.PastRuns.runs;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ErrorBudgetTest {

    private static final ErrorBudget BUDGET = new ErrorBudget(99.9, 30);

    private static BudgetReport report(RunHistory history, ErrorBudget budget) {
        return Objects.requireNonNull(history.withBudget(budget).budget());
    }

    @Test
    void threeNinesOver30Days_allow2592Seconds() {
        assertThat(BUDGET.allowedNanos()).isEqualTo(2_592_000_000_000L);
        assertThat(BUDGET.text()).isEqualTo("99.9% over 30 days allows 43.2 min without writes");
        assertThat(new ErrorBudget(99.999, 30).text()).isEqualTo("99.999% over 30 days allows 25.9 s without writes");
    }

    @Test
    void writeOutages_useTheBudget() {
        BudgetReport report = report(history(runs(12_960, 12_960)), BUDGET);
        assertThat(report.drills()).singleElement().satisfies(spent -> {
            assertThat(spent.runs()).isEqualTo(2);
            assertThat(spent.leastNanos()).isEqualTo(2 * 12_955_000_000L);
            assertThat(spent.mostNanos()).isEqualTo(2 * 12_965_000_000L);
            assertThat(spent.text()).isEqualTo("1.0%");
        });
    }

    @Test
    void runsBeforeTheWindow_useNoBudget() {
        BudgetReport report = report(history(runs(1000, 2000, 3000)), new ErrorBudget(99.9, 28));
        assertThat(report.drills().getFirst().runs()).isEqualTo(1);
        assertThat(report(history(runs(1000, 2000, 3000)), new ErrorBudget(99.9, 1))
                        .drills())
                .isEmpty();
    }

    @Test
    void unmeasuredRun_isReportedAsUnknownUse() {
        List<PastRun> runs = new ArrayList<>(runs(12_960, 12_960));
        runs.set(1, PastRuns.with(runs.get(1), 0, "", List.of()));
        BudgetUse spent = report(history(runs), BUDGET).drills().getFirst();
        assertThat(spent.unmeasured()).isEqualTo(1);
        assertThat(spent.text()).isEqualTo("more than 0.50%");
        runs.set(0, PastRuns.with(runs.get(0), 0, "", List.of()));
        assertThat(report(history(runs), BUDGET).drills().getFirst().text()).isEqualTo("not measured");
    }

    @Test
    void unfinishedOutage_isReportedAsALowerBound() {
        List<PastRun> runs = new ArrayList<>(runs(1));
        Measurement open = new Measurement(Indicator.WRITE_OUTAGE, 25_920_000_000L, null);
        runs.set(0, PastRuns.with(runs.get(0), 2, "", List.of(open)));
        assertThat(report(history(runs), BUDGET).sites().getFirst().text()).isEqualTo("more than 1.0%");
    }
}
