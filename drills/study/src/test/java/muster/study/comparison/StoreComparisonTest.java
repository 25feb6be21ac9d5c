package muster.study.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.check.OutageAccount;
import muster.engine.json.Json;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import muster.engine.report.MeasuredThroughput;
import muster.engine.report.RunFigures;
import muster.engine.report.RunLoad;
import muster.engine.report.SampleEvidence;
import muster.engine.report.TwoLeaders;
import muster.pages.view.Cell;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StoreComparisonTest {

    private static final long SECOND = 1_000_000_000;

    private final Findings sample = SampleEvidence.report().findings();
    private @Nullable TwoLeaders twoLeaders;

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
    void deadLeader_isNoSecondLeaderInTheLanesOfAnEarlierVersion() {
        Findings late = changed(
                sample.exit(),
                sample.phases(),
                List.of(
                        lane("m2", new Findings.RolePeriod(0, 9 * SECOND, "leader", 4)),
                        lane("m3", new Findings.RolePeriod(6 * SECOND, 20 * SECOND, "leader", 5))),
                sample.writeCounts());

        assertThat(compare(late).rounds().getFirst().sentence()).doesNotContain("two leaders");
    }

    @Test
    void repeatedRuns_giveAMedianWithItsRangeAndNeedNoMore() {
        StoreComparison comparison = compare(LongStream.of(3, 1, 2)
                .mapToObj(seconds -> outage(sample, OutageAccount.Until.ITSELF, seconds * SECOND, seconds * SECOND))
                .toArray(Findings[]::new));

        assertThat(ComparisonView.overview(comparison)
                        .rows()
                        .get(2)
                        .cells()
                        .getLast()
                        .text())
                .isEqualTo("2.00 s (1.00 s to 3.00 s in 3 runs), none lost");
        NeededRun kill = new NeededRun("etcd-leader-kill", "etcd");
        assertThat(comparison.needed(3)).hasSize(3 * 13).doesNotContain(kill);
        assertThat(comparison.needed(4)).containsOnlyOnce(kill);
        assertThat(comparison.needed(3).subList(0, 13)).doesNotHaveDuplicates();
    }

    @Test
    void asynchronousFailoverWithoutALoss_isCalledLuck() {
        Findings failover =
                Json.read(Findings.class, Json.write(sample).replace("\"etcd-leader-kill\"", "\"postgres-failover\""));

        assertThat(compare(failover).answers().getFirst().text())
                .contains("the RPO is above 0. Losing nothing in 1 failover here was luck, not a guarantee.");
    }

    private static StoreComparison compare(Findings... runs) {
        return StoreComparison.of(
                "postgres",
                "etcd",
                Stream.of(runs)
                        .map(run -> new JudgedRun(run.facts().run(), run))
                        .toList());
    }

    @Test
    void timeAfterPromotionOrder_isReportedSeparately() {
        Findings ordered = phases(List.of(
                new Findings.Phase(RunFigures.PROMOTION, new Interval(3 * SECOND, 3 * SECOND), "p2", false),
                new Findings.Phase("first acknowledged write", new Interval(3 * SECOND, 4 * SECOND), "", false)));

        ScenarioCost etcd = StoreComparison.of(
                        "postgres",
                        "etcd",
                        List.of(new JudgedRun(
                                "etcd-leader-kill/1",
                                outage(ordered, OutageAccount.Until.PROMOTION, 4 * SECOND, SECOND))))
                .rounds()
                .getFirst()
                .right();
        assertThat(etcd.ordered()).isEqualTo(new DurationSpread(1, 3 * SECOND, 3 * SECOND, 3 * SECOND));
        assertThat(etcd.afterOrder()).isEqualTo(new DurationSpread(1, SECOND, SECOND, SECOND));
    }

    @Test
    void divergedWrites_areReportedAsSalvaged() {
        twoLeaders = new TwoLeaders(0, 7);
        Findings split = changed(
                sample.exit(),
                sample.phases(),
                sample.lanes(),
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
                "full redundancy", new Interval(recovered + SECOND, recovered + 2 * SECOND), "3 of 3 voters", false)));

        ScenarioCost etcd = StoreComparison.of(
                        "postgres", "etcd", List.of(new JudgedRun("etcd-leader-kill/1", redundant)))
                .rounds()
                .getFirst()
                .right();
        assertThat(etcd.redundancy()).isEqualTo(new DurationSpread(1, SECOND, 2 * SECOND, 2 * SECOND));
    }

    @Test
    void answers_haveAbout300WordsAndTheMeasuredFigures() {
        List<StoreComparison.Answer> answers = StoreComparison.of(
                        "postgres", "etcd", List.of(new JudgedRun("etcd-leader-kill/1", sample)))
                .answers();

        String text = answers.stream().map(StoreComparison.Answer::text).reduce("", (all, next) -> all + " " + next);
        assertThat(text.strip().split("\\s+")).hasSizeBetween(240, 340);
        assertThat(text)
                .contains("one automatic election: 1.05 s here", "promotes the standby (not measured)")
                .contains(
                        "Raft", "majority", "asynchronous streaming", "Synchronous streaming", "RPO", "PC/EC", "PA/EL");
        assertThat(answers)
                .extracting(StoreComparison.Answer::question)
                .containsExactly("How do the guarantees differ?", "When to pick which?");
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
                sample.doubts(),
                null,
                null,
                null,
                sample.outage(),
                twoLeaders,
                sample.load(),
                List.of(),
                sample.analysis());
    }

    @Test
    void outage_leavesOutTheWaitForAPromotion() {
        Findings promoted = outage(sample, OutageAccount.Until.PROMOTION, 4 * SECOND, SECOND / 4);

        ScenarioCost cost =
                ScenarioCost.of("etcd", "etcd-leader-kill", List.of(new JudgedRun("etcd-leader-kill/1", promoted)));

        assertThat(cost.outage()).isEqualTo("until promotion + 250 ms");
    }

    @Test
    void outage_leavesOutTheTimeForWhichTheDrillHeldTheFault() {
        assertThat(compare(outage(sample, OutageAccount.Until.RECOVERY, 9 * SECOND, SECOND / 4))
                        .rounds()
                        .getFirst()
                        .right()
                        .outage())
                .isEqualTo("until recovery + 250 ms");
    }

    @Test
    void runsAtAnotherRate_shareNoMedian_andEachFigureNamesItsLoad() {
        Findings slow = with(sample, Objects.requireNonNull(sample.load()), new RunLoad(50, true));
        StoreComparison comparison = compare(
                slow,
                sample,
                Json.read(Findings.class, Json.write(sample).replace("etcd-leader-kill", "postgres-failover")));

        assertThat(comparison.rounds().getFirst().right().left()).isEqualTo(1);
        assertThat(ComparisonView.overview(comparison).rows().get(2).cells())
                .extracting(Cell::text)
                .containsExactly("1.05 s, none lost; at 200 calls/s", "1.05 s, none lost; at 50 calls/s; busy machine");
    }

    @Test
    void healthyState_comesFromTheCompleteRunsWithoutAFailure() {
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

        HealthyState.WriteRate rate = Objects.requireNonNull(state.throughput());
        assertThat(rate.run()).isEqualTo("newer");
        assertThat(rate.perSecond()).isEqualTo(4_500);
        assertThat(rate.median().text()).isEqualTo("2 253 (7 to 4 500 in 2 runs)");
        assertThat(state.latency()).isNull();
    }

    private static Findings with(Findings findings, Record part, Record replacement) {
        return Json.read(Findings.class, Json.write(findings).replace(Json.write(part), Json.write(replacement)));
    }

    private static Findings outage(Findings run, OutageAccount.Until until, long whole, long store) {
        return with(
                run,
                Objects.requireNonNull(run.outage()),
                new OutageAccount(until, whole, whole, store, store, List.of()));
    }
}
