package muster.engine.workload;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.check.WorkloadCheck;
import muster.engine.history.Evidence;

/**
 * A workload with its own client program, as one immutable value: its fields, its code, its checks, and a binding for each store.
 *
 * <p>The runner calls {@link #setUp} and then {@link #run} once for each variant. All variants run at the same time, each on its own keys or
 * tables, so that the same fault hits all of them. The clients start before the first steady step of the timeline, and stop after the last.
 */
public interface ClientProgram {

    /** The workload's kind in a drill file. */
    String kind();

    /** The variants in the order of the report. */
    default List<Variant> variants() {
        return List.of(Variant.ONLY);
    }

    /** The binding for each store that can run this workload, by the store's name. */
    Map<String, Binding> bindings();

    /** The checks of every run. A drill can expect further ones. */
    List<WorkloadCheck> checks();

    /** False if it makes no calls, so that its checks rest on the messages of the nodes alone. */
    default boolean hasClients() {
        return true;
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
