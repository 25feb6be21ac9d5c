package muster.sites.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.engine.json.DeprecatedField;
import muster.engine.json.FormatVersion;
import muster.engine.run.monitor.ClusterStatus;
import muster.kubernetes.postgres.PostgresPod;
import muster.kubernetes.status.Datastore;
import muster.kubernetes.status.SiteStatus;
import muster.postgres.status.PostgresStatus;
import org.jspecify.annotations.Nullable;

/**
 * The JSON output of {@code muster status}, in one shape for every kind of site. {@code status.schema.json} is generated from it.
 *
 * @param site the site's name; "lab" for the lab, "addresses" for servers that were given by their addresses
 * @param exit the exit code for this site: 0 healthy, 1 degraded or worse, 2 healthy except for parts that could not be checked, 3 if
 *     nothing answers
 * @param nodes the nodes, as far as they were asked
 * @param etcd the status of etcd; null if there is none, or if it was not asked
 * @param postgres the PostgreSQL clusters
 * @param k3s what only K3s has; null for other sites
 * @param sharedNodes describes the members and servers that share a node
 * @param findings the problems beyond those of the stores
 * @param warnings what will be a problem in more than a day, beyond the stores; it does not change the exit code
 * @param notChecked what could not be checked, and why; includes {@code notExamined}, and the stores' own lists after their names
 * @param notExamined what this kind of look does not see, beyond the stores; it does not change the exit code
 * @param next suggested commands beyond those of the stores
 */
