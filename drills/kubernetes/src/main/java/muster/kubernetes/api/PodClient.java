package muster.kubernetes.api;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.cluster.PendingCalls;

/**
 * A client of one server. Sends local reads to the web server pod on the server's node, and everything else to its
 * API server.
 */
final class PodClient implements Client {

    private static final int OK = 200;

    private final Client api;
    private final HttpClient web;
    private final String name;
    private final URI pod;
    private final Duration deadline;
    private final PendingCalls inFlight = new PendingCalls(ApiOutcomes::of);

    /**
     * Creates the client.
     *
     * @param deadline the timeout for a response from the pod
     */
    PodClient(Client api, HttpClient web, String name, URI pod, Duration deadline) {
        this.api = api;
        this.web = web;
        this.name = name;
        this.pod = pod;
        this.deadline = deadline;
    }

    @Override
    public CompletableFuture<Outcome> send(Call call, Duration patience) {
        return switch (call.kind()) {
            case LOCAL_READ -> inFlight.send(this::ask);
            case FUNCTION -> throw new IllegalArgumentException("no workload has a binding for this store");
            case TRANSFER, SNAPSHOT, LOCAL_SNAPSHOT ->
                CompletableFuture.completedFuture(
                        Outcome.Refused.notSent("k3s-pods does not support the bank workload"));
            case READ, WRITE, COMPARE_AND_SET, INSERT -> api.send(call, patience);
        };
    }

    /** Sends one request to the pod. The future completes exceptionally if there is no response. */
    CompletableFuture<Outcome> ask() {
        HttpRequest request = HttpRequest.newBuilder(pod).timeout(deadline).build();
        return web.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(answer -> {
            String who = answer.body().strip();
            return answer.statusCode() == OK && who.equals(name)
                    ? new Outcome.Acked(null, new LogPosition(name, 0, 0))
                    : new Outcome.Refused("unexpected response: HTTP " + answer.statusCode());
        });
    }

    @Override
    public void close() {
        inFlight.close();
        api.close();
    }
}
