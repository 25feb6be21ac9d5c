package muster.sites;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import muster.engine.member.Member;
import muster.etcd.MetricsAddress;
import muster.kubernetes.NodeAccess;

/**
 * Tunnels to the metrics of a K3s cluster's etcd members, opened when they are first read. K3s serves the metrics in plain text on port 2381 of each
 * node's loopback interface, and elsewhere only with {@code --etcd-expose-metrics} (docs.k3s.io, "k3s server").
 */
public final class EtcdMetricsPorts implements MetricsAddress {

    private static final int PORT = 2381;

    private final NodeAccess access;
    private final Map<String, URI> ports = new ConcurrentHashMap<>();

    public EtcdMetricsPorts(NodeAccess access) {
        this.access = access;
    }

    /** Returns nothing if nodes are reached through the API: a drill measures the API, and this traffic would distort that. */
    @Override
    public Optional<URI> of(Member member) throws InterruptedException {
        if (access.throughApi()) {
            return Optional.empty();
        }
        URI port = ports.get(member.name());
        if (port == null) {
            port = URI.create("http://127.0.0.1:%d".formatted(access.forward(member.node(), PORT)));
            ports.put(member.name(), port);
        }
        return Optional.of(port);
    }
}
