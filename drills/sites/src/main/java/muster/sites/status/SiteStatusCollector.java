package muster.sites.status;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.cluster.DataDisk;
import muster.engine.member.Member;
import muster.engine.member.Timers;
import muster.engine.run.monitor.ClusterStatus;
import muster.engine.run.monitor.Endpoints;
import muster.etcd.EtcdHosts;
import muster.etcd.EtcdInspector;
import muster.etcd.EtcdKeys;
import muster.etcd.EtcdStore;
import muster.etcd.ListedEtcdMember;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.status.EtcdCertificates;
import muster.kubernetes.status.EtcdEndpoints;
import muster.kubernetes.status.KnownNode;
import muster.kubernetes.status.ListedMember;
import muster.kubernetes.status.NodeSurvey;
import muster.kubernetes.status.SiteInspector;
import muster.kubernetes.status.SiteSnapshot;
import muster.sites.EtcdMetricsPorts;
import muster.sites.K3sCluster;
import muster.sites.NodeAccessFactory;
import muster.sites.SiteContext;
import org.jspecify.annotations.Nullable;

/** Collects the status of a K3s site from its API, its servers, and each of its etcd members. It can be queried repeatedly. */
public final class SiteStatusCollector implements AutoCloseable {

    /** Long enough for members behind a tunnel. */
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    private final SiteContext context;
    private final K3sCluster cluster;
    private final @Nullable NodeAccess access;
    private final @Nullable EtcdEndpoints etcdEndpoints;
    private final SiteInspector site;
    private @Nullable EtcdStore store;
    private @Nullable EtcdInspector etcd;
    private List<Member> asked = List.of();
    private List<Member> others = List.of();
    private volatile Set<String> surveyed = Set.of();

    public SiteStatusCollector(SiteContext context, K3sCluster cluster) {
        this.context = context;
        this.cluster = cluster;
        access = NodeAccessFactory.of(context, cluster);
        etcdEndpoints = access == null ? null : new EtcdEndpoints(access);
        List<KnownNode> known = cluster.added() ? context.registry().nodes(cluster.name()) : List.of();
        site = new SiteInspector(cluster.name(), cluster.kubeconfig(), access, known);
    }

    /** Queries the API and the servers, and returns the result without a diagnosis. */
    public SiteSnapshot survey() throws InterruptedException {
        SiteSnapshot snapshot = site.inspect();
        if (cluster.added() && snapshot.api() != null && snapshot.wellFormed()) {
            context.registry().remember(cluster.name(), snapshot.nodes());
        }
        return snapshot;
    }

    /**
     * All collected data, before the diagnosis.
     *
     * @param snapshot the answers of the API and the servers
     * @param etcd the answers of the etcd members; null if they were not queried
     * @param listed the members in etcd's own member list; empty if it could not be read
     */
    public record CollectedStatus(
            SiteSnapshot snapshot, @Nullable ClusterStatus etcd, List<ListedMember> listed) {
        public CollectedStatus {
            listed = List.copyOf(listed);
        }
    }

    /** Returns the access to the nodes; null if there is none. */
    @Nullable
    public NodeAccess nodeAccess() {
        return access;
    }

    /** Collects the data with the usual deadline. */
    public CollectedStatus seen() throws InterruptedException {
        return seen(DEADLINE);
    }

    /**
     * Collects the data.
     *
     * @param deadline how long an etcd member may take for each response
     */
    public CollectedStatus seen(Duration deadline) throws InterruptedException {
        SiteSnapshot snapshot = survey();
        EtcdCertificates certificates = snapshot.certificates();
        List<Member> members =
                etcdEndpoints == null || certificates == null ? List.of() : etcdEndpoints.members(snapshot);
        if (members.isEmpty() || expired(snapshot)) {
            return new CollectedStatus(snapshot, null, List.of());
        }
        EtcdInspector inspector = inspector(snapshot, members);
        Map<String, DataDisk> disks = new HashMap<>();
        snapshot.surveys()
                .forEach((node, survey) -> Optional.ofNullable(survey.disk()).ifPresent(disk -> disks.put(node, disk)));
        EtcdHosts hosts = new EtcdHosts(disks, true);
        surveyed = Set.copyOf(snapshot.surveys().keySet());
        ClusterStatus status = inspector.inspect(deadline, hosts);
        List<ListedEtcdMember> listed = inspector.listed();
        List<Member> found = withoutNode(snapshot, listed);
        if (!listed.isEmpty() && !found.equals(others)) {
            others = found;
            inspector = inspector(snapshot, members);
            status = inspector.inspect(deadline, hosts);
        }
        return new CollectedStatus(
                snapshot,
                status,
                listed.stream()
                        .map(each -> new ListedMember(each.name(), each.learner()))
                        .toList());
    }

    /** Returns whether the certificates for etcd have expired. The diagnosis reports that, beside all that needs no etcd. */
    private static boolean expired(SiteSnapshot snapshot) {
        String origin = Objects.requireNonNull(snapshot.certificates()).origin();
        NodeSurvey survey = snapshot.surveys().get(origin.substring(0, origin.indexOf(':')));
        return survey != null && survey.etcdAccessExpired();
    }

    /** Returns the inspector of these members, and of those that only etcd's own list has. */
    private EtcdInspector inspector(SiteSnapshot snapshot, List<Member> members) {
        List<Member> all = Stream.concat(members.stream(), others.stream()).toList();
        EtcdInspector current = etcd;
        if (current == null || !all.equals(asked)) {
            EtcdCertificates certificates = Objects.requireNonNull(snapshot.certificates());
            if (store == null) {
                EtcdMetricsPorts ports = new EtcdMetricsPorts(Objects.requireNonNull(access));
                store = EtcdStore.withoutHttp(
                        members,
                        new EtcdKeys(
                                certificates.origin(),
                                certificates.authority(),
                                certificates.certificate(),
                                certificates.key()),
                        // Only a server that was reached gets a tunnel. A member without a node has any name.
                        member -> surveyed.contains(member.node()) ? ports.of(member) : Optional.empty());
            }
            current = new EtcdInspector(
                    new Endpoints(cluster.name(), all, timers(snapshot)),
                    store,
                    EtcdSiteCommands.k3s(cluster.name(), certificates.origin()));
            asked = all;
            etcd = current;
        }
        return current;
    }

    /** Returns the members that belong to no node, if they were started. */
    private static List<Member> withoutNode(SiteSnapshot snapshot, List<ListedEtcdMember> listed) {
        return listed.stream()
                .filter(each -> !each.clients().isEmpty())
                .filter(each ->
                        snapshot.nodes().stream().noneMatch(node -> each.name().equals(snapshot.member(node))))
                .map(each -> new Member(
                        each.name(), each.name(), URI.create(each.clients().getFirst())))
                .toList();
    }

    /** Returns the timers that all queried servers use; null if they differ. */
    private static @Nullable Timers timers(SiteSnapshot snapshot) {
        List<Timers> timers = snapshot.surveys().values().stream()
                .map(NodeSurvey::timers)
                .distinct()
                .toList();
        return timers.size() == 1 ? timers.getFirst() : null;
    }

    @Override
    public void close() {
        if (store != null) {
            store.close();
        }
        site.close();
        if (access != null) {
            access.close();
        }
    }
}
