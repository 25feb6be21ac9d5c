package muster.engine.cluster;

import java.util.Optional;
import muster.engine.application.ApplicationEvent;

/**
 * A request to the manager of the servers (such as Patroni or CloudNativePG) through its own API, sent from this machine. It serves faults
 * that no script on a node can inject, because the node has no credentials for that API. It is sent after the node's guard has admitted the
 * fault's own script. Nothing on a node reverts it.
 */
public interface ManagerRequest {

    /**
     * Sends the request, unless the state of the cluster has changed since planning.
     *
     * @return a description of what was requested
     * @throws muster.engine.error.ClusterException if the manager refuses or does not answer, with the reason
     * @throws InterruptedException if this thread is interrupted
     */
    String send() throws InterruptedException;

    /** Asks the manager whether it carried out the request and the result still holds; exit status 0 if so. */
    Shell.Result done();

    /** Called often while the fault is held, to repeat what the manager has put off. */
    default void sustain() throws InterruptedException {}

    /** Returns what became of the request, just before the recovery; empty if {@link #done} says all. */
    default Optional<ApplicationEvent> outcome() throws InterruptedException {
        return Optional.empty();
    }
}
