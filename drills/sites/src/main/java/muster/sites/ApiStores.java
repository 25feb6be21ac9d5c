package muster.sites;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import muster.engine.cluster.Store;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.api.KubernetesStore;
import muster.kubernetes.api.LeaseStore;
import muster.kubernetes.api.LeasedWork;
import muster.kubernetes.api.PodStore;
import muster.kubernetes.site.SiteServer;
import muster.kubernetes.status.EtcdEndpoints;

/** Opens the stores that are reached through the API servers of a K3s cluster. */
final class ApiStores {

    private ApiStores() {}

    /** Returns the store with this ID. */
    static Store of(String store, KubernetesStore api, List<SiteServer> servers) {
        return switch (StoreKind.of(store)) {
            case KUBERNETES -> api;
            case K3S_PODS ->
                new PodStore(api, servers.stream().collect(Collectors.toMap(SiteServer::node, SiteServer::address)));
            case K3S_SCHEDULER -> new LeaseStore(LeasedWork.SCHEDULING, api);
            case K3S_CONTROLLERS -> new LeaseStore(LeasedWork.CONTROLLING, api);
            default -> throw new IllegalStateException("no such store on a K3s cluster: " + store);
        };
    }

    /** Returns the API server of each server. A kubeconfig may name a load balancer, so its port does not count. */
    static List<Member> servers(List<SiteServer> servers, NodeAccess access) throws InterruptedException {
        List<Member> members = new ArrayList<>();
        for (SiteServer server : servers) {
            members.add(new Member(server.node(), server.node(), address(server, access)));
        }
        return members;
    }

    /** Returns the server's own address if this machine can reach it, and otherwise that of a tunnel. */
    static URI address(SiteServer server, NodeAccess access) throws InterruptedException {
        int port = server.layout().apiPort();
        // The node agent's tunnels pass through an API server themselves.
        return access.throughApi() || EtcdEndpoints.reachable(server.address(), port)
                ? EtcdEndpoints.uri(server.address(), port)
                : EtcdEndpoints.uri("127.0.0.1", access.forward(server.node(), port));
    }
}
