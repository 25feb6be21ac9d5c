package muster.sites;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.cluster.ClusterStateSource;
import muster.engine.cluster.ManualStep;
import muster.engine.cluster.SecondaryStore;
import muster.engine.cluster.Store;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.fault.Ledger;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;
import muster.engine.member.Timers;
import muster.engine.run.RunContext;
import muster.engine.run.monitor.StatusProbe;
import muster.etcd.EtcdKeys;
import muster.etcd.EtcdStore;
import muster.etcd.VoterCheck;
import muster.kubernetes.ApiServers;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.api.KubernetesStateSource;
import muster.kubernetes.api.KubernetesStore;
import muster.kubernetes.api.PodStore;
import muster.kubernetes.pods.PodSearch;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.site.FaultPolicy;
import muster.kubernetes.site.PodSite;
import muster.kubernetes.site.ServerSite;
import muster.kubernetes.site.ServerUnit;
import muster.kubernetes.site.SiteServer;
import muster.kubernetes.status.ApiAddresses;
import muster.kubernetes.status.Datastore;
import muster.kubernetes.status.EtcdCertificates;
import muster.kubernetes.status.EtcdEndpoints;
import muster.kubernetes.status.KnownNode;
import muster.kubernetes.status.NodeSurvey;
import muster.kubernetes.status.SiteInspector;
import muster.kubernetes.status.SiteSnapshot;
import muster.sites.error.SiteError;
import org.jspecify.annotations.Nullable;

/** Opens a K3s cluster for a drill, or only its nodes for a recovery. */
public final class SiteCluster implements RegisteredSite {

    private static final Duration DEADLINE = Duration.ofSeconds(3);
    private static final int CLIENT_PORT = 2379;

    private final SiteContext context;
    private final K3sCluster cluster;
    private final PodSet set;

    /**
     * @param context the state folder, terminal, environment and arguments
     * @param cluster the site
     * @param set the PostgreSQL cluster to use, for drills on PostgreSQL
     */
    public SiteCluster(SiteContext context, K3sCluster cluster, PodSet set) {
        this.context = context;
        this.cluster = cluster;
        this.set = set;
    }

    /**
     * {@inheritDoc}
     *
     * @throws UserException if the site has no PostgreSQL servers that Muster may use or no embedded etcd, if its nodes or its etcd cannot
     *     be reached, or if a member is still a learner
     * @throws ClusterException if no server answers
     */
    @Override
    public OpenCluster open(Drill drill, FaultPolicy policy) throws InterruptedException {
        return drill.kind() == StoreKind.POSTGRES
                ? pods((cluster, access) -> fit(cluster, drill, policy, access))
                : open(drill.store(), policy, drill);
    }

    /** Opens PostgreSQL in pods, with the secondary workloads of the drill. */
    private OpenCluster fit(PodCluster pods, Drill drill, FaultPolicy policy, NodeAccess access)
            throws InterruptedException {
        OpenCluster cluster = pods.fit(set, drill, policy);
        if (drill.secondaryStores().isEmpty()) {
            return cluster;
        }
        List<SecondaryStore> secondary = new ArrayList<>();
        boolean opened = false;
        try {
            SiteSnapshot snapshot = inspect(access);
            boolean sole = SoleServerCluster.is(snapshot);
            SoleServerCluster withoutEtcd = new SoleServerCluster(context, this.cluster, snapshot, access);
            if (!sole) {
                requireEtcd(snapshot);
            }
            List<SiteServer> servers = sole
                    ? List.of(withoutEtcd.server())
                    : servers(snapshot, new EtcdEndpoints(access).members(snapshot));
            requireSurveys(snapshot, servers);
            DrillReadiness.requireBothRoles(drill, snapshot);
            new DrillReadiness(this.cluster.name(), access, servers).require(drill);
            List<Member> members = servers.stream()
                    .map(server -> new Member(server.node(), server.node(), server.client()))
                    .toList();
            for (String word : drill.secondaryStores()) {
                if (sole) {
                    withoutEtcd.secondary(word, servers.getFirst()).ifPresent(secondary::add);
                    continue;
                }
                EtcdStore etcd = EtcdStore.withoutHttp(members, keys(snapshot));
                Store store = inLanguage(word, etcd, members, servers, access);
                secondary.add(new SecondaryStore(store, members, timers(snapshot)));
                VoterCheck.require(etcd, members, statusCommand());
                StatusProbe.pollAll(store, members, System.nanoTime(), DEADLINE);
            }
            ClusterStateSource stateSource = new KubernetesStateSource(
                    this.cluster.kubeconfig(),
                    ApiStores.servers(servers, access),
                    List.of(set.namespace(), PodStore.NAMESPACE));
            opened = true;
            return new OpenCluster(new RunContext(cluster.site(), cluster.store(), secondary, stateSource));
        } finally {
            if (!opened) {
                secondary.forEach(each -> each.store().close());
                cluster.store().close();
            }
        }
    }

