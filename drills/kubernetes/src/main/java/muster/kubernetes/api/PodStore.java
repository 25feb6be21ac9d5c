package muster.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.cluster.Client;
import muster.engine.cluster.Store;
import muster.engine.error.ClusterException;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.kubernetes.ApiRequests;
import muster.kubernetes.error.KubernetesError;

/**
 * The Kubernetes API together with pods on its nodes. It shows whether pods continue to serve requests while the
 * control plane is down. It behaves like {@link KubernetesStore}, except for local reads: these go to a web server
 * pod on the server's node, through a NodePort service. The pods store no registers. They respond with the name of
 * their node, and a local read returns no value.
 */
public final class PodStore implements Store {

    /** The name of this store in a drill. */
    public static final String NAME = StoreKind.K3S_PODS.id();

    /** The namespace of its pods. */
    public static final String NAMESPACE = RegisterMap.NAMESPACE;

    private static final Duration TRY = Duration.ofSeconds(1);
    private static final Duration LATE = Duration.ofSeconds(4);

    private final KubernetesStore api;
    private final Map<String, String> hosts;
    private final HttpClient web = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TRY)
            .build();
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();

    /**
     * Creates the store.
     *
     * @param api the store for the ConfigMaps; closed with this object
     * @param hosts the address of each node by its name, since its API server may be reached through a tunnel
     */
    public PodStore(KubernetesStore api, Map<String, String> hosts) {
        this.api = api;
        this.hosts = Map.copyOf(hosts);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<String> instrument() {
        List<String> lines = new ArrayList<>(api.instrument());
        lines.removeIf(line -> line.startsWith("a local read"));
        lines.add("a local read is an HTTP request to a pod on the server's node, through a port of that node; a new"
                + " connection for each; connect timeout %d ms".formatted(TRY.toMillis()));
        return List.copyOf(lines);
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalStateException if this object did not prepare the run
     */
    @Override
    public Client open(String run, Member member) {
        Integer port = ports.get(run);
        if (port == null) {
            throw new IllegalStateException("run %s was not prepared".formatted(run));
        }
        return new PodClient(api.open(run, member), web, member.name(), uri(api.server(member), port), LATE);
    }

    @Override
    public StatusSample inspect(Member member, long zeroNanos, Duration deadline) throws InterruptedException {
        return api.inspect(member, zeroNanos, deadline);
    }

    @Override
    public Outcome serve(Member member, Duration deadline) throws InterruptedException {
        return api.serve(member, deadline);
    }

    @Override
    public Outcome serveLocally(Member member, Duration deadline) throws InterruptedException {
        return api.serveLocally(member, deadline);
    }

    /**
     * Creates a web server pod on each node, and waits until all of them respond.
     *
     * @throws ClusterException if one does not respond; the created objects are then deleted
     */
    @Override
    public void prepare(String run, Duration deadline) throws InterruptedException {
        api.prepare(run, deadline);
        ApiFailover failover = api.any(deadline);
        try {
            for (Member server : api.servers()) {
                JsonNode node = failover.ask(
                                "returned a node", ApiRequests.Request.get("/api/v1/nodes/" + server.node()))
                        .body();
                failover.ask(
                        "made a pod",
                        ApiRequests.Request.create(
                                pods(run).path(),
                                Manifests.web(run, server.node(), node.path("status"))
                                        .toString()),
                        ApiOutcomes.CONFLICT);
            }
            failover.ask(
                    "made a service",
                    ApiRequests.Request.create(
                            services(run).path(), Manifests.nodePort(run).toString()),
                    ApiOutcomes.CONFLICT);
            JsonNode service = services(run).list(failover).path(0);
            int port =
                    service.path("spec").path("ports").path(0).path("nodePort").asInt();
            awaitAnswers(run, port, failover);
            ports.put(run, port);
        } catch (ClusterException e) {
            remove(run, deadline);
            throw e;
        }
    }

    @Override
    public List<RecoveredWrite> readBack(String run, Duration deadline) throws InterruptedException {
        return api.readBack(run, deadline);
    }

    @Override
    public Removal remove(String run, Duration deadline) throws InterruptedException {
        ports.remove(run);
        ApiFailover failover = api.any(deadline);
        Removal services = services(run).remove(failover);
        Removal pods = pods(run).remove(failover);
        Removal registers = api.remove(run, deadline);
        return new Removal(
                services.keys() + pods.keys() + registers.keys(), services.left() + pods.left() + registers.left());
    }

    @Override
    public void close() {
        api.close();
        web.shutdownNow();
    }

    private void awaitAnswers(String run, int port, ApiFailover failover) throws InterruptedException {
        List<String> silent = new ArrayList<>();
        do {
            silent.clear();
            for (Member server : api.servers()) {
                URI uri = uri(server, port);
                try (PodClient client = new PodClient(api.open(run, server), web, server.name(), uri, TRY)) {
                    CompletableFuture<Outcome> answer = client.ask();
                    if (!(answer.get(LATE.toNanos(), TimeUnit.NANOSECONDS) instanceof Outcome.Acked)) {
                        silent.add("%s at %s".formatted(server.name(), uri));
                    }
                } catch (ExecutionException | TimeoutException e) {
                    silent.add("%s at %s".formatted(server.name(), uri));
                }
            }
            if (silent.isEmpty()) {
                return;
            }
        } while (failover.awaitRetry());
        throw new ClusterException(
                KubernetesError.PODS_UNREACHABLE.with(String.join(", ", silent), RegisterMap.NAMESPACE));
    }

    private static RunObjects pods(String run) {
        return RunObjects.core("pods", run);
    }

    private static RunObjects services(String run) {
        return RunObjects.core("services", run);
    }

    private URI uri(Member server, int port) {
        String host = hosts.getOrDefault(server.node(), server.client().getHost());
        return URI.create("http://%s:%d/".formatted(host, port));
    }
}
