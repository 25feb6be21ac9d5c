package muster.sites;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.SecondaryStore;
import muster.engine.cluster.Store;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.api.KubernetesStore;
import muster.kubernetes.site.FaultPolicy;
import muster.kubernetes.site.ServerSite;
import muster.kubernetes.site.ServerUnit;
import muster.kubernetes.site.SiteServer;
import muster.kubernetes.status.Datastore;
import muster.kubernetes.status.EtcdEndpoints;
import muster.kubernetes.status.KnownNode;
import muster.kubernetes.status.NodeSurvey;
import muster.kubernetes.status.SiteSnapshot;
import muster.sites.error.SiteError;
import org.jspecify.annotations.Nullable;

/**
 * A K3s cluster with one server, any number of agents, and no embedded etcd. Its server can fail, and clients observe
 * that through the API.
 */
record SoleServerCluster(SiteContext context, K3sCluster cluster, SiteSnapshot snapshot, NodeAccess access) {

    /** Returns whether a cluster is of this kind. */
    static boolean is(SiteSnapshot snapshot) {
        Datastore.Kind kind = snapshot.datastore().kind();
        return kind != Datastore.Kind.EMBEDDED_ETCD
                && kind != Datastore.Kind.UNKNOWN
                && snapshot.nodes().stream().filter(KnownNode::server).count() == 1;
    }

    /**
     * Opens the cluster. A drill on a K3s server that would write to etcd writes through the API instead.
     *
     * @throws UserException if the drill or the store needs etcd, or if the server cannot be queried
     */
    OpenCluster open(String store, FaultPolicy policy, @Nullable Drill drill) throws InterruptedException {
        boolean etcd = StoreKind.of(store) == StoreKind.ETCD;
        if (etcd && (drill == null || DrillGroup.of(drill) != DrillGroup.k3s)) {
            throw new UserException(
                    SiteError.NO_EMBEDDED_ETCD.with(
                            cluster.name(), snapshot.datastore().description()),
                    Suggestion.of("muster plan k3s-server-kill --site %s", cluster.name()));
        }
        SiteServer server = server();
        if (drill != null) {
            new DrillReadiness(cluster.name(), access, List.of(server)).require(drill);
        }
        ServerSite site = new ServerSite(
                new ServerSite.Identity(cluster.name(), cluster.kubeconfig().cluster(), List.of(server.node()))
                        .including(drill),
                ServerUnit.withoutEtcd(server.layout().apiPort()),
                List.of(server),
                survey(server.node()).timers(),
                access,
                policy,
                context.person(),
                context.state().recoveries());
        return new OpenCluster(site, store(etcd ? KubernetesStore.NAME : store, server));
    }

    /** Opens a store that a drill also observes; empty for etcd, which this cluster does not have. */
    Optional<SecondaryStore> secondary(String store, SiteServer server) {
        return StoreKind.of(store) == StoreKind.ETCD
                ? Optional.empty()
                : Optional.of(new SecondaryStore(
                        store(store, server),
                        List.of(member(server)),
                        survey(server.node()).timers()));
    }

    private Store store(String store, SiteServer server) {
        KubernetesStore api = KubernetesStore.withoutEtcd(
                cluster.kubeconfig(), member(server), snapshot.datastore().title());
        return ApiStores.of(store, api, List.of(server));
    }

    private static Member member(SiteServer server) {
        return new Member(server.node(), server.node(), server.client());
    }

    /** Returns the server, with the address of its API for clients. */
    SiteServer server() throws InterruptedException {
        KnownNode node =
                snapshot.nodes().stream().filter(KnownNode::server).findFirst().orElseThrow();
        NodeSurvey survey = survey(node.name());
        String address = SiteCluster.address(node);
        URI direct = EtcdEndpoints.uri(address, survey.settings().layout().apiPort());
        URI client =
                ApiStores.address(new SiteServer(node.name(), address, address, direct, survey.data(), survey), access);
        return new SiteServer(node.name(), address, address, client, survey.data(), survey);
    }

    private NodeSurvey survey(String node) {
        NodeSurvey survey = snapshot.surveys().get(node);
        if (survey == null) {
            throw new UserException(
                    SiteError.DRILLS_NOT_ALLOWED.with(
                            String.join("; ", snapshot.failures().values())),
                    Suggestion.of("muster status --site %s", cluster.name()));
        }
        return survey;
    }
}
