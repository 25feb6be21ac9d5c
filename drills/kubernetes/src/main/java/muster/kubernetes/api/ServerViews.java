package muster.kubernetes.api;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import muster.engine.cluster.Store;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.kubernetes.ApiRequests;
import org.jspecify.annotations.Nullable;

/**
 * Determines the status of each server from its API server and from the etcd member on the same node. A server
 * counts as responding only if both respond. The leader, the term and the index are those that etcd reports.
 */
final class ServerViews {

    /**
     * Readiness without the checks of etcd: etcd is queried directly, and these checks would delay the response
     * while etcd is down.
     */
    private static final ApiRequests.Request READY =
            ApiRequests.Request.get("/readyz?exclude=etcd&exclude=etcd-readiness");

    private static final ApiRequests.Request READY_WITH_DATASTORE = ApiRequests.Request.get("/readyz");

    private static final ApiRequests.Request VERSION = ApiRequests.Request.get("/version");

    private final ApiConnections connections;
    private final @Nullable Store etcd;
    private final String datastore;
    private final Map<String, Member> membersByNode;
    private final Map<String, String> namesByMember;
    private final Map<String, String> versions = new ConcurrentHashMap<>();

    /**
     * Creates the queries.
     *
     * @param servers the API servers, one for each node
     * @param etcd the client of the etcd members; null if the only server has none
     * @param members the etcd members of the same nodes
     * @param datastore the name of the datastore
     */
    ServerViews(
            ApiConnections connections,
            List<Member> servers,
            @Nullable Store etcd,
            List<Member> members,
            String datastore) {
        this.datastore = datastore;
        this.connections = connections;
        this.etcd = etcd;
        membersByNode = members.stream().collect(Collectors.toMap(Member::node, member -> member));
        Map<String, String> serversByNode = servers.stream().collect(Collectors.toMap(Member::node, Member::name));
        namesByMember = members.stream()
                .filter(member -> serversByNode.containsKey(member.node()))
                .collect(Collectors.toMap(Member::name, member -> serversByNode.get(member.node())));
    }

    StatusSample inspect(Member server, long zeroNanos, Duration deadline) throws InterruptedException {
        long asked = System.nanoTime() - zeroNanos;
        ApiRequests requests = connections.of(server);
        CompletableFuture<ApiRequests.Reply> ready =
                requests.send(etcd == null ? READY_WITH_DATASTORE : READY, deadline);
        CompletableFuture<ApiRequests.@Nullable Reply> version = versions.containsKey(server.name())
                ? CompletableFuture.completedFuture(null)
                : requests.send(VERSION, deadline).thenApply(reply -> reply);
        Member member = membersByNode.get(server.node());
        StatusSample.Response own = etcd == null
                ? new StatusSample.RaftSample(
                        server.name(), StatusSample.Role.LEADER, server.name(), 1, 0, 0, "", 0, List.of())
                : member == null
                        ? new StatusSample.InvalidResponse("no etcd member is known on node " + server.node())
                        : etcd.inspect(member, zeroNanos, deadline).response();
        StatusSample.Response response =
                response(server, own, ready, version, deadline.toNanos() - (System.nanoTime() - zeroNanos - asked));
        return new StatusSample(server.name(), asked, System.nanoTime() - zeroNanos, response);
    }

    private StatusSample.Response response(
            Member server,
            StatusSample.Response own,
            CompletableFuture<ApiRequests.Reply> ready,
            CompletableFuture<ApiRequests.@Nullable Reply> version,
            long leftNanos)
            throws InterruptedException {
        try {
            ApiRequests.Reply reply = ready.get(Math.max(1, leftNanos), TimeUnit.NANOSECONDS);
            if (reply.status() / 100 != 2) {
                return new StatusSample.InvalidResponse(
                        "its API server is not ready: " + ApiResponse.message(reply.text()));
            }
            ApiRequests.Reply response = version.get(Math.max(1, leftNanos), TimeUnit.NANOSECONDS);
            if (response != null && response.status() / 100 == 2) {
                versions.put(
                        server.name(),
                        ApiResponse.tree(response.text()).path("gitVersion").asText(""));
            }
        } catch (TimeoutException e) {
            ready.cancel(true);
            version.cancel(true);
            return new StatusSample.TimedOut("its API server does not answer");
        } catch (ExecutionException e) {
            return unanswered(e);
        }
        return switch (own) {
            case StatusSample.RaftSample raft ->
                named(raft, versions.getOrDefault(server.name(), "of unknown version"));
            case StatusSample.ReplicationSample stranger ->
                new StatusSample.InvalidResponse("its datastore is not etcd");
            case StatusSample.ConnectionRefused closed ->
                new StatusSample.ConnectionRefused("its etcd: " + closed.why());
            case StatusSample.TimedOut timedOut -> new StatusSample.TimedOut("its etcd: " + timedOut.why());
            case StatusSample.InvalidResponse invalid -> new StatusSample.InvalidResponse("its etcd: " + invalid.why());
        };
    }

    private static StatusSample.Response unanswered(ExecutionException error) {
        String text = "its API server: " + ApiOutcomes.describe(error);
        if (ApiOutcomes.closed(error)) {
            return new StatusSample.ConnectionRefused(text);
        }
        return ApiOutcomes.timedOut(error) ? new StatusSample.TimedOut(text) : new StatusSample.InvalidResponse(text);
    }

    private StatusSample.RaftSample named(StatusSample.RaftSample raft, String version) {
        String leader = raft.leader();
        return new StatusSample.RaftSample(
                raft.id(),
                raft.role(),
                leader == null ? null : namesByMember.getOrDefault(leader, leader),
                raft.term(),
                raft.index(),
                raft.applied(),
                "%s, %s %s".formatted(version, datastore, raft.version()).strip(),
                raft.databaseBytes(),
                raft.alarms());
    }
}
