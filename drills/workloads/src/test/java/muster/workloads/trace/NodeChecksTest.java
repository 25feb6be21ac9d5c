package muster.workloads.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Event;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.evidence.NodeEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Literal traces of the three nodes m1, m2 and m3. Times are milliseconds. */
class NodeChecksTest {
    private static final long MILLI = 1_000_000;

    private final EvidenceBuilder run = EvidenceBuilder.members(3);

    /** The run is steady for 5 s, and then m1 is dead for 15 s. */
    private Verdict judge(WorkloadCheck check) {
        return check.evaluate(killed().ended(21_000).build());
    }

    private EvidenceBuilder killed() {
        return run.steady("1", 0, 5_000)
                .event(5_000, new Event.StepStarted("2", "inject", ""))
                .killed(1, "m1", 5_000)
                .recovered(1, 20_000);
    }

    private static List<WorkloadCheck> electionChecks() {
        return List.of(
                new LeaderElected(Duration.ofSeconds(10)),
                new OneLeaderPerTerm(),
                new MajorityElects(),
                new StableLeader());
    }

    private void assertBroken(WorkloadCheck check, String why) {
        assertThat(judge(check))
                .isInstanceOfSatisfying(
                        Verdict.Broken.class, broken -> assertThat(broken.why()).contains(why));
    }

    @ParameterizedTest
    @MethodSource("electionChecks")
    void soundElections_hold(WorkloadCheck check) {
        run.elect(100, "m1", "m2", 1);
        run.elect(6_000, "m2", "m3", 2);

        assertThat(judge(check)).isInstanceOf(Verdict.Holds.class);
    }

