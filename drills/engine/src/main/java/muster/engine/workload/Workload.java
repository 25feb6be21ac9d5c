package muster.engine.workload;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.WorkloadCheck;
import muster.engine.evidence.Evidence;

/**
 * What the clients of a run do, as one immutable value: its fields, its client program, its checks, and a binding for each store.
 *
 * <p>The runner calls {@link #setUp} and then {@link #run} once for each variant. All variants run at the same time, each on its own keys or
 * tables, so that the same fault hits all of them.
 */
public interface Workload {

    /** The workload's kind in a drill file. */
    String kind();

    /** The variants in the order of the report. */
    default List<Variant> variants() {
        return List.of(Variant.ONLY);
    }

    /** The binding of its functions for each store that can run them, by the store's name; empty if it only reads and writes. */
    Map<String, Binding> bindings();

    /** The checks of every run. A drill can expect further ones. */
    List<WorkloadCheck> checks();

    /** The functions that change the store. */
    default Set<String> writes() {
        return Set.of();
    }

    /** What its calls give a check to judge, once {@link #asReadOrWrite} has translated them. */
    default Set<CallCapability> capabilities() {
        return writes().isEmpty() ? Set.of() : Set.of(CallCapability.WRITES);
    }

    /** Returns a call as the checks of reads and writes see it; unchanged if it is neither. */
    default Operation asReadOrWrite(Operation call) {
        if (!writes().contains(call.name())) {
            return call;
        }
        String value = "v" + call.id();
        return call.as(
                Operation.Kind.WRITE,
                call.key(),
                value,
                null,
                call.outcome() instanceof Outcome.Acked acked
                        ? new Outcome.Acked(value, acked.stamp())
                        : call.outcome());
    }

    /**
     * True if its clients warm up before the first step, and run until the last has ended. The steps begin when {@link #run} first calls
     * {@link ProgramContext#awaitWarmUp}. Other clients run from the first steady step to the last, because earlier steps may prepare the
     * servers for them.
     */
    default boolean spansAllSteps() {
        return false;
    }

    /** False if it makes no calls, so that its checks rest on the messages of the nodes alone. */
    default boolean hasClients() {
        return true;
    }

    /** How many nodes a new lab gives its program, unless the user says; empty for the usual number. */
    default Optional<Integer> usualNodes() {
        return Optional.empty();
    }

    /** True if its checks need a program that shows its leader. Without one, the run injects no further fault. */
    default boolean needsLeader() {
        return false;
    }

    /** True if its checks need {@link muster.engine.cluster.ProgramStore#deliverLateVoteRequests}. */
    default boolean needsLateVoteRequests() {
        return false;
    }

    /** Describes what the program does during a {@code provoke} step; empty if it has no fault of its own. */
    default Optional<String> provocation() {
        return Optional.empty();
    }

    /**
     * Creates the data of one variant.
     *
     * @throws muster.engine.error.ClusterException if the store refuses; the run then fails before any fault
     */
    default void setUp(ProgramContext context) throws InterruptedException {}

    /** Runs the clients of one variant while {@link ProgramContext#running}, and then makes the final reads that the checks need. */
    void run(ProgramContext context) throws InterruptedException;

    /** Returns the report's headline; empty if the verdicts of the checks say all. */
    default Optional<String> headline(Evidence evidence) {
        return Optional.empty();
    }
}