@FormatVersion(1)
public record StatusDocument(
        String site,
        int exit,
        List<Node> nodes,
        @Nullable ClusterStatus etcd,
        List<Postgres> postgres,
        @Nullable K3s k3s,
        List<String> sharedNodes,
        List<String> findings,
        List<String> warnings,
        List<String> notChecked,
        List<String> notExamined,
        List<String> next) {

    public StatusDocument {
        nodes = List.copyOf(nodes);
        postgres = List.copyOf(postgres);
        sharedNodes = List.copyOf(sharedNodes);
        findings = List.copyOf(findings);
        warnings = List.copyOf(warnings);
        notChecked = Stream.of(notChecked, notExamined, ofStores(etcd, postgres))
                .flatMap(List::stream)
                .distinct()
                .toList();
        notExamined = List.copyOf(notExamined);
        next = List.copyOf(next);
    }

    /** Returns what this look should have seen beyond the stores, and did not. */
    public List<String> missed() {
        List<String> others = ofStores(etcd, postgres);
        return notChecked.stream()
                .filter(text -> !notExamined.contains(text) && !others.contains(text))
                .toList();
    }

    private static List<String> ofStores(@Nullable ClusterStatus etcd, List<Postgres> postgres) {
        List<String> all = new ArrayList<>();
        if (etcd != null) {
            etcd.notChecked().forEach(text -> all.add("etcd: " + text));
        }
        for (Postgres cluster : postgres) {
            String name = cluster.pods().isEmpty() ? "PostgreSQL" : "PostgreSQL " + cluster.name();
            PostgresStatus servers = cluster.servers();
            Stream.concat(
                            cluster.notChecked().stream(),
                            servers == null ? Stream.empty() : servers.notChecked().stream())
                    .forEach(text -> all.add(name + ": " + text));
        }
        return all;
    }

    @DeprecatedField(use = "k3s.context")
    @Nullable
    String context() {
        return k3s == null ? null : k3s.context();
    }

    @DeprecatedField(use = "k3s.server")
    @Nullable
    String server() {
        return k3s == null ? null : k3s.server();
    }

    @DeprecatedField(use = "k3s.version")
    @Nullable
    String version() {
        return k3s == null ? null : k3s.version();
    }

    @DeprecatedField(use = "k3s.summary")
    @Nullable
    String summary() {
        return k3s == null ? null : k3s.summary();
    }

    @DeprecatedField(use = "k3s.datastore")
    @Nullable
    Datastore datastore() {
        return k3s == null ? null : k3s.datastore();
    }

    @DeprecatedField(use = "k3s.tolerance")
    @Nullable
    String tolerance() {
        return k3s == null ? null : k3s.tolerance();
    }

    @DeprecatedField(use = "k3s.leases")
    @Nullable
    List<SiteStatus.LeaseRow> leases() {
        return k3s == null ? null : k3s.leases();
    }

    @DeprecatedField(use = "sharedNodes")
    List<String> fates() {
        return sharedNodes;
    }

    @DeprecatedField(use = "notChecked")
    List<String> unseen() {
        return notChecked;
    }

    @DeprecatedField(use = "nodes")
    @Nullable
    List<HostsStatus.UnitRow> units() {
        return k3s != null || nodes.isEmpty()
                ? null
                : nodes.stream()
                        .map(node -> new HostsStatus.UnitRow(
                                node.node(),
                                node.unit(),
                                Objects.requireNonNull(node.state()),
                                node.process(),
                                Objects.requireNonNull(node.restarts())))
                        .toList();
    }

    /**
     * A systemd unit on a node.
     *
     * @param node the node's name
     * @param unit the unit's name without {@code .service}
     * @param state the state that systemd reports; null if it was not asked
     * @param process the main process; null if there is none, or if it was not asked
     * @param restarts how often systemd restarted the unit; null if it was not asked
     * @param ready the status of the Kubernetes condition {@code Ready}; null if there is none
     * @param heartbeatSeconds the time since the kubelet last renewed its lease; null if there is none
     * @param member the name of its etcd member; null if it has none, or if it was not asked
     * @param voter the Kubernetes condition {@code EtcdIsVoter}; null if there is none
     */
    public record Node(
            String node,
            String unit,
            @Nullable String state,
            @Nullable Long process,
            @Nullable Long restarts,
            @Nullable String ready,
            @Nullable Long heartbeatSeconds,
            @Nullable String member,
            SiteStatus.@Nullable VoterRow voter) {

        /** The unit of a K3s server. */
        public static final String SERVER = "k3s";

        @DeprecatedField(use = "unit")
        boolean server() {
            return unit.equals(SERVER);
        }
    }

    /**
     * A PostgreSQL cluster.
     *
     * @param name its name
     * @param manager what manages it; null if nothing does
     * @param primary the pod that the manager reports as the primary; null if there is none
     * @param notes other information from the manager
     * @param pods its pods; empty if it does not run in pods
     * @param servers the status that the servers report; null if they were not asked
     * @param findings the problems beyond those that the servers report
     * @param notChecked what could not be checked, and why
     */
    public record Postgres(
            String name,
            @Nullable String manager,
            @Nullable String primary,
            List<String> notes,
            List<PostgresPod> pods,
            @Nullable PostgresStatus servers,
            List<String> findings,
            List<String> notChecked) {
        public Postgres {
            notes = List.copyOf(notes);
            pods = List.copyOf(pods);
            findings = List.copyOf(findings);
            notChecked = List.copyOf(notChecked);
        }

        @DeprecatedField(use = "manager")
        @Nullable
        String keeper() {
            return manager;
        }

        @DeprecatedField(use = "notes")
        List<String> words() {
            return notes;
        }

        @DeprecatedField(use = "notChecked")
        List<String> unseen() {
            return notChecked;
        }

        /** Returns the exit code for this cluster: 0, 1 or 2 as for a site. */
        public int exit() {
            int reported = servers == null ? 0 : servers.exit();
            if (!findings.isEmpty() || reported == 1 || reported == 3) {
                return 1;
            }
            return notChecked.isEmpty() ? reported : 2;
        }
    }

    /**
     * What only K3s has.
     *
     * @param summary the cluster's state in a few words
     * @param context the kubeconfig's context
     * @param server the URL of the API server that responded; null if none did
     * @param version the version of that server; null if none responded
     * @param datastore the datastore, and which drills it permits
     * @param tolerance a description of the failures that the cluster tolerates
     * @param leases the leases of the control plane
     */
    public record K3s(
            String summary,
            String context,
            @Nullable String server,
            @Nullable String version,
            Datastore datastore,
            String tolerance,
            List<SiteStatus.LeaseRow> leases) {
        public K3s {
            leases = List.copyOf(leases);
        }
    }

    /** Describes the lab, or servers that were given by their addresses. */
    public static StatusDocument of(String site, StoreStatuses status) {
        return new StatusDocument(
                site,
                status.exit(),
                List.of(),
                status.etcd(),
                servers(status.postgres()),
                null,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    /** Describes plain hosts. */
    public static StatusDocument of(HostsStatus status) {
        return new StatusDocument(
                status.site(),
                status.exit(),
                status.units().stream()
                        .map(row -> new Node(
                                row.host(), row.unit(), row.state(), row.pid(), row.restarts(), null, null, null, null))
                        .toList(),
                status.etcd(),
                servers(status.postgres()),
                null,
                status.sharedNodes(),
                status.findings(),
                List.of(),
                status.notChecked(),
                List.of(),
                status.next());
    }

    /**
     * Describes a K3s cluster.
     *
     * @param postgres the PostgreSQL clusters in its pods
     * @param sharedNodes describes the members and servers that share a node
     * @param more what else could not be checked
     */
    public static StatusDocument of(
            SiteStatus status, List<Postgres> postgres, List<String> sharedNodes, List<String> more) {
        return new StatusDocument(
                status.site(),
                exit(status, postgres, more),
                status.nodes().stream()
                        .map(row -> new Node(
                                row.node(),
                                row.server() ? Node.SERVER : "k3s-agent",
                                row.unit(),
                                null,
                                row.restarts(),
                                row.ready(),
                                row.heartbeatSeconds(),
                                row.member(),
                                row.voter()))
                        .toList(),
                status.etcd(),
                postgres,
                new K3s(
                        status.summary(),
                        status.context(),
                        status.server(),
                        status.version(),
                        status.datastore(),
                        status.tolerance(),
                        status.leases()),
                sharedNodes,
                status.findings(),
                status.warnings(),
                Stream.concat(status.notChecked().stream(), more.stream()).toList(),
                status.notExamined(),
                status.next());
    }

    private static int exit(SiteStatus status, List<Postgres> postgres, List<String> more) {
        int exit = status.exit();
        if (exit == 1 || exit == 3) {
            return exit;
        }
        return postgres.stream().map(Postgres::exit).reduce(more.isEmpty() ? exit : 2, StoreStatuses::worse);
    }

    private static List<Postgres> servers(@Nullable PostgresStatus status) {
        return status == null
                ? List.of()
                : List.of(new Postgres(status.site(), null, null, List.of(), List.of(), status, List.of(), List.of()));
    }
}
