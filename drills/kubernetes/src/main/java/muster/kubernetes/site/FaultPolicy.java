package muster.kubernetes.site;

/** The faults that the owner of a cluster permits on it. */
@FunctionalInterface
public interface FaultPolicy {

    /**
     * Requires that a fault is permitted.
     *
     * @param node the node on which it would be injected
     * @param fault the fault's id, as in a drill
     * @throws muster.engine.error.UserException if it is not permitted
     */
    void require(String node, String fault);

    /** Returns a policy that permits everything. Only for planning and inspection, where no fault is injected. */
    static FaultPolicy inspecting() {
        return (node, fault) -> {};
    }
}
