package muster.kubernetes.postgres;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import muster.engine.error.ClusterException;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;

/**
 * Finds the PostgreSQL servers in pods, and forwards a local port to each of them through one API server. Reuses
 * open tunnels.
 */
public final class PodTunnels implements AutoCloseable {

    private final KubernetesClient client;
    private final Map<String, LocalPortForward> forwards = new HashMap<>();

    /**
     * Creates the tunnels' client. It connects at the first request.
     *
     * @param server the URL of an API server that responds
     */
    public PodTunnels(Kubeconfig kubeconfig, URI server) {
        client = kubeconfig.client(server);
    }

    /** Finds all PostgreSQL clusters in pods. */
    public PostgresDiscovery inspect(Instant now) {
        return PostgresPods.inspect(client, now);
    }

    /**
     * Returns a local loopback port that is forwarded to a pod's server. Returns the same port for the same pod
     * while the tunnel is open.
     *
     * @throws ClusterException if the API server does not forward a port
     */
    public int forward(String namespace, PostgresPod pod) {
        String route = "%s/%s %s".formatted(namespace, pod.name(), pod.address());
        LocalPortForward known = forwards.get(route);
        if (known != null && known.isAlive()) {
            return known.getLocalPort();
        }
        try {
            LocalPortForward opened = client.pods()
                    .inNamespace(namespace)
                    .withName(pod.name())
                    .portForward(pod.port(), InetAddress.getLoopbackAddress(), 0);
            forwards.put(route, opened);
            return opened.getLocalPort();
        } catch (KubernetesClientException e) {
            throw new ClusterException(KubernetesError.PORT_NOT_FORWARDED.with(pod.name(), e.getMessage()), e);
        }
    }

    /**
     * Returns the password of the role {@code muster} from Muster's own manifest; empty if the credentials do not
     * permit reading it. Does not read the Secrets of other clusters.
     */
    public Optional<String> password(PostgresGroup group) {
        LoginSecret login = group.login();
        if (login == null || group.manager().kind() != PostgresManager.Kind.MUSTER) {
            return Optional.empty();
        }
        try {
            @Nullable
            Secret secret = client.secrets()
                    .inNamespace(group.namespace())
                    .withName(login.secret())
                    .get();
            String encoded = secret == null || secret.getData() == null
                    ? null
                    : secret.getData().get(login.key());
            return Optional.ofNullable(encoded)
                    .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
        } catch (KubernetesClientException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        try {
            for (LocalPortForward forward : forwards.values()) {
                forward.close();
            }
        } catch (IOException e) {
            throw new ClusterException(KubernetesError.PORT_NOT_CLOSED.with(e), e);
        } finally {
            client.close();
        }
    }
}
