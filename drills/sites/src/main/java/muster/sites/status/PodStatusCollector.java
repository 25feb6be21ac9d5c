package muster.sites.status;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.member.Member;
import muster.engine.run.monitor.Endpoints;
import muster.kubernetes.ClusterFacts;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.postgres.LoginSecret;
import muster.kubernetes.postgres.PodTunnels;
import muster.kubernetes.postgres.PostgresDiscovery;
import muster.kubernetes.postgres.PostgresGroup;
import muster.kubernetes.postgres.PostgresManager;
import muster.kubernetes.postgres.PostgresPod;
import muster.kubernetes.status.SiteSnapshot;
import muster.kubernetes.status.SiteStatus;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.RetentionSettings;
import muster.postgres.status.PostgresInspector;
import muster.postgres.status.PostgresStatus;
import muster.sites.K3sCluster;
import muster.sites.SiteContext;
import org.jspecify.annotations.Nullable;

/**
 * Collects the status of PostgreSQL clusters in pods from the Kubernetes API, from their managers, and from each server. It can be queried
 * repeatedly.
 */
public final class PodStatusCollector implements AutoCloseable {

    private static final Duration DEADLINE = Duration.ofSeconds(2);
    private static final String RUNNING = "Running";

    /** The role and the database in Muster's own manifest. */
    private static final String OWN = "muster";

    private final SiteContext context;
    private final K3sCluster cluster;
    private final @Nullable PodSet named;
    private final @Nullable NodeAccess nodes;
    private final Map<String, CachedInspector> asked = new HashMap<>();
    private @Nullable URI server;
    private @Nullable PodTunnels podTunnels;

    /** The servers of a cluster and their inspector, which is reused until the servers change. */
    private record CachedInspector(List<Member> members, RetentionSettings keeping, PostgresInspector inspector) {}

    /**
     * @param context the state folder, terminal, environment and arguments
     * @param cluster the site
     * @param named the only cluster for which the operator's credentials may be used; null for none
     * @param nodes the access to the nodes, which tell the free space; null if there is none. This object does not close it
     */
    public PodStatusCollector(
            SiteContext context, K3sCluster cluster, @Nullable PodSet named, @Nullable NodeAccess nodes) {
        this.nodes = nodes;
        this.named = named;
        this.context = context;
        this.cluster = cluster;
    }

    /** Adds the PostgreSQL clusters to the status of a site, and the risks of servers that share a node. */
    public StatusDocument report(SiteSnapshot snapshot, SiteStatus status) throws InterruptedException {
        ClusterFacts api = snapshot.api();
        if (api == null) {
            return StatusDocument.of(
                    status,
                    List.of(),
                    List.of(),
                    List.of("PostgreSQL in pods: only the API lists pods; on a node: k3s crictl ps --name postgres"));
        }
        PodTunnels open = podTunnels(api.server());
        PostgresDiscovery discovery = open.inspect(api.now());
        List<StatusDocument.Postgres> clusters = new ArrayList<>();
        for (PostgresGroup group : discovery.groups()) {
            clusters.add(status(group, open));
        }
        List<String> unseen = new ArrayList<>(discovery.notChecked().stream()
                .map(text -> "PostgreSQL in pods: " + text)
                .toList());
        if (named != null
                && discovery.groups().stream().noneMatch(group -> group.title().equals(named.toString()))) {
            unseen.add("PostgreSQL in pods: no cluster is called %s; next: muster status --site %s"
                    .formatted(named, cluster.name()));
        }
        return StatusDocument.of(status, clusters, sharedNodeRisks(status, clusters), unseen);
    }

    private PodTunnels podTunnels(URI answers) {
        PodTunnels open = podTunnels;
        if (open == null || !answers.equals(server)) {
            close();
            server = answers;
            open = new PodTunnels(cluster.kubeconfig(), answers);
            podTunnels = open;
        }
        return open;
    }

    private StatusDocument.Postgres status(PostgresGroup group, PodTunnels open) throws InterruptedException {
        List<String> findings = new ArrayList<>(group.findings());
        List<String> unseen = new ArrayList<>(group.notChecked());
        List<PostgresPod> running = new ArrayList<>();
        for (PostgresPod pod : group.pods()) {
            if (pod.address() == null || !pod.phase().equals(RUNNING)) {
                findings.add("%s does not run: %s".formatted(pod.name(), pod.phase()));
            } else {
                running.add(pod);
            }
        }
        PostgresStatus servers = ask(group, running, open, unseen);
        String primary = servers == null ? null : servers.primary();
        if (primary != null && group.primary() != null && !primary.equals(group.primary())) {
            findings.add("%s names %s as the primary, but %s reports that it is the primary"
                    .formatted(group.manager().title(), group.primary(), primary));
        }
        return new StatusDocument.Postgres(
                group.title(),
                group.manager().title(),
                group.primary(),
                group.notes(),
                group.pods(),
                servers,
                findings,
                unseen);
    }

