package muster.engine.fault;

import java.time.Duration;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ManagerRequest;
import muster.engine.member.Member;
import org.jspecify.annotations.Nullable;

/**
 * A fault resolved for one node.
 *
 * @param fault the fault's name
 * @param member the target member
 * @param scripts the commands that inject, verify and revert the fault
 * @param order the additional request to the manager of the servers; null if the scripts are enough
 * @param recoversWithin the time from setting the recovery timer until the node reverts the fault itself
 * @param unreachableFor how long the node may be unreachable because of the fault; zero if it stays reachable
 * @param byHand true if a person injects and reverts the fault
 */
public record NodeFault(
        String fault,
        Member member,
        FaultScripts scripts,
        @Nullable ManagerRequest order,
        Duration recoversWithin,
        Duration unreachableFor,
        boolean byHand) {

    /** The time that a slow drill gets beyond its planned duration before the node reverts the fault. */
    private static final Duration MARGIN = Duration.ofSeconds(30);

    /** Returns the same fault with texts that do not show what it is. */
    NodeFault concealed() {
        return new NodeFault(
                "unannounced-fault", member, scripts.concealed(), order, recoversWithin, unreachableFor, byHand);
    }

    /**
     * Returns the delay of the node's recovery timer: the planned duration of the fault plus a margin for a slow drill.
     *
     * @param needed how long the drill plans to keep the fault open
     */
    public static Duration latest(Duration needed) {
        return needed.plus(MARGIN);
    }
}