    @Override
    public OpenCluster open(String store) throws InterruptedException {
        return StoreKind.of(store) == StoreKind.POSTGRES
                ? pods((cluster, access) -> cluster.inspect(set))
                : open(store, FaultPolicy.inspecting(), null);
    }

    private OpenCluster open(String store, FaultPolicy policy, @Nullable Drill drill) throws InterruptedException {
        NodeAccess access = nodeAccess();
        boolean opened = false;
        try {
            SiteSnapshot snapshot = inspect(access);
            if (SoleServerCluster.is(snapshot)) {
                OpenCluster sole = new SoleServerCluster(context, cluster, snapshot, access).open(store, policy, drill);
                opened = true;
                return sole;
            }
            requireEtcd(snapshot);
            EtcdKeys keys = keys(snapshot);
            List<SiteServer> servers = servers(snapshot, new EtcdEndpoints(access).members(snapshot));
            requireSurveys(snapshot, servers);
            if (drill != null) {
                DrillReadiness.requireBothRoles(drill, snapshot);
                new DrillReadiness(cluster.name(), access, servers).require(drill);
            }
            ServerSite site = new ServerSite(
                    identity(servers).including(drill),
                    ServerUnit.K3S,
                    servers,
                    timers(snapshot),
                    access,
                    policy,
                    context.person(),
                    context.state().recoveries());
            EtcdStore etcd = EtcdStore.withoutHttp(site.members(), keys, new EtcdMetricsPorts(access));
            VoterCheck.require(etcd, site.members(), statusCommand());
            // Perform the TLS and gRPC handshakes now, so that later queries do not spend their deadlines on them.
            StatusProbe.pollAll(etcd, site.members(), System.nanoTime(), DEADLINE);
            Store client = inLanguage(store, etcd, site.members(), servers, access);
            opened = true;
            return new OpenCluster(site, client);
        } finally {
            if (!opened) {
                access.close();
            }
        }
    }

    /** Returns the voters, and the nodes with open faults in pods. */
    @Override
    public ServerSite nodes() {
        List<SiteServer> servers = voters(context.registry().nodes(cluster.name()));
        Stream<String> broken = Ledger.openIn(context.state().ledger()).stream()
                .filter(intent -> intent.site().equals(cluster.name()))
                .map(intent -> intent.node());
        List<String> nodes = Stream.concat(servers.stream().map(SiteServer::node), broken)
                .distinct()
                .toList();
        return new ServerSite(
                new ServerSite.Identity(cluster.name(), cluster.kubeconfig().cluster(), nodes),
                ServerUnit.K3S,
                servers,
                null,
                nodeAccess(),
                FaultPolicy.inspecting(),
                ManualStep.unattended(),
                context.state().recoveries());
    }

    /** The only server of a cluster counts as a voter also without etcd: the cluster stops with it. */
    private static List<SiteServer> voters(List<KnownNode> nodes) {
        boolean sole = nodes.stream().filter(KnownNode::server).count() == 1;
        return nodes.stream()
                .filter(node -> node.server() && (sole || node.member() != null))
                .map(node -> new SiteServer(
                        node.name(),
                        address(node),
                        EtcdEndpoints.uri(address(node), CLIENT_PORT),
                        node.lastLayout().data()))
                .toList();
    }

    /**
     * Opens the PostgreSQL servers in pods, in any state.
     *
     * @throws UserException if there are none that Muster may use, or if they cannot be reached
     * @throws ClusterException if no API server answers
     */
    public PodCluster.ConnectedSite pods() throws InterruptedException {
        return pods((cluster, access) -> cluster.reach(set));
    }

    /** Opens the servers in pods. The result must close the access to their nodes. */
    private interface PodOpener<T> {
        T of(PodCluster cluster, NodeAccess access) throws InterruptedException;
    }

    private <T> T pods(PodOpener<T> opening) throws InterruptedException {
        NodeAccess access = nodeAccess();
        boolean done = false;
        try {
            T opened = opening.of(pods(access), access);
            done = true;
            return opened;
        } finally {
            if (!done) {
                access.close();
            }
        }
    }

    private PodCluster pods(NodeAccess access) throws InterruptedException {
        SiteSnapshot snapshot = inspect(access);
        List<KnownNode> nodes = snapshot.nodes();
        List<SiteServer> voters = voters(nodes).stream()
                .map(voter -> new SiteServer(
                        voter.node(),
                        voter.address(),
                        voter.inner(),
                        voter.client(),
                        voter.data(),
                        snapshot.surveys().get(voter.node())))
                .toList();
        return new PodCluster(
                new PodSite.PodPlace(identity(voters), voters, set),
                new PodSearch(new ApiServers(cluster.kubeconfig(), ApiAddresses.of(cluster.kubeconfig(), nodes))),
                access,
                context.environment());
    }

