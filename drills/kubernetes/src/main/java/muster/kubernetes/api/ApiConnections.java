package muster.kubernetes.api;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import muster.engine.member.Member;
import muster.kubernetes.ApiRequests;
import muster.kubernetes.Kubeconfig;

/** A connection to each API server, opened at its first use. */
final class ApiConnections implements AutoCloseable {

    private final Kubeconfig kubeconfig;
    private final Map<Member, ApiRequests> access = new ConcurrentHashMap<>();

    ApiConnections(Kubeconfig kubeconfig) {
        this.kubeconfig = kubeconfig;
    }

    ApiRequests of(Member server) {
        return access.computeIfAbsent(server, missing -> ApiRequests.of(kubeconfig, server.client()));
    }

    @Override
    public void close() {
        access.values().forEach(ApiRequests::close);
    }
}
