package muster.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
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
import muster.kubernetes.ApiRequests;
import muster.kubernetes.error.KubernetesError;

/**
 * Measures work that only the holder of a lease does, from the outside. A write creates an object, and is
 * acknowledged when the work for that object is done. The leader is the holder of the lease, as each API server
 * reports it from its watch cache. The term is the number of holders so far ({@code leaseTransitions} + 1). A
 * server counts as responding only if both its API server and its etcd member respond.
 */
public final class LeaseStore implements Store {

    private final LeasedWork work;
    private final KubernetesStore api;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("bindings").factory());

    /**
     * Creates the store.
     *
     * @param work the work to measure
     * @param api the client of the API servers; closed with this object
     */
    public LeaseStore(LeasedWork work, KubernetesStore api) {
        this.work = work;
        this.api = api;
    }

    @Override
    public String name() {
        return work.store();
    }

    @Override
    public List<String> instrument() {
        List<String> lines = new ArrayList<>(api.instrument().subList(0, 2));
        lines.add(work.write());
        lines.add("it is polled after %d ms, then at growing intervals of up to %d ms"
                .formatted(LeasedWorkClient.FIRST.toMillis(), LeasedWorkClient.LAST.toMillis()));
        lines.add("status: the lease %s from each API server's watch cache, and the server's etcd member"
                .formatted(work.lease()));
        return List.copyOf(lines);
    }

    @Override
    public Client open(String run, Member member) {
        return new LeasedWorkClient(member, api.requests(member), work, run, timer);
    }

    @Override
    public StatusSample inspect(Member member, long zeroNanos, Duration deadline) throws InterruptedException {
        long asked = System.nanoTime();
        CompletableFuture<ApiRequests.Reply> lease = api.requests(member).send(lease(), deadline);
        StatusSample own = api.inspect(member, zeroNanos, deadline);
        if (!(own.response() instanceof StatusSample.RaftSample raft)) {
            lease.cancel(true);
            return own;
        }
        StatusSample.Response response = held(member, raft, lease, deadline.toNanos() - (System.nanoTime() - asked));
        return new StatusSample(own.member(), own.askedNanos(), System.nanoTime() - zeroNanos, response);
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
     * {@inheritDoc}
     *
     * @throws UserException if objects of that run already exist, or if the credentials do not permit creating any
     */
    @Override
    public void prepare(String run, Duration deadline) throws InterruptedException {
        ApiFailover failover = api.any(deadline);
        RunNamespace.make(failover);
        int there = work.objects(run).list(failover).size();
        if (there > 0) {
            throw new UserException(
                    KubernetesError.RUN_DATA_EXISTS.with(RegisterMap.NAMESPACE, there, work.resource(), run),
                    Suggestion.of(
                            "kubectl delete %s -n %s -l %s=%s",
                            work.resource(), RegisterMap.NAMESPACE, RegisterMap.LABEL, RegisterMap.label(run)));
        }
    }

    @Override
    public List<RecoveredWrite> readBack(String run, Duration deadline) throws InterruptedException {
        List<RecoveredWrite> found = new ArrayList<>();
        for (JsonNode object : work.objects(run).list(api.any(deadline))) {
            JsonNode notes = object.path("metadata").path("annotations");
            if (work.done(object) && notes.has(Manifests.ID)) {
                found.add(new RecoveredWrite(
                        notes.path(Manifests.ID).asLong(),
                        notes.path(Manifests.VALUE).asText(),
                        1,
                        new LogPosition(work.lease(), 0, ApiResponse.version(object))));
            }
        }
        return found;
    }

    @Override
    public Removal remove(String run, Duration deadline) throws InterruptedException {
        return work.objects(run).remove(api.any(deadline));
    }

    @Override
    public void close() {
        timer.shutdownNow();
        api.close();
    }

    private ApiRequests.Request lease() {
        return ApiRequests.Request.get("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/%s?resourceVersion=0"
                .formatted(work.lease()));
    }

    private StatusSample.Response held(
            Member member, StatusSample.RaftSample raft, CompletableFuture<ApiRequests.Reply> lease, long leftNanos)
            throws InterruptedException {
        ApiRequests.Reply reply;
        try {
            reply = lease.get(Math.max(1, leftNanos), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            lease.cancel(true);
            return new StatusSample.TimedOut("its API server does not return the lease");
        } catch (ExecutionException e) {
            return new StatusSample.InvalidResponse("its API server: " + ApiOutcomes.describe(e));
        }
        if (reply.status() / 100 != 2) {
            return new StatusSample.InvalidResponse(
                    "the lease %s: ".formatted(work.lease()) + ApiResponse.message(reply.text()));
        }
        JsonNode spec = ApiResponse.tree(reply.text()).path("spec");
        String holder = node(spec.path("holderIdentity").asText(""));
        StatusSample.Role role = holder.isEmpty()
                ? StatusSample.Role.NO_LEADER
                : holder.equals(member.name()) ? StatusSample.Role.LEADER : StatusSample.Role.FOLLOWER;
        return new StatusSample.RaftSample(
                raft.id(),
                role,
                holder.isEmpty() ? null : holder,
                spec.path("leaseTransitions").asLong(0) + 1,
                raft.index(),
                raft.applied(),
                raft.version(),
                raft.databaseBytes(),
                raft.alarms());
    }

    /**
     * The identity of a holder is {@code <host>_<random>}. The host is the name of the node, which cannot contain
     * an underscore.
     */
    private static String node(String holder) {
        int at = holder.indexOf('_');
        return at < 0 ? holder : holder.substring(0, at);
    }
}