    /** Returns the store with this ID. All stores use the same etcd client to find the leader. */
    private Store inLanguage(
            String store, EtcdStore etcd, List<Member> members, List<SiteServer> servers, NodeAccess access)
            throws InterruptedException {
        return StoreKind.of(store) == StoreKind.ETCD
                ? etcd
                : ApiStores.of(
                        store,
                        new KubernetesStore(cluster.kubeconfig(), ApiStores.servers(servers, access), etcd, members),
                        servers);
    }

    private ServerSite.Identity identity(List<SiteServer> servers) {
        return new ServerSite.Identity(
                cluster.name(),
                cluster.kubeconfig().cluster(),
                servers.stream().map(SiteServer::node).toList());
    }

    private NodeAccess nodeAccess() {
        NodeAccess access = NodeAccessFactory.of(context, cluster);
        if (access == null) {
            throw new UserException(
                    SiteError.NO_NODE_ACCESS.with(cluster.name()),
                    Suggestion.of(
                            "muster site remove %s && muster site add %s --kubeconfig FILE --context NAME --ssh CONFIG (or --agent)",
                            cluster.name(), cluster.name()));
        }
        return access;
    }

    private SiteSnapshot inspect(NodeAccess access) throws InterruptedException {
        List<KnownNode> known = cluster.added() ? context.registry().nodes(cluster.name()) : List.of();
        Kubeconfig kubeconfig = cluster.kubeconfig();
        try (SiteInspector inspector = new SiteInspector(cluster.name(), kubeconfig, access, known)) {
            SiteSnapshot snapshot = inspector.inspect();
            snapshot.requireWellFormed();
            if (cluster.added() && snapshot.api() != null) {
                context.registry().remember(cluster.name(), snapshot.nodes());
            }
            return snapshot;
        }
    }

    private void requireEtcd(SiteSnapshot snapshot) {
        Datastore datastore = snapshot.datastore();
        switch (datastore.kind()) {
            case EMBEDDED_ETCD -> {}
            case UNKNOWN ->
                throw new ClusterException(SiteError.DATASTORE_UNKNOWN.with(cluster.name(), snapshot.apiDescription()));
            case SQLITE, EXTERNAL_POSTGRES, EXTERNAL_MYSQL, EXTERNAL_ETCD, EXTERNAL, NOT_ETCD ->
                throw new UserException(
                        SiteError.NO_EMBEDDED_ETCD.with(cluster.name(), datastore.description()), statusCommand());
        }
    }

    private EtcdKeys keys(SiteSnapshot snapshot) {
        EtcdCertificates certificates = snapshot.certificates();
        if (certificates == null) {
            throw new UserException(
                    SiteError.CERTIFICATE_UNREADABLE.with(
                            cluster.name(),
                            String.join("; ", snapshot.failures().values())),
                    statusCommand());
        }
        return new EtcdKeys(
                certificates.origin(), certificates.authority(), certificates.certificate(), certificates.key());
    }

    private static List<SiteServer> servers(SiteSnapshot snapshot, List<Member> members) {
        List<SiteServer> servers = new ArrayList<>();
        for (Member member : members) {
            KnownNode node = snapshot.nodes().stream()
                    .filter(each -> each.name().equals(member.node()))
                    .findFirst()
                    .orElseThrow();
            NodeSurvey survey = snapshot.surveys().get(node.name());
            servers.add(new SiteServer(
                    node.name(),
                    address(node),
                    address(node),
                    member.client(),
                    survey == null ? node.lastLayout().data() : survey.data(),
                    survey));
        }
        return servers;
    }

    static String address(KnownNode node) {
        return Objects.requireNonNullElse(
                node.memberAddress(), Objects.requireNonNullElse(node.address(), node.name()));
    }

    private void requireSurveys(SiteSnapshot snapshot, List<SiteServer> servers) {
        String failures = servers.stream()
                .map(server -> snapshot.failures().get(server.node()))
                .filter(Objects::nonNull)
                .collect(Collectors.joining("; "));
        if (!failures.isEmpty()) {
            throw new UserException(SiteError.DRILLS_NOT_ALLOWED.with(failures), statusCommand());
        }
    }

    /** Returns the timers that all servers use. */
    private Timers timers(SiteSnapshot snapshot) {
        List<Timers> timers = snapshot.surveys().values().stream()
                .filter(survey -> survey.member() != null)
                .map(NodeSurvey::timers)
                .distinct()
                .toList();
        if (timers.size() != 1) {
            throw new UserException(
                    SiteError.DIFFERENT_TIMERS.with(cluster.name()),
                    "give every server the same --etcd-arg=heartbeat-interval and election-timeout");
        }
        return timers.getFirst();
    }

    private Suggestion statusCommand() {
        return Suggestion.of("muster status --site %s", cluster.name());
    }
}
