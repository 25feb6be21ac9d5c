package muster.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.drill.Action;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.fault.ChangedSettings;
import muster.engine.fault.Fault;
import muster.engine.fault.NetworkIsolation;
import muster.engine.fault.PacketDelay;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ProcessPause;
import muster.engine.fault.RequestedSwitchover;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.member.StatusSample;
import org.junit.jupiter.api.Test;

class ManualFailoverEstimatorTest {

    private static final List<Member> SERVERS = List.of(
            new Member("p1", "p1", URI.create("postgresql://p1")),
            new Member("p2", "p2", URI.create("postgresql://p2")));

    private static final LeadershipView VIEW = new LeadershipView(
            List.of(server("p1", StatusSample.Role.LEADER, "p1"), server("p2", StatusSample.Role.FOLLOWER, "p1")));

    private static final Step PROMOTE =
            new Step.Perform(new Action.Promote(), new Target.Follower(), Duration.ofSeconds(5));

    @Test
    void writeGap_isPredictedFromPromotionInDrill() {
        Planner.ImpactEstimate estimate = predict(
                inject(new ProcessKill(), new Target.Leader(), new Step.Steady(Duration.ofSeconds(3)), PROMOTE));

        assertThat(estimate.prediction())
                .isEqualTo(new Prediction.Promotion(Duration.ofSeconds(3), Duration.ofSeconds(7)));
        assertThat(estimate.exceeds()).isTrue();
        assertThat(estimate.arithmetic())
                .isEqualTo(
                        "2 servers, no automatic failover; this affects the primary p1: writes WILL stop until a standby is"
                                + " promoted, which this drill does 3.0 s later");
    }

    @Test
    void primaryWithoutPromotion_isDownUntilRecovery() {
        Planner.ImpactEstimate estimate = predict(inject(new ProcessPause(), new Target.Leader()));

        assertThat(estimate.prediction())
                .isEqualTo(new Prediction.UntilRecovery(Duration.ofSeconds(9), Duration.ofSeconds(13)));
        assertThat(estimate.exceeds()).isTrue();
    }

    @Test
    void slowStandby_delaysWritesWithoutGap() {
        Fault delay = new PacketDelay(CutScope.PEERS, Duration.ofMillis(50), Duration.ofMillis(5));

        assertThat(predict(inject(delay, new Target.Follower())).prediction())
                .isEqualTo(new Prediction.NoGap(Duration.ofMillis(305)));
    }

    @Test
    void asynchronousStandby_causesNoGap() {
        Planner.ImpactEstimate estimate = predict(inject(new ProcessKill(), new Target.Follower()));

        assertThat(estimate.prediction()).isEqualTo(new Prediction.NoGap());
        assertThat(estimate.exceeds()).isFalse();
    }

    @Test
    void secondPrimary_exceedsTolerance() {
        Planner.ImpactEstimate estimate =
                predict(inject(new NetworkIsolation(CutScope.PEERS, Direction.BOTH), new Target.Leader(), PROMOTE));

        assertThat(estimate.exceeds()).isTrue();
        assertThat(estimate.arithmetic()).contains("promotes a second primary beside p1: both WILL accept writes");
        assertThat(estimate.prediction()).isEqualTo(new Prediction.SecondPrimary(Duration.ofSeconds(4)));
    }

    @Test
    void requestedSwitchover_staysWithinTolerance() {
        Planner.ImpactEstimate estimate = predict(inject(new RequestedSwitchover(), new Target.Leader()));

        assertThat(estimate.exceeds()).isFalse();
        assertThat(estimate.prediction()).isEqualTo(new Prediction.Handover(Duration.ofSeconds(14)));
        assertThat(estimate.arithmetic())
                .isEqualTo("2 servers, their manager promotes a standby; this requests a switchover from p1");
    }

    @Test
    void lossOfSynchronousStandby_blocksWrites() {
        Step.Inject kill = inject(new ProcessKill(), new Target.Follower());
        Step.Inject settings = inject(new ChangedSettings("*", "", Duration.ZERO), new Target.Leader(), kill);
        Planner.ImpactEstimate estimate =
                new ManualFailoverEstimator(SERVERS, VIEW, "p1").predict(List.of(settings, kill), false);

        assertThat(estimate.prediction()).isInstanceOf(Prediction.UntilRecovery.class);
        assertThat(estimate.arithmetic()).contains("writes WILL wait until it is back");
    }

    private static Planner.ImpactEstimate predict(Step.Inject inject) {
        return new ManualFailoverEstimator(SERVERS, VIEW, "p1").predict(List.of(inject), false);
    }

    private static Step.Inject inject(Fault fault, Target target, Step... steps) {
        return new Step.Inject(fault, target, Duration.ofSeconds(9), List.of(steps));
    }

    private static StatusSample server(String name, StatusSample.Role role, String leader) {
        return new StatusSample(
                name,
                1,
                2,
                new StatusSample.ReplicationSample("7", role, leader, 1, 100, 100, "15.18", 1, 0, List.of()));
    }
}
