package muster.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.cluster.PendingCalls;
import muster.engine.member.Member;
import muster.kubernetes.ApiRequests;

/** Creates objects through one API server, and polls that server until the work for them is done. */
final class LeasedWorkClient implements Client {

    /** The time between the creation and the first poll. */
    static final Duration FIRST = Duration.ofMillis(20);

    /** The maximum time between two polls. */
    static final Duration LAST = Duration.ofMillis(500);

    private static final Duration ANSWER = Duration.ofSeconds(16);

    /** Longer than it takes to elect a new etcd leader and then to hand over a lease. */
    private static final Duration GIVE_UP = Duration.ofSeconds(45);

    private final Member member;
    private final ApiRequests requests;
    private final LeasedWork work;
    private final RunObjects objects;
    private final ScheduledExecutorService timer;
    private final PendingCalls inFlight = new PendingCalls(ApiOutcomes::of);

    LeasedWorkClient(Member member, ApiRequests requests, LeasedWork work, String run, ScheduledExecutorService timer) {
        this.member = member;
        this.requests = requests;
        this.work = work;
        this.objects = work.objects(run);
        this.timer = timer;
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
            case INSERT -> make(call);
            case READ ->
                requests.send(ApiRequests.Request.get(path(call)), ANSWER).thenApply(this::observed);
            case LOCAL_READ ->
                requests.send(ApiRequests.Request.get(path(call) + "?resourceVersion=0"), ANSWER)
                        .thenApply(this::observed);
            case WRITE, COMPARE_AND_SET ->
                CompletableFuture.completedFuture(
                        Outcome.Refused.notSent("each object is processed only once; use kind insert"));
            case FUNCTION -> throw new IllegalArgumentException("no workload has a binding for this store");
            case TRANSFER, SNAPSHOT, LOCAL_SNAPSHOT ->
                CompletableFuture.completedFuture(
                        Outcome.Refused.notSent("%s does not support the bank workload".formatted(work.store())));
        };
    }

    private CompletableFuture<Outcome> make(Call call) {
        ApiRequests.Request create = ApiRequests.Request.create(
                objects.path(), work.manifest(objects.run(), call).toString());
        return requests.send(create, ANSWER).thenCompose(reply -> {
            if (reply.status() / 100 != 2) {
                return CompletableFuture.completedFuture(ApiOutcomes.of(reply));
            }
            CompletableFuture<Outcome> outcome = new CompletableFuture<>();
            askLater(call, outcome, FIRST, System.nanoTime() + GIVE_UP.toNanos());
            return outcome;
        });
    }

    private void askLater(Call call, CompletableFuture<Outcome> outcome, Duration pause, long untilNanos) {
        try {
            var _ = timer.schedule(
                    () -> ask(call, outcome, pause, untilNanos), pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            outcome.complete(new Outcome.Unknown("created, but not awaited: its store was closed"));
        }
    }

    /** A failed poll says nothing about the object, so that the next poll follows. */
    private void ask(Call call, CompletableFuture<Outcome> outcome, Duration pause, long untilNanos) {
        if (inFlight.closed() || System.nanoTime() > untilNanos) {
            outcome.complete(
                    new Outcome.Unknown("created, but not processed within %d s".formatted(GIVE_UP.toSeconds())));
            return;
        }
        var _ = requests.send(ApiRequests.Request.get(path(call) + "?resourceVersion=0"), ANSWER)
                .whenComplete((reply, error) -> {
                    if (error == null && observed(reply) instanceof Outcome.Acked acked && acked.value() != null) {
                        outcome.complete(acked);
                        return;
                    }
                    Duration longer = pause.multipliedBy(5).dividedBy(4);
                    askLater(call, outcome, longer.compareTo(LAST) < 0 ? longer : LAST, untilNanos);
                });
    }

    /** An object counts as an element only when its work is done. */
    private Outcome observed(ApiRequests.Reply reply) {
        if (ApiResponse.absent(reply.status(), reply.text())) {
            return new Outcome.Acked(null, new LogPosition(member.name(), 0, 0));
        }
        if (reply.status() / 100 != 2) {
            return ApiOutcomes.of(reply);
        }
        JsonNode object = ApiResponse.tree(reply.text());
        String value = object.path("metadata")
                .path("annotations")
                .path(Manifests.VALUE)
                .asText("");
        return new Outcome.Acked(
                work.done(object) && !value.isEmpty() ? value : null,
                new LogPosition(member.name(), 0, ApiResponse.version(object)));
    }

    private String path(Call call) {
        return objects.path(Manifests.name(objects.run(), call.key()));
    }
}
