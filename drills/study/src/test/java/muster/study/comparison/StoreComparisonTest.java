package muster.study.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import muster.engine.history.Interval;
import muster.engine.history.Prediction;
import muster.engine.json.Json;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import muster.engine.report.MeasuredThroughput;
import muster.engine.report.SampleEvidence;
import org.junit.jupiter.api.Test;

class StoreComparisonTest {

    private static final long SECOND = 1_000_000_000;

    private final Findings sample = SampleEvidence.report().findings();

    @Test
    void scenarioCost_summarizesItsRuns() {
        StoreComparison comparison =
                StoreComparison.of("postgres", "etcd", List.of(new JudgedRun("etcd-leader-kill/1", sample)));

        ScenarioCost etcd = comparison.rounds().getFirst().right();
        assertThat(etcd.runs()).containsExactly("etcd-leader-kill/1");
        assertThat(Objects.requireNonNull(etcd.gap()).medianNanos()).isBetween(SECOND, SECOND * 6 / 5);
        assertThat(etcd.lost()).isZero();
        assertThat(etcd.acknowledged()).isEqualTo(sample.writeCounts().acknowledged());
        assertThat(etcd.linearizable()).isEqualTo(1);
        assertThat(etcd.ordered()).isNull();
    }

    @Test
    void scenarioWithoutRuns_isListedAsMissing() {
        StoreComparison comparison =
                StoreComparison.of("postgres", "etcd", List.of(new JudgedRun("etcd-leader-kill/1", sample)));

        assertThat(comparison.missing())
                .startsWith(
                        "muster observe --store postgres",
                        "muster observe --throughput --store postgres",
                        "muster observe --store etcd",
                        "muster observe --throughput --store etcd",
                        "muster run postgres-failover")
                .contains("muster run etcd-disk-full")
                .doesNotContain("muster run etcd-leader-kill")
                .hasSize(13);
        assertThat(comparison.rounds().getFirst().sentence())
                .startsWith("PostgreSQL was not measured. etcd accepted no write");
    }

    @Test
    void runWithOpenFaults_isExcludedAndCounted() {
        StoreComparison comparison = StoreComparison.of(
                "postgres",
                "etcd",
                List.of(new JudgedRun("etcd-leader-kill/2", exit(4)), new JudgedRun("etcd-leader-kill/1", sample)));

        ScenarioCost etcd = comparison.rounds().getFirst().right();
        assertThat(etcd.runs()).containsExactly("etcd-leader-kill/1");
        assertThat(etcd.left()).isEqualTo(1);
    }

    @Test
    void medianOfEvenCount_liesBetweenMiddleValues() {
        assertThat(DurationSpread.of(List.of(4L, 1L, 3L, 2L))).contains(new DurationSpread(4, 1, 2, 4));
        assertThat(DurationSpread.of(List.of(5L, 1L, 3L))).contains(new DurationSpread(3, 1, 3, 5));
        assertThat(DurationSpread.of(List.of())).isEmpty();
    }

    @Test
    void twoLeaders_areCountedWhileTheyOverlap() {
        List<Findings.Lane> lanes = List.of(
                lane("p1", new Findings.RolePeriod(0, 10, "leader", 1), new Findings.RolePeriod(10, 20, "follower", 2)),
                lane("p2", new Findings.RolePeriod(0, 4, "follower", 1), new Findings.RolePeriod(4, 20, "leader", 2)));

        assertThat(TwoLeaders.nanos(lanes)).isEqualTo(6);
    }

    @Test
    void timeAfterPromotionOrder_isReportedSeparately() {
        Findings ordered = phases(List.of(
                new Findings.Phase(ScenarioCost.PROMOTION, new Interval(3 * SECOND, 3 * SECOND), "p2"),
                new Findings.Phase("first acknowledged write", new Interval(3 * SECOND, 4 * SECOND), "")));

        ScenarioCost etcd = StoreComparison.of(
                        "postgres", "etcd", List.of(new JudgedRun("etcd-leader-kill/1", ordered)))
                .rounds()
                .getFirst()
                .right();
        assertThat(etcd.ordered()).isEqualTo(new DurationSpread(1, 3 * SECOND, 3 * SECOND, 3 * SECOND));
        assertThat(etcd.afterOrder()).isEqualTo(new DurationSpread(1, SECOND, SECOND, SECOND));
    }

    @Test
    void divergedWrites_areReportedAsSalvaged() {
        Findings split = changed(
                sample.exit(),
                sample.phases(),
                List.of(
                        lane("p1", new Findings.RolePeriod(0, 12 * SECOND, "leader", 1)),
                        lane("p2", new Findings.RolePeriod(0, 12 * SECOND, "leader", 2))),
                Json.read(
                        Findings.WriteCounts.class,
                        Json.write(sample.writeCounts()).replaceAll("\"diverged\":\\d+", "\"diverged\":7")));

        StoreComparison.Round round = StoreComparison.of(
                        "postgres", "etcd", List.of(new JudgedRun("etcd-leader-kill/1", split)))
                .rounds()
                .getFirst();
        assertThat(round.right().diverged()).isEqualTo(7);
        assertThat(round.sentence())
                .contains("etcd had two leaders at once, accepted no write for 1.")
                .endsWith("left 7 only on the losing server (salvaged).");
    }