    private @Nullable PostgresStatus ask(
            PostgresGroup group, List<PostgresPod> running, PodTunnels open, List<String> unseen)
            throws InterruptedException {
        if (running.isEmpty()) {
            return null;
        }
        Optional<PostgresAccess> access = access(group, open);
        if (access.isEmpty()) {
            unseen.add("status of each server: no credentials were given; next: " + credentials(group));
            return null;
        }
        try {
            PostgresStatus status =
                    inspector(group, running, open, access.get()).inspect(DEADLINE);
            if (!status.refused()) {
                return status;
            }
            String why = status.findings().getFirst().message();
            // This is the end of the server's error if its pg_hba.conf accepts only TLS connections.
            String encrypted = why.contains("no encryption") ? "PGSSLMODE=require " : "";
            unseen.add("status of each server: %s; next: %s%s".formatted(why, encrypted, credentials(group)));
        } catch (ClusterException e) {
            unseen.add("status of each server: " + e.getMessage());
        }
        return null;
    }

    private PostgresInspector inspector(
            PostgresGroup group, List<PostgresPod> running, PodTunnels open, PostgresAccess access) {
        String database = group.manager().kind() == PostgresManager.Kind.MUSTER
                ? OWN
                : context.environment().getOrDefault("PGDATABASE", "postgres");
        List<Member> members = running.stream()
                .map(pod -> new Member(
                        pod.name(),
                        Objects.requireNonNullElse(pod.node(), ""),
                        URI.create("postgresql://127.0.0.1:%d/%s"
                                .formatted(open.forward(group.namespace(), pod), database))))
                .toList();
        CachedInspector cached = asked.get(group.title());
        RetentionSettings keeping = keeping(group, running);
        if (cached != null
                && cached.members().equals(members)
                && cached.keeping().equals(keeping)) {
            return cached.inspector();
        }
        if (cached != null) {
            cached.inspector().close();
        }
        PostgresInspector inspector = new PostgresInspector(
                new Endpoints(group.title(), members, null),
                access,
                keeping,
                new PodCommands(cluster.name(), group),
                pod -> Optional.ofNullable(nodes).map(each -> each.shell(pod.node())));
        asked.put(group.title(), new CachedInspector(members, keeping, inspector));
        return inspector;
    }

    private static RetentionSettings keeping(PostgresGroup group, List<PostgresPod> running) {
        Map<String, String> addresses = new HashMap<>();
        running.forEach(pod -> addresses.put(Objects.requireNonNull(pod.address()), pod.name()));
        return new RetentionSettings(
                addresses,
                group.service(),
                group.manager().promotes() && group.findings().isEmpty()
                        ? group.manager().title()
                        : "");
    }

    /**
     * Returns the credentials for a cluster. For Muster's own manifest, they come from its Secret. The operator's credentials are used only
     * for the cluster that the operator named. Otherwise, anyone who can create a pod could obtain them.
     */
    private Optional<PostgresAccess> access(PostgresGroup group, PodTunnels open) {
        return open.password(group)
                .map(password -> new PostgresAccess(OWN, password))
                .or(() -> given(context.environment(), named, group.title()));
    }

    /**
     * Returns the operator's credentials; empty if they are for a different cluster.
     *
     * @param environment the environment with the credentials
     * @param named the cluster that the operator named
     * @param found the cluster that was found, as {@code NAMESPACE/NAME}
     */
    public static Optional<PostgresAccess> given(
            Map<String, String> environment, @Nullable PodSet named, String found) {
        return named != null && found.equals(named.toString()) && environment.containsKey("PGUSER")
                ? Optional.of(PostgresAccess.ofEnvironment(environment))
                : Optional.empty();
    }

    private Suggestion credentials(PostgresGroup group) {
        ShellCommand status =
                ShellCommand.of("muster", "status", "--site", cluster.name(), "--statefulset", group.title());
        LoginSecret login = group.login();
        return login == null
                ? Suggestion.of("PGUSER=NAME PGPASSWORD=PASSWORD %s", status)
                : Suggestion.of("%s %s", login.environment(group.namespace()), status);
    }

    private static List<String> sharedNodeRisks(SiteStatus status, List<StatusDocument.Postgres> clusters) {
        Map<String, String> members = SharedNodeRisks.members(status.etcd());
        for (SiteStatus.NodeRow node : status.nodes()) {
            if (node.member() != null) {
                members.putIfAbsent(node.node(), "member");
            }
        }
        List<SharedNodeRisks.Server> servers = new ArrayList<>();
        for (StatusDocument.Postgres cluster : clusters) {
            for (PostgresPod pod : cluster.pods()) {
                String node = pod.node();
                if (node != null) {
                    servers.add(new SharedNodeRisks.Server(cluster.name(), pod.name(), node, role(cluster, pod)));
                }
            }
        }
        return SharedNodeRisks.of(members, servers);
    }

    /** Returns the role that a server reports, or else the role that its manager reports. */
    private static String role(StatusDocument.Postgres cluster, PostgresPod pod) {
        PostgresStatus servers = cluster.servers();
        if (servers != null) {
            for (PostgresStatus.Row row : servers.servers()) {
                if (row.server().equals(pod.name()) && row.answers()) {
                    return row.state();
                }
            }
        }
        if (pod.name().equals(cluster.primary())) {
            return "primary";
        }
        return Objects.requireNonNullElse(pod.role(), "server");
    }

    @Override
    public void close() {
        asked.values().forEach(each -> each.inspector().close());
        asked.clear();
        if (podTunnels != null) {
            podTunnels.close();
            podTunnels = null;
        }
    }
}
