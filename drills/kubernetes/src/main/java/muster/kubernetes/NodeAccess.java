package muster.kubernetes;

import muster.engine.cluster.Shell;
import muster.engine.command.Suggestion;

/** Root access to the nodes of a cluster. Thread-safe. */
public interface NodeAccess extends AutoCloseable {

    /** The remedy for what the node agent cannot do. A site's access can only be changed by adding it again. */
    Suggestion USE_SSH = Suggestion.of(
            "access the nodes by ssh: muster site remove NAME && muster site add NAME --kubeconfig FILE --context NAME --ssh CONFIG");

    /**
     * Returns a shell on a node. It connects when the first script runs. That script fails with an
     * {@link muster.engine.error.UserException} if the operator must first grant access.
     *
     * @param node the Kubernetes name of the node
     */
    Shell shell(String node);

    /**
     * Forwards a local loopback port to a port on the node's loopback interface, until this object is closed.
     *
     * @return the local port
     * @throws muster.engine.error.ClusterException if the node cannot be reached
     * @throws muster.engine.error.UserException if the operator must first grant access
     * @throws InterruptedException if this thread is interrupted
     */
    default int forward(String node, int port) throws InterruptedException {
        return forward(node, "127.0.0.1", port);
    }

    /**
     * Forwards a local loopback port to an address that the node can reach, such as that of a pod on it.
     *
     * @param host the address, as seen from the node
     * @return the local port
     * @throws muster.engine.error.ClusterException if the node cannot be reached
     * @throws muster.engine.error.UserException if this access cannot forward to other hosts, or if the operator
     *     must first grant access
     * @throws InterruptedException if this thread is interrupted
     */
    int forward(String node, String host, int port) throws InterruptedException;

    /**
     * Reads a node's identity from the node itself.
     *
     * @throws muster.engine.error.ClusterException if the node cannot be reached
     * @throws muster.engine.error.UserException if the operator must first grant access, or if the name resolves
     *     to another machine
     * @throws InterruptedException if this thread is interrupted
     */
    MachineIdentity machine(String node) throws InterruptedException;

    /** Returns whether this access depends on the Kubernetes API, and therefore fails when the API is down. */
    boolean throughApi();

    /** Returns the kind of access: {@code ssh} or {@code agent}. */
    String id();

    @Override
    void close();
}
