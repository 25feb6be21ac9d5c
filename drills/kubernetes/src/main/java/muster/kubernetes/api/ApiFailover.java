package muster.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.kubernetes.ApiRequests;
import muster.kubernetes.ShippedManifests;
import muster.kubernetes.error.KubernetesError;

/**
 * Sends a request to the API servers one after another until one responds or the deadline expires. All requests
 * must be idempotent, because a server may have executed a request without responding.
 */
final class ApiFailover {

    private static final Duration TURN = Duration.ofSeconds(3);
    private static final Duration LEAST = Duration.ofMillis(100);
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;

    private final ApiConnections connections;
    private final List<Member> servers;
    private final long untilNanos;

    /**
     * Creates the sender.
     *
     * @param deadline the time from now for all requests together
     */
    ApiFailover(ApiConnections connections, List<Member> servers, Duration deadline) {
        this.connections = connections;
        this.servers = servers;
        this.untilNanos = System.nanoTime() + deadline.toNanos();
    }

    /** A response, and the server that sent it. */
    record ServerResponse(Member server, int status, JsonNode body) {}

    /**
     * Returns the first response that counts as a success.
     *
     * @param what what the request was to achieve, for an error message that begins with "no API server"
     * @param also further HTTP status codes that count as a success
     * @throws ClusterException if there is no such response
     * @throws UserException if the credentials do not permit the request
     */
    ServerResponse ask(String what, ApiRequests.Request request, Integer... also) throws InterruptedException {
        List<String> errors = new ArrayList<>();
        while (true) {
            errors.clear();
            for (Member server : servers) {
                long left = untilNanos - System.nanoTime();
                Duration turn = Duration.ofNanos(Math.clamp(left, LEAST.toNanos(), TURN.toNanos()));
                CompletableFuture<ApiRequests.Reply> answer =
                        connections.of(server).send(request, turn);
                try {
                    ApiRequests.Reply reply = answer.get(turn.toNanos(), TimeUnit.NANOSECONDS);
                    if (reply.status() / 100 == 2 || Set.of(also).contains(reply.status())) {
                        return new ServerResponse(server, reply.status(), ApiResponse.tree(reply.text()));
                    }
                    refuseForbidden(request, reply);
                    errors.add("%s: HTTP %d: %s"
                            .formatted(server.name(), reply.status(), ApiResponse.message(reply.text())));
                } catch (TimeoutException e) {
                    answer.cancel(true);
                    errors.add(server.name() + ": no answer in time");
                } catch (ExecutionException e) {
                    errors.add("%s: %s".formatted(server.name(), ApiOutcomes.describe(e)));
                }
            }
            if (System.nanoTime() >= untilNanos) {
                throw new ClusterException(
                        KubernetesError.ALL_API_SERVERS_FAILED.with(what, String.join("; ", errors)));
            }
            pause();
        }
    }

    /** Waits briefly, and then returns whether the deadline has not expired yet. */
    boolean awaitRetry() throws InterruptedException {
        pause();
        return System.nanoTime() < untilNanos;
    }

    private static void pause() throws InterruptedException {
        Thread.sleep(LEAST);
    }

    private static void refuseForbidden(ApiRequests.Request request, ApiRequests.Reply reply) {
        if (reply.status() == FORBIDDEN || reply.status() == UNAUTHORIZED) {
            throw new UserException(
                    KubernetesError.REQUEST_FORBIDDEN.with(ApiResponse.message(reply.text())),
                    Suggestion.of(
                            "grant the permissions of %s, or use other credentials (%s %s)",
                            ShippedManifests.path("roles"), request.method(), request.path()));
        }
    }
}
