package muster.kubernetes.agent;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.MachineIdentity;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.script.MachineFacts;
import muster.kubernetes.script.RemoteScript;
import org.jspecify.annotations.Nullable;

/**
 * Access to nodes through the node agent. Every connection goes through an API server (the first one that responds)
 * and through the node's kubelet. It fails if either is down. Thread-safe.
 */
public final class AgentAccess implements NodeAccess {

    private static final int NOT_FOUND = 404;
    private static final Duration QUERY_LIMIT = Duration.ofSeconds(5);

    private final Kubeconfig kubeconfig;
    private final Supplier<List<URI>> servers;
    private final Map<URI, KubernetesClient> clients = new ConcurrentHashMap<>();
    private final Map<String, String> pods = new ConcurrentHashMap<>();
    private final List<LocalPortForward> forwards = new CopyOnWriteArrayList<>();
    private volatile @Nullable URI answered;

    /**
     * Creates the access.
     *
     * @param kubeconfig the credentials
     * @param servers supplies the URLs of the known API servers, that of the kubeconfig first
     */
    public AgentAccess(Kubeconfig kubeconfig, Supplier<List<URI>> servers) {
        this.kubeconfig = kubeconfig;
        this.servers = servers;
    }

    /** A request to one API server. */
    private interface ApiCall<T> {
        T through(KubernetesClient client) throws InterruptedException;
    }

    @Override
    public Shell shell(String node) {
        return (command, deadline) -> run(node, command, deadline);
    }

    @Override
    public int forward(String node, int port) throws InterruptedException {
        LocalPortForward forward = reach(
                node,
                client -> client.pods()
                        .inNamespace(AgentPods.NAMESPACE)
                        .withName(pod(client, node))
                        .portForward(port, InetAddress.getLoopbackAddress(), 0));
        forwards.add(forward);
        return forward.getLocalPort();
    }

    /**
     * A port-forward ends in the network namespace of the agent, and cannot reach other hosts. A port-forward
     * directly to the PostgreSQL pod is not suitable for a workload: it does not close the sessions that a client
     * has abandoned, until the server accepts no more connections (tested with the PostgreSQL drills).
     */
    @Override
    public int forward(String node, String host, int port) {
        throw new UserException(KubernetesError.AGENT_WITHOUT_POD_TUNNEL.with(node), NodeAccess.USE_SSH);
    }

    /** The API server connects to the node itself, so that its name cannot lead to another machine. */
    @Override
    public MachineIdentity machine(String node) throws InterruptedException {
        return MachineFacts.parse(run(node, ShellCommand.script(MachineFacts.QUERY), QUERY_LIMIT)
                        .out())
                .map(MachineFacts::identity)
                .orElse(MachineIdentity.UNKNOWN);
    }

    @Override
    public boolean throughApi() {
        return true;
    }

    @Override
    public String id() {
        return "agent";
    }

    /** Closes the tunnels and the connections. */
    @Override
    public void close() {
        forwards.forEach(AgentExec::closeQuietly);
        forwards.clear();
        clients.values().forEach(KubernetesClient::close);
        clients.clear();
    }

    private Shell.Result run(String node, ShellCommand command, Duration deadline) throws InterruptedException {
        RemoteScript remote = new RemoteScript(command, deadline);
        try (AgentExec exec = reach(node, client -> enter(client, node))) {
            exec.send(remote.input());
            if (!exec.ended(deadline)) {
                throw new ClusterException(
                        KubernetesError.AGENT_SCRIPT_TIMED_OUT.with(node, deadline.toMillis(), colon(exec.describe())));
            }
            return remote.result(exec.out(), exec.err())
                    .orElseThrow(() -> new ClusterException(
                            KubernetesError.AGENT_DISCONNECTED.with(node, colon(exec.describe()))));
        }
    }

    private static String colon(String text) {
        return text.isEmpty() ? "" : ": " + text;
    }

    private AgentExec enter(KubernetesClient client, String node) throws InterruptedException {
        try {
            return AgentExec.into(node, client, pod(client, node));
        } catch (KubernetesClientException e) {
            if (AgentRefusal.code(e) != NOT_FOUND) {
                throw e;
            }
            // The agent's pod was replaced since it was looked up.
            pods.remove(node);
            return AgentExec.into(node, client, pod(client, node));
        }
    }

    private String pod(KubernetesClient client, String node) {
        return pods.computeIfAbsent(node, missing -> AgentPods.on(client, missing));
    }

    /**
     * Tries each API server until one responds. An error that the operator must fix is thrown immediately, because
     * it would be the same on every server.
     */
    private <T> T reach(String node, ApiCall<T> apiCall) throws InterruptedException {
        if (!node.matches("[a-z0-9][a-z0-9.-]*")) {
            throw UserException.usage(KubernetesError.INVALID_NODE_NAME.with(node), "kubectl get nodes");
        }
        ClusterException first = null;
        for (URI server : order()) {
            try {
                T reached = apiCall.through(clients.computeIfAbsent(server, kubeconfig::client));
                answered = server;
                return reached;
            } catch (KubernetesClientException e) {
                ClusterException failed = AgentRefusal.of(node, server, e);
                first = first == null ? failed : first;
            }
        }
        throw first == null ? new ClusterException(KubernetesError.NO_API_SERVER.with()) : first;
    }

    private List<URI> order() {
        List<URI> order = new ArrayList<>(servers.get());
        URI last = answered;
        if (last != null && order.remove(last)) {
            order.addFirst(last);
        }
        return order;
    }
}
