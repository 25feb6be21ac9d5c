package muster.engine.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import muster.engine.command.ShellCommand;
import muster.engine.member.Member;
import muster.engine.member.Timers;
import org.jspecify.annotations.Nullable;

/** The machines that members run on, and how to reach them and inject faults there. Thread-safe. */
public interface Site extends AutoCloseable {

    /** The site's name: {@code lab}, or the name that the operator chose. */
    String name();

    /**
     * Identifies this instance of the site, as opposed to an earlier one of the same name. Faults injected into an earlier instance no
     * longer exist. Every call and every process gets the same value.
     */
    String instanceId();

    /**
     * The operator's name for the group of servers that the members form, on a site with several groups of one store; empty if the site has
     * only one group.
     */
    default Optional<String> group() {
        return Optional.empty();
    }

    /**
     * The voting members (or servers) of the store that this object was opened for, in a stable order. Contacts no member, so it works
     * while all of them are down.
     */
    List<Member> members();

    /** Every node of the site, for all its stores, in a stable order. A drill locks all of them before it injects a fault. */
    List<String> nodes();

    /** The election timers of the members; null if they elect no leader, as in PostgreSQL. */
    @Nullable
    Timers timers();

    /**
     * Returns a shell on one node.
     *
     * @param node as {@link Member#node()}
     * @throws IllegalArgumentException if the site has no such node
     */
    Shell shell(String node);

    /**
     * Identifies the machine of a node; stays the same over a reboot. Empty if {@link #instanceId} is enough.
     *
     * @param node as {@link Member#node()}
     * @throws muster.engine.error.ClusterException if the node cannot be reached
     * @throws InterruptedException if this thread is interrupted
     */
    default Optional<String> machineId(String node) throws InterruptedException {
        return Optional.empty();
    }

    /**
     * Installs on a node the scripts that its guard and the faults need. Idempotent. A drill calls this before it takes any lock; read-only
     * commands never call it.
     *
     * @throws muster.engine.error.ClusterException if the node cannot be reached, or the installation fails
     * @throws InterruptedException if this thread is interrupted
     */
    default void prepare(String node) throws InterruptedException {}

    /**
     * Returns the scripts that implement a fault on this site.
     *
     * @throws muster.engine.error.UserException if this site does not support the fault, with the reason
     */
    FaultScripts scripts(ResolvedFault fault);

    /**
     * Returns the request that a fault sends to the API of the servers' manager, in addition to its scripts; empty if the scripts are
     * enough.
     *
     * @throws muster.engine.error.UserException if this site does not support the fault, with the reason
     */
    default Optional<ManagerRequest> order(ResolvedFault fault) {
        return Optional.empty();
    }

    /** Describes what else fails together with the member, as the end of a sentence; empty if nothing else is known to fail. */
    default Optional<String> blastRadius(ResolvedFault fault) {
        return Optional.empty();
    }

    /**
     * Returns the script that implements an action on this site.
     *
     * @return a command for the member's node. It is idempotent, exits with 0 on success and prints what it did
     * @throws muster.engine.error.UserException if this site does not support the action, with the reason
     */
    ShellCommand script(ResolvedAction action);

    /**
     * Returns the procedure that implements an action on more than one node; empty if {@link #script(ResolvedAction)} is enough.
     *
     * @throws muster.engine.error.UserException if this site does not support the action, with the reason
     */
    default Optional<Procedure> procedure(ResolvedAction action) {
        return Optional.empty();
    }

    /** Returns the commands that inspect the retained copies of a member's data; empty if this site never retains any. */
    default Optional<RetainedData> retainedData(Member member) {
        return Optional.empty();
    }

    /** Returns the members' machines if a store must start its own processes on them; empty if the site runs the servers. */
    default Optional<ProgramHosts> programHosts() {
        return Optional.empty();
    }

    /**
     * Returns the command that prints the newest lines of a member's server log.
     *
     * @param past the period whose lines are needed; older lines may be printed as well
     * @return a read-only command for the member's node; empty if the site knows no log
     */
    default Optional<ShellCommand> serverLog(Member member, Duration past) {
        return Optional.empty();
    }

    /**
     * Returns how to run the guard of a node.
     *
     * @param node as {@link Member#node()}
     * @throws IllegalArgumentException if the site has no such node
     */
    GuardConfig guardConfig(String node);

    /** The person who does the manual steps on this site. */
    default ManualStep manualStep() {
        return ManualStep.unattended();
    }

    /**
     * The longest time that a fault may be left to its node's own recovery timer. Limited only where the connection to the nodes runs
     * through the system that a drill may break; empty elsewhere.
     */
    default Optional<Duration> maxUnattended() {
        return Optional.empty();
    }

    /** Why latencies measured on this site differ from those of real disks; empty if no reason is known. */
    default Optional<String> latencyCaveat() {
        return Optional.empty();
    }

    /** Releases local resources; the cluster keeps running. */
    @Override
    void close();
}
