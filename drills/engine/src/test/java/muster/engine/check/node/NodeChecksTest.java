package muster.engine.check.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.history.Event;
import muster.engine.history.Evidence;
import muster.engine.history.EvidenceBuilder;
import muster.engine.history.NodeEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Literal traces of the three nodes m1, m2 and m3. Times are milliseconds. */
class NodeChecksTest {
    private static final long MILLI = 1_000_000;

    private final List<NodeEvent> events = new ArrayList<>();
    private final EvidenceBuilder run = EvidenceBuilder.members(3);

    private void deliver(NodeEvent.Sent sent) {
        events.addAll(
                List.of(sent, new NodeEvent.Received(sent.to(), sent.atNanos() + MILLI, sent.node(), sent.atNanos())));
    }

    private void send(long at, String from, String to, NodeEvent.Meaning meaning, long term) {
        deliver(new NodeEvent.Sent(from, at * MILLI, to, meaning.name(), term, meaning, null, null, null));
    }

    private void vote(long at, String candidate, String voter, long term) {
        send(at, candidate, voter, NodeEvent.Meaning.ASKS_VOTE, term);
        send(at + 2, voter, candidate, NodeEvent.Meaning.GRANTS_VOTE, term);
    }

    private void elect(long at, String candidate, String voter, long term) {
        vote(at, candidate, voter, term);
        send(at + 4, candidate, voter, NodeEvent.Meaning.LEADS, term);
    }

    private void stamp(long at, String from, String to, long clock) {
        deliver(new NodeEvent.Sent(from, at * MILLI, to, "ping", null, null, null, null, Map.of("", clock)));
    }

    /** The run is steady for 5 s, and then m1 is dead for 15 s. */
    private Verdict judge(WorkloadCheck check) {
        Evidence built = run.event(0, new Event.StepStarted("1", "steady", ""))
                .event(5_000, new Event.StepEnded("1", ""))
                .event(5_000, new Event.StepStarted("2", "inject", ""))
                .killed(1, "m1", 5_000)
                .recovered(1, 20_000)
                .ended(21_000)
                .build();
        return check.evaluate(new Evidence(
                built.facts(), built.journal(), List.of(), List.of(), List.of(), List.of(), List.of(), events));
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
        elect(100, "m1", "m2", 1);
        elect(6_000, "m2", "m3", 2);

        assertThat(judge(check)).isInstanceOf(Verdict.Holds.class);
    }

    @ParameterizedTest
    @MethodSource("electionChecks")
    void leaderThatDoesNotShow_isUndecided(WorkloadCheck check) {
        vote(100, "m1", "m2", 1);

        assertThat(judge(check)).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void noSecondElection_isBroken() {
        elect(100, "m1", "m2", 1);

        assertBroken(new LeaderElected(Duration.ofSeconds(10)), "no new leader");
    }

    @Test
    void secondVote_isBrokenWithoutSecondLeader() {
        elect(100, "m1", "m2", 1);
        vote(200, "m3", "m2", 1);

        assertBroken(new OneLeaderPerTerm(), "m2 voted twice in term 1");
    }

    @Test
    void secondVoteAfterRestart_isNamed() {
        elect(100, "m1", "m2", 1);
        events.add(new NodeEvent.Started("m2", 150 * MILLI, true));
        elect(200, "m3", "m2", 1);

        assertBroken(new OneLeaderPerTerm(), "m2 forgot its vote at a restart");
    }

    @Test
    void leaderThatHeardNobody_isBroken() {
        elect(100, "m1", "m2", 1);
        events.add(new NodeEvent.Announced("m3", 6_000 * MILLI, 2));

        assertBroken(new MajorityElects(), "without a majority");
    }

    @Test
    void electionWhileHealthy_isBroken() {
        elect(100, "m1", "m2", 1);
        elect(3_000, "m2", "m3", 2);

        assertBroken(new StableLeader(), "nothing had failed");
    }

    @Test
    void lowerTermAfterRestart_isBroken() {
        events.addAll(
                List.of(new NodeEvent.Started("m1", 0, false), new NodeEvent.Started("m1", 20_000 * MILLI, false)));
        elect(100, "m1", "m2", 4);
        vote(20_500, "m1", "m2", 1);

        assertBroken(new TermSurvives(), "keeps nothing on disk");
    }

    @Test
    void messageThatCrossesADelivery_needNotBeLater() {
        stamp(100, "m2", "m3", 50);
        stamp(102, "m3", "m2", 1);
        stamp(1_000, "m3", "m2", 52);

        assertThat(judge(new HappensBefore())).isInstanceOf(Verdict.Holds.class);
    }

    @Test
    void clockThatIgnoresOthers_isBroken() {
        stamp(100, "m2", "m3", 50);
        stamp(1_000, "m3", "m2", 2);

        assertBroken(new HappensBefore(), "m3 ignores the clocks");
    }

    @Test
    void clockThatStands_isBroken() {
        stamp(100, "m2", "m3", 0);
        stamp(1_000, "m2", "m3", 0);

        assertBroken(new ClockGrows(), "does not grow");
    }

    @Test
    void keptTerm_saysWhetherAVoteWasTested() {
        events.addAll(
                List.of(new NodeEvent.Started("m1", 0, false), new NodeEvent.Started("m1", 20_000 * MILLI, true)));
        elect(100, "m1", "m2", 4);
        vote(20_500, "m1", "m2", 5);
        assertThat(judge(new TermSurvives()).why()).contains("Votes were not tested");

        events.add(new NodeEvent.Sent("m3", 90 * MILLI, "m1", "", 4L, NodeEvent.Meaning.ASKS_VOTE, null, null, null));
        events.add(new NodeEvent.Received("m1", 20_100 * MILLI, "m3", 90 * MILLI));
        assertThat(judge(new TermSurvives()).why()).contains("1 earlier vote request arrived");
    }
}
