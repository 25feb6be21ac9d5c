package muster.kubernetes.status;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.kubernetes.Kubeconfig;

/** Determines the URLs of a K3s cluster's API. Every K3s server serves the API and accepts the same credentials. */
public final class ApiAddresses {

    private static final int HTTPS = 443;

    private ApiAddresses() {}

    /**
     * Returns the URL from the kubeconfig, followed by those of the servers. The kubeconfig may name a load
     * balancer with a port of its own, so K3s's default is also tried on a server whose settings are not known.
     *
     * @param known the nodes from an earlier query; empty if there was none
     */
    public static List<URI> of(Kubeconfig kubeconfig, List<KnownNode> known) {
        URI first = kubeconfig.server();
        int port = first.getPort() < 0 ? HTTPS : first.getPort();
        boolean direct = known.stream().anyMatch(node -> Objects.equals(node.address(), first.getHost()));
        List<URI> all = new ArrayList<>(List.of(first));
        for (KnownNode node : known) {
            String address = node.address();
            if (node.server() && address != null) {
                int own = node.lastLayout().apiPort();
                Stream<Integer> guessed = direct ? Stream.of(port) : Stream.of(own, port);
                (node.layout() == null ? guessed : Stream.of(own))
                        .distinct()
                        .filter(each -> each != port || !address.equals(first.getHost()))
                        .forEach(
                                each -> all.add(EtcdEndpoints.uri(address, each).resolve("/")));
            }
        }
        return List.copyOf(all);
    }
}
