package muster.lab.k3s;

import java.util.ArrayList;
import java.util.List;

/**
 * Writes {@code /etc/rancher/k3s/config.yaml} for each server (docs.k3s.io, Configuration File). The first server
 * creates the cluster, and the others join it.
 */
final class K3sSettings {

    private K3sSettings() {}

    static String of(K3sServer server, List<K3sServer> servers, String token) {
        K3sServer first = servers.getFirst();
        String clusterSetting = server.equals(first) ? "cluster-init: true" : joins(first);
        return """
                node-name: %s
                node-ip: %s
                token: %s
                %s
                """.formatted(server.name(), server.address(), token, clusterSetting);
    }

    /** Returns the configuration line with which a server joins another one. */
    static String joins(K3sServer other) {
        return "server: https://%s:6443".formatted(other.address());
    }

    /**
     * Returns the content of a file in {@code config.yaml.d}, with options that apply only to K3s itself. The
     * servers are in the same subnet, so that flannel can use host-gw, which requires no kernel module.
     *
     * @param images true if the servers have image archives; otherwise K3s's own pods are disabled, because they
     *     would wait for a registry forever
     */
    static String packaged(boolean images) {
        List<String> left = new ArrayList<>(List.of("traefik", "servicelb", "metrics-server"));
        if (!images) {
            left.addAll(List.of("coredns", "local-storage"));
        }
        return "flannel-backend: host-gw\ndisable: [%s]\n".formatted(String.join(", ", left));
    }
}
