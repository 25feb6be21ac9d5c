package muster.kubernetes;

import java.net.URI;
import java.util.List;
import java.util.function.Function;
import muster.engine.error.ClusterException;
import muster.kubernetes.error.KubernetesError;

/**
 * The API servers of one cluster, with the credentials for them.
 *
 * @param kubeconfig the credentials
 * @param servers the URLs, in the order in which they are tried
 */
public record ApiServers(Kubeconfig kubeconfig, List<URI> servers) {

    public ApiServers {
        servers = List.copyOf(servers);
    }

    /**
     * Returns the result from the first server that responds.
     *
     * @param request the request; a {@link ClusterException} means that this server does not respond, and the next
     *     one is tried
     * @throws ClusterException the last server's, if no server responds
     */
    public <T> T first(Function<URI, T> request) {
        ClusterException silent = new ClusterException(KubernetesError.NO_API_SERVER.with());
        for (URI server : servers) {
            try {
                return request.apply(server);
            } catch (ClusterException e) {
                silent = e;
            }
        }
        throw silent;
    }
}
