package muster.sites;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.cluster.Site;
import muster.engine.drill.Drill;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.run.monitor.StatusProbe;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.pods.PodReadiness;
import muster.kubernetes.pods.PodSearch;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.pods.ServerPod;
import muster.kubernetes.postgres.ManagedCluster;
import muster.kubernetes.site.FaultPolicy;
import muster.kubernetes.site.PodExec;
import muster.kubernetes.site.PodServer;
import muster.kubernetes.site.PodSite;
import muster.postgres.PostgresStore;
import muster.postgres.connection.PostgresAccess;

/** Opens the PostgreSQL servers of a K3s cluster. It finds their pods and opens a tunnel to each through the pod's node. */
public final class PodCluster {

    private static final String ROLE = "muster";
    private static final int PORT = 5432;

    /** The port of a server that runs on a retained copy of the data. The servers' script sets it. */
    private static final int RETAINED_PORT = 5433;

    private static final Duration DEADLINE = Duration.ofSeconds(3);
    private static final int PROBES = 5;

    private final PodSite.PodPlace cluster;
    private final PodSearch search;
    private final NodeAccess nodeAccess;
    private final Map<String, String> environment;
    private final List<PodServer> servers = new ArrayList<>();

    /**
     * Does not connect yet.
     *
     * @param cluster the Kubernetes cluster, and its servers with an etcd member
     * @param search finds the pods
     * @param nodeAccess the access to the nodes; the caller closes it
     * @param environment the environment with the credentials for clusters that Muster did not create
     */
    PodCluster(PodSite.PodPlace cluster, PodSearch search, NodeAccess nodeAccess, Map<String, String> environment) {
        this.environment = environment;
        this.cluster = cluster;
        this.search = search;
        this.nodeAccess = nodeAccess;
    }

    /** Opens a healthy cluster for a drill: Muster's own, or one whose manager supports the drill. */
    OpenCluster fit(PodSet set, Drill drill, FaultPolicy policy) throws InterruptedException {
        Optional<ManagedCluster> managed = search.managed(set);
        if (managed.isPresent()) {
            return new ManagedPostgres(cluster, nodeAccess, search.api(), environment)
                    .fit(managed.get(), drill, policy);
        }
        PostgresAccess access = enter(set);
        PodExec podExec = new PodExec(nodeAccess);
        for (PodServer server : servers) {
            PodReadiness.requireRoom(server.pod().name(), podExec.survey(server.pod()));
        }
        List<Member> members = members();
        return withSite(new PostgresStore(members, access), store -> {
            LeadershipView view = StatusProbe.pollAll(store, members, System.nanoTime(), DEADLINE);
            PodReadiness.require(view, cluster.identity().name());
            return site(policy, median(store, members));
        });
    }

    /** Creates the site after the servers have been queried. */
    interface SiteFactory {
        Site of(PostgresStore store) throws InterruptedException;
    }

    /** Creates the site for a store. Closes the store if this fails. */
    static OpenCluster withSite(PostgresStore store, SiteFactory siteFactory) throws InterruptedException {
        boolean fit = false;
        try {
            Site site = siteFactory.of(store);
            fit = true;
            return new OpenCluster(site, store);
        } finally {
            if (!fit) {
                store.close();
            }
        }
    }

    /** Opens a cluster in any state and with any manager, for commands that inject no fault. */
    OpenCluster inspect(PodSet set) throws InterruptedException {
        Optional<ManagedCluster> managed = search.managed(set);
        return managed.isPresent()
                ? new ManagedPostgres(cluster, nodeAccess, search.api(), environment).inspect(managed.get())
                : reach(set).cluster();
    }

    /** Opens Muster's own servers in any state, and returns them with their credentials. */
    ConnectedSite reach(PodSet set) throws InterruptedException {
        PostgresAccess access = enter(set);
        return new ConnectedSite(site(FaultPolicy.inspecting(), Duration.ZERO), access);
    }

    /** A site and the credentials for its servers. */
    public record ConnectedSite(PodSite site, PostgresAccess access) {
        /** Opens a store with them. Closing the result closes the site too. */
        public OpenCluster cluster() {
            return new OpenCluster(site, new PostgresStore(site.members(), access));
        }
    }

    private PostgresAccess enter(PodSet set) throws InterruptedException {
        List<ServerPod> pods = search.find(set);
        // All pods use the same Secret.
        String password = new PodExec(nodeAccess).password(pods.getFirst());
        for (ServerPod pod : pods) {
            servers.add(new PodServer(pod, tunnel(pod, PORT), tunnel(pod, RETAINED_PORT)));
        }
        return new PostgresAccess(ROLE, password);
    }

    private URI tunnel(ServerPod pod, int port) throws InterruptedException {
        int local = nodeAccess.forward(pod.node(), pod.address(), port);
        return URI.create("postgresql://127.0.0.1:%d/muster".formatted(local));
    }

    private List<Member> members() {
        return site(FaultPolicy.inspecting(), Duration.ZERO).members();
    }

    private PodSite site(FaultPolicy policy, Duration queryLimit) {
        return new PodSite(
                cluster.with(servers.stream().map(server -> server.pod().node())),
                servers,
                nodeAccess,
                policy,
                queryLimit);
    }

    /** Returns the median duration of a status query, over all servers. */
    static Duration median(PostgresStore store, List<Member> members) throws InterruptedException {
        List<Long> nanos = new ArrayList<>();
        for (int round = 0; round < PROBES; round++) {
            for (Member member : members) {
                StatusSample sample = store.inspect(member, System.nanoTime(), DEADLINE);
                nanos.add(sample.answeredNanos() - sample.askedNanos());
            }
        }
        return Duration.ofNanos(nanos.stream().sorted().toList().get(nanos.size() / 2));
    }
}
