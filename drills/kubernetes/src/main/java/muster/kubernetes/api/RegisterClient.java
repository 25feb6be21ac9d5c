package muster.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.cluster.PendingCalls;
import muster.engine.member.Member;
import muster.kubernetes.ApiRequests;

/**
 * A workload client of one API server. The log position of a call is the resource version, which is etcd's
 * revision.
 */
final class RegisterClient implements Client {

    private final Member member;
    private final ApiRequests requests;
    private final RegisterMap map;
    private final Duration deadline;
    private final PendingCalls inFlight = new PendingCalls(ApiOutcomes::of);

    /**
     * Creates the client.
     *
     * @param deadline the timeout for the response to one request
     */
    RegisterClient(Member member, ApiRequests requests, RegisterMap map, Duration deadline) {
        this.member = member;
        this.requests = requests;
        this.map = map;
        this.deadline = deadline;
    }

    @Override
    public CompletableFuture<Outcome> send(Call call, Duration patience) {
        return inFlight.send(() -> dispatch(call));
    }

    @Override
    public void close() {
        inFlight.close();
    }

    private CompletableFuture<Outcome> dispatch(Call call) {
        return switch (call.kind()) {
            case FUNCTION -> throw new IllegalArgumentException("no workload has a binding for this store");
            case TRANSFER, SNAPSHOT, LOCAL_SNAPSHOT ->
                CompletableFuture.completedFuture(
                        Outcome.Refused.notSent("kubernetes does not support the bank workload"));
            case READ -> ask(map.read(call.key())).thenApply(this::observed);
            case LOCAL_READ -> ask(map.listFromCache(call.key())).thenApply(this::listed);
            case INSERT -> ask(map.create(call)).thenApply(reply -> written(call, reply));
            case WRITE -> ask(map.put(call)).thenCompose(reply -> putOrCreate(call, reply));
            case COMPARE_AND_SET -> ask(map.read(call.key())).thenCompose(reply -> compared(call, reply));
        };
    }

    /** Each further request is sent only if the previous one certainly had no effect. At most one write takes place. */
    private CompletableFuture<Outcome> putOrCreate(Call call, ApiRequests.Reply put) {
        // After this client is closed, the run's registers are deleted and must not be created again.
        if (inFlight.closed() || !ApiResponse.absent(put.status(), put.text())) {
            return CompletableFuture.completedFuture(written(call, put));
        }
        return ask(map.create(call)).thenCompose(create -> {
            if (create.status() == ApiOutcomes.CONFLICT) {
                return ask(map.put(call)).thenApply(reply -> written(call, reply));
            }
            return CompletableFuture.completedFuture(written(call, create));
        });
    }

    private CompletableFuture<Outcome> compared(Call call, ApiRequests.Reply read) {
        Outcome seen = observed(read);
        if (!(seen instanceof Outcome.Acked acked) || !Objects.equals(acked.value(), call.expected())) {
            // Nothing was written yet, so that a failed read means that the call had no effect.
            return CompletableFuture.completedFuture(
                    seen instanceof Outcome.Unknown unknown ? new Outcome.Refused(unknown.why()) : seen);
        }
        ApiRequests.Request write = acked.value() == null
                ? map.create(call)
                : map.swap(call, acked.stamp().position());
        return ask(write).thenApply(reply -> written(call, reply));
    }

    private CompletableFuture<ApiRequests.Reply> ask(ApiRequests.Request request) {
        return requests.send(request, deadline);
    }

    private Outcome observed(ApiRequests.Reply reply) {
        if (ApiResponse.absent(reply.status(), reply.text())) {
            return new Outcome.Acked(null, stamp(0));
        }
        return acked(
                reply,
                register -> new Outcome.Acked(RegisterMap.value(register), stamp(ApiResponse.version(register))));
    }

    private Outcome listed(ApiRequests.Reply reply) {
        return acked(
                reply,
                list -> new Outcome.Acked(
                        RegisterMap.value(list.path("items").path(0)), stamp(ApiResponse.version(list))));
    }

    private Outcome written(Call call, ApiRequests.Reply reply) {
        return acked(reply, register -> new Outcome.Acked(call.argument(), stamp(ApiResponse.version(register))));
    }

    private static Outcome acked(ApiRequests.Reply reply, Function<JsonNode, Outcome> meaning) {
        if (reply.status() / 100 != 2) {
            return ApiOutcomes.of(reply);
        }
        JsonNode object = ApiResponse.tree(reply.text());
        return ApiResponse.version(object) == 0
                ? new Outcome.Unknown("the response is not Kubernetes JSON")
                : meaning.apply(object);
    }

    private LogPosition stamp(long version) {
        return new LogPosition(member.name(), 0, version);
    }
}
