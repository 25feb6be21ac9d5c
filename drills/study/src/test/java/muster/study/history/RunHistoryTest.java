package muster.study.history;

import static muster.study.history.PastRuns.history;
import static muster.study.history.PastRuns.runs;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunHistoryTest {

    private static Trend outage(RunHistory history) {
        return history.drills().getFirst().trends().stream()
                .filter(trend -> trend.indicator() == Indicator.WRITE_OUTAGE)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void threeLongerOutages_areARegression() {
        Trend trend = outage(history(runs(1000, 1100, 1050, 1020, 1500, 1600, 1550)));
        assertThat(trend.result()).isEqualTo(Trend.Result.REGRESSION);
        assertThat(trend.test()).isEqualTo(new RankTest(3, 4, 12, 1, 35));
        assertThat(trend.sentence())
                .isEqualTo("Regression: 3 newest against 4 earlier runs, Mann-Whitney U = 12 of 12, p = 0.029.");
    }

    @Test
    void shorterOutages_areNoRegression() {
        assertThat(outage(history(runs(1500, 1600, 1550, 1000, 1100, 1050))).result())
                .isEqualTo(Trend.Result.NO_REGRESSION_FOUND);
    }

    @Test
    void fiveRuns_areNotEnough() {
        Trend trend = outage(history(runs(1000, 1100, 9000, 9100, 9200)));
        assertThat(trend.result()).isEqualTo(Trend.Result.NOT_ENOUGH_RUNS);
        assertThat(trend.test()).isNull();
        assertThat(trend.sentence()).isEqualTo("Not enough runs to tell: 5 of 6.");
    }

    @Test
    void interruptedOrDifferentRuns_areNotCompared() {
        List<PastRun> runs = new ArrayList<>(runs(1000, 1100, 1050, 1500, 1600, 1550));
        runs.set(
                0,
                PastRuns.with(
                        runs.get(0), 3, runs.get(0).conditions(), runs.get(0).measurements()));
        assertThat(outage(history(runs)).runs()).isEqualTo(5);
        runs.set(1, PastRuns.with(runs.get(1), 0, "5 members", runs.get(1).measurements()));
        assertThat(outage(history(runs)).runs()).isEqualTo(4);
    }

    @Test
    void unmeasuredRun_isNotCounted() {
        List<PastRun> runs = new ArrayList<>(runs(1000, 1100, 1050, 1500, 1600, 1550));
        runs.set(5, PastRuns.with(runs.get(5), 0, runs.get(5).conditions(), List.of()));
        assertThat(outage(history(runs)).result()).isEqualTo(Trend.Result.NOT_ENOUGH_RUNS);
    }

    @Test
    void observations_areNotCompared() {
        List<PastRun> runs = new ArrayList<>();
        for (int day = 0; day < 8; day++) {
            runs.add(PastRuns.run("observe", "home", day, 1000L * day + 10));
        }
        DrillHistory observed = history(runs).drills().getFirst();
        assertThat(observed.trends()).isEmpty();
        assertThat(observed.summary()).isEqualTo("not compared");
    }

    @Test
    void drillsAndSites_areSeparateWithTheNewestFirst() {
        List<PastRun> runs = new ArrayList<>(runs(1000, 1100));
        runs.add(PastRuns.run("etcd-leader-kill", "lab", 1, 9000));
        runs.add(PastRuns.run("postgres-failover", "home", 0, 3000));
        runs.add(PastRuns.run("etcd-leader-kill", "lab", 5, 9000));
        RunHistory history = history(runs);
        assertThat(history.drills())
                .extracting(drill -> "%s %s %d"
                        .formatted(drill.drill(), drill.site(), drill.runs().size()))
                .containsExactly("etcd-leader-kill lab 2", "etcd-leader-kill home 2", "postgres-failover home 1");
        assertThat(history.drills().getFirst().newest().started())
                .isAfter(history.drills().getFirst().runs().getLast().started());
    }
}
