package muster.sites.applications;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import muster.applications.cluster.ClusterApi;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.ApiRequests;
import muster.kubernetes.ApiUnreachable;
import muster.kubernetes.ShippedManifests;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.status.ApiAddresses;
import muster.sites.K3sCluster;
import muster.sites.SiteContext;
import org.jspecify.annotations.Nullable;

/** The API of a cluster. It stays with one server until that fails, and needs no access to the nodes. */
public final class SiteApi implements ClusterApi, AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<ApiRequests> servers;
    private volatile int current;

    public SiteApi(SiteContext context, K3sCluster cluster) {
        servers =
                ApiAddresses.of(
                                cluster.kubeconfig(),
                                cluster.added() ? context.registry().nodes(cluster.name()) : List.of())
                        .stream()
                        .map(server -> ApiRequests.of(cluster.kubeconfig(), server))
                        .toList();
    }

    @Override
    public Response send(String method, String path, @Nullable String json, Duration deadline)
            throws InterruptedException {
        ClusterException failure = null;
        int first = current;
        for (int turn = 0; turn < servers.size(); turn++) {
            int index = (first + turn) % servers.size();
            ApiRequests server = servers.get(index);
            try {
                // The API of a proxy such as Rancher's is below a path.
                String whole = server.uri().getRawPath().replaceFirst("/$", "") + path;
                ApiRequests.Reply reply = server.send(
                                new ApiRequests.Request(method, whole, ApiRequests.Body.OBJECT, json), deadline)
                        .get(2 * deadline.toMillis(), TimeUnit.MILLISECONDS);
                current = index;
                return response(server.uri(), reply);
            } catch (ExecutionException | TimeoutException e) {
                failure = Objects.requireNonNullElse(
                        failure,
                        new ClusterException(
                                KubernetesError.API_SERVER_UNREACHABLE.with(ApiUnreachable.describe(server.uri(), e)),
                                e));
            }
        }
        throw Objects.requireNonNull(failure);
    }

    private static Response response(URI server, ApiRequests.Reply reply) {
        if (reply.status() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            throw new UserException(
                    KubernetesError.API_SERVER_REJECTS_CREDENTIALS.with(server),
                    "log in again, or use a new kubeconfig");
        }
        try {
            return new Response(reply.status(), JSON.readTree(reply.text()));
        } catch (IOException e) {
            return new Response(reply.status(), JSON.createObjectNode().put("message", "the response is not JSON"));
        }
    }

    @Override
    public Suggestion grant(String manifests) {
        return ShippedManifests.apply(manifests);
    }

    @Override
    public void close() {
        servers.forEach(ApiRequests::close);
    }
}
