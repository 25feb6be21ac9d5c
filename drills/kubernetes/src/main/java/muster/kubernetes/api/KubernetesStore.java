package muster.kubernetes.api;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.cluster.Client;
import muster.engine.cluster.Store;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.kubernetes.ApiRequests;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes API as a store. Registers are ConfigMaps in the namespace {@code muster}, and each API server is
 * accessed separately.
 *
 * <p>A write is one JSON patch without a precondition. A compare-and-set reads the ConfigMap and then writes with
 * the resource version that it read; it fails with a conflict if another write came between (optimistic locking). A
 * read goes through etcd's quorum. A local read is a list with {@code resourceVersion=0}, which the server answers
 * from its watch cache and which may be stale (Kubernetes API concepts, "Resource versions").
 *
 * <p>Every write adds about 60 bytes to its ConfigMap, and etcd stores the whole ConfigMap again. With some hundred
 * writes to each register, a drill stays far below the ConfigMap limit of 1 MiB.
 */
public final class KubernetesStore implements Store {

    /** The name of this store in a drill. */
    public static final String NAME = StoreKind.KUBERNETES.id();

    /**
     * Longer than etcd's own request timeout of 5 s + 2 x election timeout, which is 15 s with the timers of K3s.
     * The server therefore times out first.
     */
    private static final Duration CALL_DEADLINE = Duration.ofSeconds(16);

    private final List<Member> servers;
    private final @Nullable Store etcd;
    private final ApiConnections connections;
    private final ServerViews views;

    /**
     * Creates the store. It connects at the first request.
     *
     * @param kubeconfig the credentials
     * @param servers the API servers, one for each node: {@code https://ADDRESS:6443}
     * @param etcd the client of the etcd members; closed with this object
     * @param members the etcd members of the same nodes
     */
    public KubernetesStore(Kubeconfig kubeconfig, List<Member> servers, Store etcd, List<Member> members) {
        this(kubeconfig, servers, etcd, members, "etcd");
    }

    /**
     * Creates the store of a cluster that has one server and no embedded etcd. While it is ready, that server counts
     * as the leader.
     *
     * @param datastore the name of its datastore, for reports
     */
    public static KubernetesStore withoutEtcd(Kubeconfig kubeconfig, Member server, String datastore) {
        return new KubernetesStore(kubeconfig, List.of(server), null, List.of(), datastore);
    }

    private KubernetesStore(
            Kubeconfig kubeconfig, List<Member> servers, @Nullable Store etcd, List<Member> members, String datastore) {
        this.servers = List.copyOf(servers);
        this.etcd = etcd;
        connections = new ApiConnections(kubeconfig);
        views = new ServerViews(connections, servers, etcd, members, datastore);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<String> instrument() {
        return List.of(
                "requests: HTTP/1.1 and TLS directly to each API server, on persistent connections; no retry",
                "connect timeout %d ms, response timeout %d s"
                        .formatted(ApiRequests.CONNECT.toMillis(), CALL_DEADLINE.toSeconds()),
                "a write is one JSON patch of one ConfigMap; a compare-and-set is a read and a patch with the resourceVersion read",
                "a local read is a list with resourceVersion=0, from the server's watch cache",
                etcd == null
                        ? "status: /readyz of the only API server; there is no etcd, so its role and term are nominal"
                        : "status: /readyz of each API server, and the status of the etcd member on the same node");
    }

    @Override
    public Client open(String run, Member member) {
        return new RegisterClient(member, connections.of(server(member)), new RegisterMap(run), CALL_DEADLINE);
    }

    @Override
    public StatusSample inspect(Member member, long zeroNanos, Duration deadline) throws InterruptedException {
        return views.inspect(server(member), zeroNanos, deadline);
    }

    @Override
    public Outcome serve(Member member, Duration deadline) throws InterruptedException {
        return probe(member, false, deadline);
    }

    @Override
    public Outcome serveLocally(Member member, Duration deadline) throws InterruptedException {
        return probe(member, true, deadline);
    }

    /**
     * {@inheritDoc}
     *
     * @throws UserException if ConfigMaps of that run already exist, or if the credentials do not permit creating
     *     any
     */
    @Override
    public void prepare(String run, Duration deadline) throws InterruptedException {
        ApiFailover failover = any(deadline);
        RunNamespace.make(failover);
        RegisterMap map = new RegisterMap(run);
        int there = failover.ask("listed ConfigMaps", map.list())
                .body()
                .path("items")
                .size();
        if (there > 0) {
            throw new UserException(
                    KubernetesError.RUN_CONFIG_MAPS_EXIST.with(RegisterMap.NAMESPACE, there, run),
                    Suggestion.of(
                            "kubectl delete configmap -n %s -l %s=%s",
                            RegisterMap.NAMESPACE, RegisterMap.LABEL, map.label()));
        }
    }

    @Override
    public List<RecoveredWrite> readBack(String run, Duration deadline) throws InterruptedException {
        ApiFailover.ServerResponse list = any(deadline).ask("served the read-back", new RegisterMap(run).list());
        return RegisterMap.writes(list.body(), list.server().name());
    }

    @Override
    public Removal remove(String run, Duration deadline) throws InterruptedException {
        ApiFailover failover = any(deadline);
        RegisterMap map = new RegisterMap(run);
        long there = failover.ask("listed ConfigMaps", map.list())
                .body()
                .path("items")
                .size();
        failover.ask("deleted the run's ConfigMaps", map.deleteAll());
        long left = failover.ask("listed ConfigMaps", map.list())
                .body()
                .path("items")
                .size();
        return new Removal(there, left);
    }

    @Override
    public void close() {
        connections.close();
        if (etcd != null) {
            etcd.close();
        }
    }

    /** Returns a sender of requests that any API server may answer. */
    ApiFailover any(Duration deadline) {
        return new ApiFailover(connections, servers, deadline);
    }

    List<Member> servers() {
        return servers;
    }

    /** Returns the connection to a member's own API server. */
    ApiRequests requests(Member member) {
        return connections.of(server(member));
    }

    /** Returns a member's API server. It has the same name as the member, but may have another address. */
    Member server(Member member) {
        return servers.stream()
                .filter(server -> server.name().equals(member.name()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown API server: " + member.name()));
    }

    private Outcome probe(Member member, boolean local, Duration deadline) throws InterruptedException {
        CompletableFuture<ApiRequests.Reply> answer =
                connections.of(server(member)).send(RegisterMap.probe(local), deadline);
        try {
            ApiRequests.Reply reply = answer.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
            return ApiResponse.absent(reply.status(), reply.text())
                    ? new Outcome.Acked(null, new LogPosition(member.name(), 0, 0))
                    : ApiOutcomes.of(reply);
        } catch (TimeoutException e) {
            answer.cancel(true);
            return new Outcome.Unknown("no answer within %d ms".formatted(deadline.toMillis()));
        } catch (ExecutionException e) {
            return ApiOutcomes.of(e);
        }
    }
}
