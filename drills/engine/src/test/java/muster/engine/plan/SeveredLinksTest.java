package muster.engine.plan;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.EngineError;
import muster.engine.fault.Fault;
import muster.engine.fault.LinkCut;
import muster.engine.fault.NetworkIsolation;
import muster.engine.fault.PacketDelay;
import muster.engine.fault.PeerScope;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ScriptedSite;
import org.junit.jupiter.api.Test;

class SeveredLinksTest {

    private static final Fault ALONE = new NetworkIsolation(CutScope.BOTH, Direction.BOTH);
    private static final Fault NO_PEERS = new NetworkIsolation(CutScope.PEERS, Direction.BOTH);
    private static final Fault NO_CLIENTS = new NetworkIsolation(CutScope.CLIENTS, Direction.BOTH);
    private static final Fault ONE_LINK = new LinkCut(PeerScope.ONE, Direction.BOTH);
    private static final Fault SLOW = new PacketDelay(CutScope.PEERS, Duration.ofMillis(50), Duration.ZERO);
    private static final Target LEADER = new Target.Leader();
    private static final Target FOLLOWER = new Target.Follower();
    private static final Step WAIT = new Step.Steady(Duration.ofSeconds(3));

    @Test
    void networkFaultOnLinksThatAreCut_isRefused() {
        assertRefused("delay", "m1", inject(ALONE, FOLLOWER, WAIT, inject(SLOW, FOLLOWER)));
        assertRefused("isolate", "m2", inject(ALONE, LEADER, inject(NO_CLIENTS, LEADER)));
        assertRefused("delay", "m2", inject(NO_PEERS, LEADER, WAIT, inject(SLOW, new Target.Every())));
        assertRefused("cut", "m2", inject(NO_PEERS, LEADER, WAIT, inject(ONE_LINK, new Target.Named("m2"))));
        assertRefused("delay", "m3", inject(NO_PEERS, new Target.QuorumOfMembers(), inject(SLOW, new Target.Spared())));
    }

    @Test
    void faultThatHasALinkOfItsOwn_isPlanned() {
        assertPlanned(inject(ALONE, FOLLOWER, inject(SLOW, LEADER)));
        assertPlanned(inject(NO_PEERS, LEADER, inject(NO_CLIENTS, LEADER)));
        assertPlanned(inject(SLOW, LEADER, inject(ALONE, LEADER)));
        assertPlanned(inject(ALONE, LEADER, inject(new ProcessKill(), LEADER)));
        assertPlanned(inject(ALONE, LEADER), inject(SLOW, LEADER));
    }

    @Test
    void roleThatMayHaveMoved_isPlanned() {
        assertPlanned(inject(ALONE, LEADER, WAIT, inject(SLOW, LEADER)));
        assertPlanned(inject(new ProcessKill(), LEADER), inject(ALONE, LEADER, inject(SLOW, new Target.Named("m2"))));
    }

    private static Step inject(Fault fault, Target target, Step... inner) {
        return new Step.Inject(fault, target, Duration.ofSeconds(10), List.of(inner));
    }

    private static void assertRefused(String fault, String member, Step step) {
        assertThatThrownBy(() -> plan(step))
                .satisfies(error(EngineError.LINKS_CUT_ALREADY)
                        .with("fault", fault)
                        .with("member", member));
    }

    private static void assertPlanned(Step... steps) {
        assertThatNoException().isThrownBy(() -> plan(steps));
    }

    private static void plan(Step... steps) {
        new Planner(ScriptedSite.working(3)).plan(PlannerTest.drill(steps), Sights.following("m2", 3));
    }
}