    @ParameterizedTest
    @MethodSource("electionChecks")
    void leaderThatDoesNotShow_isUndecided(WorkloadCheck check) {
        run.vote(100, "m1", "m2", 1);

        assertThat(judge(check)).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void noSecondElection_isBroken() {
        run.elect(100, "m1", "m2", 1);

        assertBroken(new LeaderElected(Duration.ofSeconds(10)), "no new leader");
    }

    @Test
    void secondVote_isBrokenWithoutSecondLeader() {
        run.elect(100, "m1", "m2", 1);
        run.vote(200, "m3", "m2", 1);

        assertBroken(new OneLeaderPerTerm(), "m2 voted twice in term 1");
    }

    @Test
    void secondVoteAfterRestart_isNamed() {
        run.elect(100, "m1", "m2", 1);
        run.node(new NodeEvent.Started("m2", 150 * MILLI, true));
        run.elect(200, "m3", "m2", 1);

        assertBroken(new OneLeaderPerTerm(), "m2 forgot its vote at a restart");
    }

    @Test
    void leaderThatHeardNobody_isBroken() {
        run.elect(100, "m1", "m2", 1);
        run.node(new NodeEvent.Announced("m3", 6_000 * MILLI, 2));

        assertBroken(new MajorityElects(), "without a majority");
    }

    @Test
    void electionWhileHealthy_isBroken() {
        run.elect(100, "m1", "m2", 1);
        run.elect(3_000, "m2", "m3", 2);

        assertBroken(new StableLeader(), "nothing had failed");
    }

    @Test
    void lowerTermAfterRestart_isBroken() {
        List.of(new NodeEvent.Started("m1", 0, false), new NodeEvent.Started("m1", 20_000 * MILLI, false))
                .forEach(run::node);
        run.elect(100, "m1", "m2", 4);
        run.vote(20_500, "m1", "m2", 1);

        assertBroken(new TermSurvives(), "keeps nothing on disk");
    }

    @Test
    void messageThatCrossesADelivery_needNotBeLater() {
        run.stamped(100, "m2", "m3", 50);
        run.stamped(102, "m3", "m2", 1);
        run.stamped(1_000, "m3", "m2", 52);

        assertThat(judge(new HappensBefore())).isInstanceOf(Verdict.Holds.class);
    }

    @Test
    void clockThatIgnoresOthers_isBroken() {
        run.stamped(100, "m2", "m3", 50);
        run.stamped(1_000, "m3", "m2", 2);

        assertBroken(new HappensBefore(), "m3 ignores the clocks");
    }

    @Test
    void clockThatStands_isBroken() {
        run.stamped(100, "m2", "m3", 0);
        run.stamped(1_000, "m2", "m3", 0);

        assertBroken(new ClockGrows(), "does not grow");
    }

    @Test
    void keptTerm_saysWhetherAVoteWasTested() {
        List.of(new NodeEvent.Started("m1", 0, false), new NodeEvent.Started("m1", 20_000 * MILLI, true))
                .forEach(run::node);
        run.elect(100, "m1", "m2", 4);
        run.vote(20_500, "m1", "m2", 5);
        assertThat(judge(new TermSurvives()).why()).contains("Votes were not tested");

        run.node(new NodeEvent.Sent("m3", 90 * MILLI, "m1", "", 4L, NodeEvent.Meaning.ASKS_VOTE, null, null, null));
        run.node(new NodeEvent.Received("m1", 20_100 * MILLI, "m3", 90 * MILLI));
        assertThat(judge(new TermSurvives()).why()).contains("1 earlier vote request arrived");
    }

    @Test
    void standingAfterAVoteInTheSameTerm_isASecondVote() {
        run.elect(100, "m1", "m2", 1).message(200, "m2", "m3", NodeEvent.Meaning.ASKS_VOTE, 1);

        assertBroken(new OneLeaderPerTerm(), "it gave its vote away, and then stood itself");
    }

    @Test
    void votesWithoutAVisibleRequest_areSaidToBeUnchecked() {
        run.message(100, "m2", "m1", NodeEvent.Meaning.GRANTS_VOTE, 1)
                .message(104, "m1", "m2", NodeEvent.Meaning.LEADS, 1);

        assertThat(judge(new OneLeaderPerTerm()).measured()).contains("votes not checked", "request_vote");
    }

    @ParameterizedTest
    @CsvSource({"0, undecided", "1, holds", "2, broken"})
    void afterAMissedWait_onlyTheFirstElectionIsNeeded(int elections, String verdict) {
        run.elect(100, "m1", "m2", 1);
        for (int each = 1; each <= elections; each++) {
            run.elect(25_000 + 2_000L * each, "m2", "m3", 1 + each);
        }
        killed().event(25_000, new Event.RedundancyMissed("no leader"))
                .steady("4", 25_000, 31_000)
                .ended(32_000);

        assertThat(new StableLeader().evaluate(run.build()).kind()).hasToString(verdict);
    }

    @ParameterizedTest
    @CsvSource({"4000, undecided", "6000, undecided", "16000, broken"})
    void electionAfterTheRecordEnds_isNotMissed(long truncated, String verdict) {
        run.elect(100, "m1", "m2", 1).node(new NodeEvent.Truncated("m2", truncated * MILLI));

        assertThat(judge(new LeaderElected(Duration.ofSeconds(10))).kind()).hasToString(verdict);
    }

    @Test
    void splitVoteThatNobodyRepeats_isBroken() {
        List.of("m1", "m2", "m3")
                .forEach(node ->
                        run.message(100, node, node.equals("m1") ? "m2" : "m1", NodeEvent.Meaning.ASKS_VOTE, 1));
        run.message(20_000, "m1", "m2", NodeEvent.Meaning.ASKS_VOTE, 1);

        assertBroken(new LeaderElected(Duration.ofSeconds(10)), "All 3 nodes stood for election in term 1, nobody won");
    }

    @Test
    void candidateThatGoesOnWithUnreadMessages_mayHaveWon() {
        run.message(100, "m1", "m2", NodeEvent.Meaning.ASKS_VOTE, 1).stamped(20_000, "m1", "m2", 1);

        assertThat(judge(new LeaderElected(Duration.ofSeconds(10)))).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void flood_isNamedByItsMessage() {
        run.elect(100, "m1", "m2", 1)
                .message(200, "m1", "m2", NodeEvent.Meaning.LEADS, 1)
                .node(new NodeEvent.Truncated("m1", 300 * MILLI));

        assertThat(judge(new LeaderElected(Duration.ofSeconds(10))).why()).contains("2 messages of type \"LEADS\"");
    }

    @Test
    void floodThatPreventsEveryElection_isNamedInsteadOfTheElection() {
        LongStream.rangeClosed(1, 6)
                .forEach(term -> run.message(term * 100, "m1", "m2", NodeEvent.Meaning.ASKS_VOTE, term));
        assertBroken(new LeaderElected(Duration.ofSeconds(10)), "asked for votes in 6 terms");

        run.node(new NodeEvent.Truncated("m1", 700 * MILLI));

        assertThat(judge(new LeaderElected(Duration.ofSeconds(10))))
                .isInstanceOfSatisfying(
                        Verdict.Undecided.class,
                        verdict -> assertThat(verdict.why()).contains("flood each other"));
    }

    @ParameterizedTest
    @CsvSource({"1, true", "10, false"})
    void flood_isNamedBeforeTheRecordIsFull(int everyMillis, boolean flood) {
        LongStream.range(0, 2_000)
                .forEach(each -> run.message(each * everyMillis, "m1", "m2", NodeEvent.Meaning.LEADS, 1));

        assertThat(new NodeTrace(run.build()).flood().isPresent()).isEqualTo(flood);
    }
}