    @Test
    void redundancy_countsFromTheRecovery() {
        long recovered = Objects.requireNonNull(sample.fault()).toNanos() - sample.zeroNanos();
        Findings redundant = phases(List.of(new Findings.Phase(
                "full redundancy", new Interval(recovered + SECOND, recovered + 2 * SECOND), "3 of 3 voters")));

        ScenarioCost etcd = StoreComparison.of(
                        "postgres", "etcd", List.of(new JudgedRun("etcd-leader-kill/1", redundant)))
                .rounds()
                .getFirst()
                .right();
        assertThat(etcd.redundancy()).isEqualTo(new DurationSpread(1, 2 * SECOND, 2 * SECOND, 2 * SECOND));
    }

    @Test
    void answers_haveAbout300WordsAndTheMeasuredFigures() {
        List<StoreComparison.Answer> answers = StoreComparison.of(
                        "postgres", "etcd", List.of(new JudgedRun("etcd-leader-kill/1", sample)))
                .answers();

        String text = answers.stream().map(StoreComparison.Answer::text).reduce("", (all, next) -> all + " " + next);
        assertThat(text.strip().split("\\s+")).hasSizeBetween(240, 340);
        assertThat(text)
                .contains("etcd accepted no write for 1.", " and lost nothing")
                .contains("No run has measured a PostgreSQL failover.");
        assertThat(answers).extracting(StoreComparison.Answer::question).endsWith("When to pick which");
    }

    @Test
    void comparison_survivesJsonRoundTrip() {
        StoreComparison comparison =
                StoreComparison.of("postgres", "etcd", List.of(new JudgedRun("etcd-leader-kill/1", sample)));

        assertThat(Json.read(StoreComparison.class, Json.writeIndented(comparison)))
                .isEqualTo(comparison);
    }

    private static Findings.Lane lane(String member, Findings.RolePeriod... stretches) {
        return new Findings.Lane(member, List.of(stretches));
    }

    private Findings exit(int exit) {
        return changed(exit, sample.phases(), sample.lanes(), sample.writeCounts());
    }

    private Findings phases(List<Findings.Phase> phases) {
        return changed(sample.exit(), phases, sample.lanes(), sample.writeCounts());
    }

    private Findings changed(
            int exit, List<Findings.Phase> phases, List<Findings.Lane> lanes, Findings.WriteCounts writeCounts) {
        return new Findings(
                sample.schema(),
                exit,
                sample.sentence(),
                sample.facts(),
                sample.zeroNanos(),
                sample.endNanos(),
                sample.fault(),
                sample.verdicts(),
                phases,
                sample.gaps(),
                sample.longestCall(),
                writeCounts,
                sample.elections(),
                sample.prediction(),
                sample.instrument(),
                lanes,
                sample.traffic(),
                sample.throughput(),
                sample.rounds(),
                sample.secondary(),
                sample.timeline(),
                sample.unrecovered(),
                sample.doubts());
    }

    @Test
    void outage_leavesOutTheWaitForAPromotion() {
        Findings promoted = phases(List.of(
                new Findings.Phase(ScenarioCost.PROMOTION, new Interval(SECOND, SECOND), "by the drill"),
                new Findings.Phase("first acknowledged write", new Interval(SECOND, SECOND + SECOND / 4), "m2")));

        ScenarioCost cost =
                ScenarioCost.of("etcd", "etcd-leader-kill", List.of(new JudgedRun("etcd-leader-kill/1", promoted)));

        assertThat(cost.outage()).isEqualTo("until promotion + 250 ms");
    }

    @Test
    void outage_leavesOutTheTimeForWhichTheDrillHeldTheFault() {
        long outageEnd =
                Objects.requireNonNull(sample.gaps().getFirst().window()).toNanos();
        Findings held = with(
                with(
                        sample,
                        (Record) sample.facts().prediction(),
                        new Prediction.UntilRecovery(Duration.ofSeconds(1), Duration.ofSeconds(9))),
                Objects.requireNonNull(sample.fault()),
                new Interval(sample.zeroNanos(), outageEnd - SECOND / 4));

        StoreComparison.Round round = StoreComparison.of(
                        "postgres", "etcd", List.of(new JudgedRun("etcd-leader-kill/1", held)))
                .rounds()
                .getFirst();

        assertThat(round.right().outage()).isEqualTo("until recovery + 250 ms");
        assertThat(round.sentence()).contains("etcd accepted no write until recovery + 250 ms");
    }

    @Test
    void healthyState_comesFromTheNewestCompleteRunWithoutAFailure() {
        HealthyState state = HealthyState.of(
                "etcd",
                List.of(
                        new JudgedRun(
                                "interrupted",
                                SampleEvidence.observation("throughput", 130, new MeasuredThroughput(32, 1, SECOND))),
                        new JudgedRun("with a fault", sample),
                        new JudgedRun(
                                "newer",
                                SampleEvidence.observation(
                                        "throughput", 0, new MeasuredThroughput(32, 9_000, 2 * SECOND))),
                        new JudgedRun(
                                "older",
                                SampleEvidence.observation("throughput", 0, new MeasuredThroughput(32, 7, SECOND)))));

        assertThat(state.throughput()).isEqualTo(new HealthyState.WriteRate("newer", 32, 4_500));
        assertThat(state.missing()).containsExactly("muster observe --store etcd");
    }

    private static Findings with(Findings findings, Record part, Record replacement) {
        return Json.read(Findings.class, Json.write(findings).replace(Json.write(part), Json.write(replacement)));
    }
}
