package muster.kubernetes.site;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.time.Duration;
import java.util.Optional;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.pods.ServerPod;

/** Runs read-only queries in the container of a PostgreSQL server, through its node. Installs nothing on the node. */
public final class PodExec {

    private static final Duration LIMIT = Duration.ofSeconds(15);

    private final NodeAccess access;

    /**
     * Creates the queries.
     *
     * @param access the access to the nodes; not closed by this object
     */
    public PodExec(NodeAccess access) {
        this.access = access;
    }

    /**
     * Returns the size of the server's data and the free space of its volume, as
     * {@link muster.kubernetes.pods.PodReadiness#requireRoom} parses them.
     *
     * @throws UserException if the container cannot be entered, or if an unrecovered drill has locked it
     * @throws muster.engine.error.ClusterException if the node cannot be reached
     * @throws InterruptedException if this thread is interrupted
     */
    public String survey(ServerPod pod) throws InterruptedException {
        return ask(pod, "survey", "muster heal");
    }

    /**
     * Returns the password of the role {@code muster} from the container's environment. Never print or log it.
     *
     * @throws UserException if the container cannot be entered
     * @throws muster.engine.error.ClusterException if the node cannot be reached
     * @throws InterruptedException if this thread is interrupted
     */
    public String password(ServerPod pod) throws InterruptedException {
        return ask(pod, "password", "kubectl get secrets -n NAMESPACE").strip();
    }

    /**
     * Finds the running pod with this name on a node. Needs no API server.
     *
     * @return its UID; empty if it does not run there
     * @throws muster.engine.error.ClusterException if the node cannot be reached
     * @throws InterruptedException if this thread is interrupted
     */
    public Optional<String> find(String node, PodSet set, String name) throws InterruptedException {
        Shell.Result result = access.shell(node)
                .run(ShellCommand.resource(NodeScripts.class, PodFaults.SCRIPT, "find", set.namespace(), name), LIMIT);
        return result.ok() ? Optional.of(result.out().strip()) : Optional.empty();
    }

    /**
     * Returns the command for a pod's node that runs another one in the container, with the standard streams and the terminal of its caller.
     *
     * @param uid the UID of the pod
     */
    public static ShellCommand enter(String uid, String name, ShellCommand command) {
        return ShellCommand.resource(
                NodeScripts.class, PodFaults.SCRIPT, "enter", uid, name, "sh", "-c", command.text());
    }

    private String ask(ServerPod pod, String verb, @CompileTimeConstant String next) throws InterruptedException {
        ShellCommand command =
                ShellCommand.resource(NodeScripts.class, PodFaults.SCRIPT, "do", pod.uid(), pod.name(), verb);
        Shell.Result result = access.shell(pod.node()).run(command, LIMIT);
        if (!result.ok()) {
            throw new UserException(
                    KubernetesError.POD_UNREACHABLE.with(pod.name(), pod.node(), result.describe()), next);
        }
        return result.out();
    }
}
