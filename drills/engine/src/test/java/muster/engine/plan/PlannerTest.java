package muster.engine.plan;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.drill.Action;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.fault.DiskFull;
import muster.engine.fault.DiskLoss;
import muster.engine.fault.Fault;
import muster.engine.fault.LinkCut;
import muster.engine.fault.NetworkIsolation;
import muster.engine.fault.PacketDelay;
import muster.engine.fault.PeerScope;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ProcessPause;
import muster.engine.fault.ProcessStop;
import muster.engine.fault.QuotaFull;
import muster.engine.fault.ScriptedSite;
import muster.engine.member.LeadershipView;
import muster.engine.member.Prediction;
import muster.engine.member.StatusSample;
import muster.engine.member.Timers;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class PlannerTest {

    private final ScriptedSite site = ScriptedSite.working(3);
    private final Planner planner = new Planner(site);

    @Test
    void leaderKill_costsOneElection() {
        Plan plan = planner.plan(drill(new ProcessKill(), new Target.Leader()), Sights.following("m2", 3));

        assertThat(plan.prediction()).isEqualTo(new Prediction.OneElection(site.timers()));
        assertThat(plan.prediction().describe()).isEqualTo("no writes for 0.9–2.1 s, up to 4.1 s if a vote splits");
        assertThat(plan.arithmetic()).isEqualTo("3 voters, quorum 2, tolerates 1; this drill affects 1");
        assertThat(plan.leader()).isEqualTo("m2 leads in term 4");
        assertThat(plan.exceeds()).isFalse();
        assertThat(plan.faults()).singleElement().satisfies(fault -> {
            assertThat(fault.member()).isEqualTo("m2");
            assertThat(fault.inject()).isEqualTo("inject m2");
            assertThat(fault.recover()).isEqualTo("heal m2");
        });
        assertThat(site.asked()).isEmpty();
    }

    @Test
    void followerKill_causesNoGap() {
        Plan plan = planner.plan(drill(new ProcessKill(), new Target.Follower()), Sights.following("m1", 3));

        assertThat(plan.prediction()).isEqualTo(new Prediction.NoGap());
        assertThat(plan.faults().getFirst().member()).isEqualTo("m2");
    }

    @Test
    void longestWritePause_dependsOnHeartbeat() {
        Timers slow = new Timers(Duration.ofMillis(500), Duration.ofSeconds(5));

        assertThat(Prediction.NoGap.under(slow).most()).isEqualTo(Duration.ofSeconds(1));
        assertThat(Prediction.NoGap.under(site.timers()).most()).isEqualTo(Duration.ofMillis(250));
    }

    @Test
    void namedLeader_isTreatedAsLeader() {
        Plan plan = planner.plan(drill(new ProcessKill(), new Target.Named("m3")), Sights.following("m3", 3));

        assertThat(plan.prediction()).isInstanceOf(Prediction.OneElection.class);
    }

    @Test
    void leaderStop_handsLeadershipOver() {
        Plan plan = planner.plan(drill(new ProcessStop(), new Target.Leader()), Sights.following("m2", 3));

        assertThat(plan.prediction()).isEqualTo(new Prediction.Handover(Duration.ofMillis(900)));
    }

    @Test
    void schedulerLeaderKill_costsOneLease() {
        Step.Inject kill = new Step.Inject(new ProcessKill(), new Target.Leader(), Duration.ofSeconds(26), List.of());
        Plan plan = planner.plan(drill("k3s-scheduler", kill), Sights.following("m2", 3));

        assertThat(plan.leader()).isEqualTo("m2 holds the scheduler's lease in tenure 4");
        assertThat(plan.prediction()).isEqualTo(new Prediction.LeaseTaken(site.timers()));
        assertThat(plan.prediction().describe())
                .isEqualTo("the lease holder's work stops for 13.0–23.9 s, until another server takes it,"
                        + " up to 25.9 s if etcd needs an election too");
        assertThat(plan.prediction().allowed()).isEqualTo(Duration.ofMillis(25_900));
        Step.Inject other = new Step.Inject(new ProcessKill(), new Target.Follower(), Duration.ofSeconds(5), List.of());
        assertThat(planner.plan(drill("k3s-scheduler", other), Sights.following("m2", 3))
                        .prediction())
                .as("the member that is hit holds no lease")
                .isEqualTo(new Prediction.NoGap());
    }

    @Test
    void quorumLoss_stopsWritesUntilRecovery() {
        Plan plan = planner.plan(drill(new ProcessKill(), new Target.QuorumOfMembers()), Sights.following("m3", 3));

        assertThat(plan.exceeds()).isTrue();
        assertThat(plan.faults()).extracting(Plan.PlannedFault::member).containsExactly("m3", "m1");
        assertThat(plan.prediction()).isInstanceOf(Prediction.UntilRecovery.class);
        assertThat(plan.prediction().describe()).startsWith("writes WILL stop until the recovery after 15.0 s");
    }

    @Test
    void quorumLossWithRecoverStep_isExplainedInPlan() {
        Step.Perform recover = new Step.Perform(new Action.Recover(), new Target.Spared(), Duration.ofSeconds(90));
        Step.Inject loss =
                new Step.Inject(new DiskLoss(), new Target.QuorumOfMembers(), Duration.ofMinutes(3), List.of(recover));

        assertThat(planner.plan(drill(loss), Sights.following("m3", 3)).arithmetic())
                .isEqualTo(
                        "3 voters, quorum 2, tolerates 1; this drill affects 2, until the drill has rebuilt the cluster");
    }

    @Test
    void failedOrIsolatedLeader_costsOneElection() {
        for (Fault fault : List.of(
                new DiskFull(),
                new ProcessPause(),
                new NetworkIsolation(CutScope.PEERS, Direction.BOTH),
                new LinkCut(PeerScope.REST, Direction.OUT))) {
            Plan plan = planner.plan(drill(fault, new Target.Leader()), Sights.following("m2", 3));

            assertThat(plan.prediction()).as(fault.id()).isEqualTo(new Prediction.OneElection(site.timers()));
        }
    }

    @Test
    void isolatedFollower_causesNoGap() {
        Fault isolate = new NetworkIsolation(CutScope.BOTH, Direction.BOTH);

        assertThat(planner.plan(drill(isolate, new Target.Follower()), Sights.following("m2", 3))
                        .prediction())
                .isEqualTo(new Prediction.NoGap());
    }

    @Test
    void singleCutLinkOfLeader_costsNoElection() {
        Plan plan = planner.plan(
                drill(new LinkCut(PeerScope.ONE, Direction.BOTH), new Target.Leader()), Sights.following("m2", 3));

        assertThat(plan.prediction()).isEqualTo(new Prediction.NoGap());
    }

    @Test
    void slowLeader_isReplacedOnlyBeyondElectionTimeout() {
        assertThat(slowLink(50, new Target.Leader())).isEqualTo(new Prediction.NoGap(Duration.ofMillis(300)));
        assertThat(slowLink(899, new Target.Leader())).isInstanceOf(Prediction.NoGap.class);
        assertThat(slowLink(900, new Target.Leader())).isEqualTo(new Prediction.OneElection(site.timers()));
        assertThat(slowLink(900, new Target.Follower())).isInstanceOf(Prediction.NoGap.class);
    }

    private Prediction slowLink(int millis, Target target) {
        Fault delay = new PacketDelay(CutScope.PEERS, Duration.ofMillis(millis), Duration.ZERO);
        return planner.plan(drill(delay, target), Sights.following("m2", 3)).prediction();
    }

    @Test
    void leaderIsolatedFromClients_takesNoVoter() {
        Fault fault = new NetworkIsolation(CutScope.CLIENTS, Direction.BOTH);
        Plan plan = planner.plan(drill(fault, new Target.Leader()), Sights.following("m2", 3));

        assertThat(plan.arithmetic()).endsWith("this drill affects 0");
        assertThat(plan.prediction()).isEqualTo(new Prediction.NoGap());
    }

    @Test
    void minority_isLargestTolerableLossWithLeaderFirst() {
        Planner five = new Planner(ScriptedSite.working(5));
        Plan plan = five.plan(
                drill(new LinkCut(PeerScope.REST, Direction.BOTH), new Target.Minority()), Sights.following("m4", 5));

        assertThat(plan.faults()).extracting(Plan.PlannedFault::member).containsExactly("m4", "m1");
        assertThat(plan.arithmetic()).isEqualTo("5 voters, quorum 3, tolerates 2; this drill affects 2");
        assertThat(plan.exceeds()).isFalse();
    }

    @Test
    void consecutiveFaults_doNotAddUp() {
        Plan plan = planner.plan(
                drill(stop("m1", List.of()), stop("m2", List.of()), stop("m3", List.of())), Sights.following("m2", 3));

        assertThat(plan.arithmetic()).endsWith("this drill affects 1 at a time");
        assertThat(plan.prediction()).isInstanceOf(Prediction.Handover.class);
        assertThat(plan.faults()).hasSize(3);
    }

    @Test
    void nestedFaults_addUp() {
        Plan plan = planner.plan(drill(stop("m1", List.of(stop("m3", List.of())))), Sights.following("m2", 3));

        assertThat(plan.arithmetic()).endsWith("this drill affects 2");
        assertThat(plan.exceeds()).isTrue();
    }

    @Test
    void fullQuota_stopsWritesWithoutTakingVoter() {
        Plan plan = planner.plan(drill(new QuotaFull(), new Target.Follower()), Sights.following("m2", 3));

        assertThat(plan.arithmetic()).endsWith("this drill affects 0 and fills every member's database");
        assertThat(plan.prediction()).isInstanceOf(Prediction.UntilRecovery.class);
        assertThat(plan.exceeds()).isTrue();
    }

    @Test
    void degradedCluster_isRefused() {
        LeadershipView degraded = new LeadershipView(
                List.of(Sights.state("m1", "m1", 0, 10, 10), Sights.state("m2", "m1", 0, 10, 10), Sights.dead("m3")));

        assertThatThrownBy(() -> planner.plan(drill(new ProcessKill(), new Target.Leader()), degraded))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.CLUSTER_UNHEALTHY).containing("reason", "m3 does not answer"));
    }

    @Test
    void plan_refusesAClusterWithAVoterThatFollowsNoLeader() {
        LeadershipView cutOff = new LeadershipView(
                List.of(Sights.state("m1", "m1", 0, 10, 10), Sights.alone("m2"), Sights.state("m3", "m1", 0, 10, 10)));

        assertThatThrownBy(() -> planner.plan(drill(new ProcessKill(), new Target.Leader()), cutOff))
                .asInstanceOf(InstanceOfAssertFactories.type(UserException.class))
                .satisfies(refused -> {
                    assertThat(refused)
                            .satisfies(error(EngineError.CLUSTER_UNHEALTHY)
                                    .containing("reason", "m2 does not follow the leader m1"));
                    assertThat(refused.remedy()).isEqualTo("muster status");
                });
    }

    @Test
    void planWithoutFault_requiresHealthyClusterAndConsent() {
        Drill promote = drill(new Step.Perform(new Action.Promote(), new Target.Follower(), Duration.ofSeconds(5)));
        Drill snapshot = drill(new Step.Perform(new Action.Snapshot(), new Target.Follower(), Duration.ofSeconds(5)));
        LeadershipView lonely = new LeadershipView(
                List.of(Sights.state("m1", "m1", 0, 10, 10), Sights.state("m2", "m1", 0, 10, 10), Sights.alone("m3")));

        assertThat(planner.plan(promote, Sights.following("m1", 3)))
                .returns(true, Plan::exceeds)
                .returns("no fault; this performs promote on a healthy cluster", Plan::arithmetic)
                .satisfies(plan -> assertThat(plan.actions()).hasSize(1));
        assertThat(planner.plan(snapshot, Sights.following("m1", 3)).exceeds()).isFalse();
        assertThatThrownBy(() -> planner.plan(promote, lonely))
                .satisfies(error(EngineError.CLUSTER_UNHEALTHY).containing("reason", "m3 does not follow"));
    }

    @Test
    void plan_refusesStandbyWithPausedReplay() {
        LeadershipView paused =
                new LeadershipView(List.of(Sights.server("p1", "p1"), Sights.server("p2", "p1", "replay is paused")));

        assertThatThrownBy(() ->
                        new Planner(ScriptedSite.working(2)).plan(drill("postgres", stop("p1", List.of())), paused))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.CLUSTER_UNHEALTHY).with("reason", "p2 raises an alarm: replay is paused"));
    }

    @Test
    void kineInsteadOfEtcd_isRefusedWithReason() {
        LeadershipView kine = new LeadershipView(List.of(new StatusSample(
                "m1",
                0,
                1,
                new StatusSample.InvalidResponse("is kine, not etcd: it has no leader and no quorum to lose"))));

        assertThatThrownBy(() -> planner.plan(drill(new ProcessKill(), new Target.QuorumOfMembers()), kine))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.CLUSTER_UNHEALTHY).containing("reason", "m1 is kine"));
    }

    @Test
    void clusterWithAlarm_isRefused() {
        LeadershipView full = new LeadershipView(List.of(
                Sights.state("m1", "m1", 0, 10, 10),
                new StatusSample(
                        "m2",
                        0,
                        1,
                        new StatusSample.RaftSample(
                                "m2",
                                StatusSample.Role.FOLLOWER,
                                "m1",
                                4,
                                10,
                                10,
                                "3.4.23",
                                1,
                                List.of("NOSPACE at m2"))),
                Sights.state("m3", "m1", 0, 10, 10)));

        assertThatThrownBy(() -> planner.plan(drill(new ProcessKill(), new Target.Leader()), full))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.CLUSTER_UNHEALTHY).containing("reason", "NOSPACE at m2"));
    }

    @Test
    void unknownMember_isRefusedWithExistingNames() {
        Drill drill = drill(new ProcessKill(), new Target.Named("m9"));

        assertThatThrownBy(() -> planner.plan(drill, Sights.following("m1", 3)))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.UNKNOWN_MEMBER).with("name", "m9").with("members", "m1, m2, m3"));
    }

    private static Step stop(String member, List<Step> meanwhile) {
        return new Step.Inject(new ProcessStop(), new Target.Named(member), Duration.ofSeconds(15), meanwhile);
    }

    private static Drill drill(Fault fault, Target target) {
        return drill(new Step.Inject(fault, target, Duration.ofSeconds(15), List.of()));
    }

    static Drill drill(Step... steps) {
        return drill("etcd", steps);
    }

    private static Drill drill(String store, Step... steps) {
        return new Drill(
                "a-drill",
                "A drill",
                "Something.",
                List.of(),
                store,
                new LoadSettings(9, 200, 16, 50, 0, Duration.ofSeconds(1)),
                List.of(steps),
                List.of(),
                new Runbook("s", "f", "d", "v"));
    }

    @Test
    void networkFaultThatLeavesNoPeer_isRefused() {
        for (Fault fault : List.of(
                new NetworkIsolation(CutScope.PEERS, Direction.BOTH), new LinkCut(PeerScope.ONE, Direction.IN))) {
            assertThatThrownBy(() -> planner.plan(drill(fault, new Target.Every()), Sights.following("m2", 3)))
                    .satisfies(error(EngineError.NO_PEER_LEFT).with("fault", fault.id()));
        }
        Fault fromClients = new NetworkIsolation(CutScope.CLIENTS, Direction.BOTH);
        assertThat(planner.plan(drill(fromClients, new Target.Every()), Sights.following("m2", 3))
                        .faults())
                .hasSize(3);
    }

    @Test
    void recoveryTimer_waitsForTheOtherFaultsOnlyOnAProgram() {
        Step inner = new Step.Inject(new ProcessKill(), new Target.Spared(), Duration.ofSeconds(4), List.of());
        Step outer = new Step.Inject(
                new ProcessKill(), new Target.QuorumOfMembers(), Duration.ofSeconds(12), List.of(inner));

        assertThat(planner.plan(drill("raft-nodes", outer), Sights.following("m2", 3))
                        .faults())
                .extracting(fault -> fault.recoversWithin().toSeconds())
                .containsExactly(52L, 52L, 34L);
        assertThat(planner.plan(drill("etcd", outer), Sights.following("m2", 3)).faults())
                .extracting(fault -> fault.recoversWithin().toSeconds())
                .containsExactly(42L, 42L, 34L);
    }
}
