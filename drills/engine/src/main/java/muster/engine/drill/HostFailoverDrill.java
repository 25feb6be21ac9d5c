package muster.engine.drill;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.fault.FaultSupport;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ProcessStop;
import muster.engine.member.StoreKind;

/** Determines whether a drill can run on a primary and its standbys that systemd manages on plain hosts. */
public final class HostFailoverDrill {

    private HostFailoverDrill() {}

    /** Returns why a drill cannot run there, in words that follow its name; empty if it can. */
    public static Optional<String> obstacle(Drill drill) {
        return obstacles(drill.kind(), drill.timeline(), false).findFirst();
    }

    /** Returns whether a drill promotes a standby. */
    public static boolean promotes(Drill drill) {
        return promotes(drill.timeline());
    }

    private static boolean promotes(List<Step> steps) {
        return steps.stream().anyMatch(step -> switch (step) {
            case Step.Perform action -> action.action() instanceof Action.Promote;
            case Step.Inject inject -> promotes(inject.steps());
            case Step.Steady _, Step.Provoke _, Step.AwaitRedundancy _ -> false;
        });
    }

    /** @param down true if the primary is killed or stopped around these steps */
    private static Stream<String> obstacles(StoreKind store, List<Step> steps, boolean down) {
        return steps.stream().flatMap(step -> switch (step) {
            case Step.Perform action -> obstacle(store, action.action(), down).stream();
            case Step.Inject inject ->
                Stream.concat(
                        FaultSupport.onPlainHosts(store).whyNot(inject.fault()).stream()
                                .map(why -> "has the fault %s; %s"
                                        .formatted(inject.fault().id(), why)),
                        obstacles(store, inject.steps(), down || stopsPrimary(inject)));
            case Step.Steady _, Step.Provoke _, Step.AwaitRedundancy _ -> Stream.empty();
        });
    }

    private static boolean stopsPrimary(Step.Inject inject) {
        return inject.target() instanceof Target.Leader
                && (inject.fault() instanceof ProcessKill || inject.fault() instanceof ProcessStop);
    }

    private static Optional<String> obstacle(StoreKind store, Action action, boolean down) {
        if (!(action instanceof Action.Promote)) {
            return Optional.of("has the action %s; on plain hosts, %s allows only promote"
                    .formatted(action.id(), store.product()));
        }
        return down
                ? Optional.empty()
                : Optional.of(
                        "promotes a standby while the primary runs; on plain hosts, that needs a killed or stopped primary");
    }
}
