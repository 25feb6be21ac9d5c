package muster.sites;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.engine.fault.RequestedSwitchover;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.run.monitor.StatusProbe;
import muster.kubernetes.ApiServers;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.pods.PodReadiness;
import muster.kubernetes.postgres.CloudNativePgSwitchover;
import muster.kubernetes.postgres.LoginSecret;
import muster.kubernetes.postgres.ManagedCluster;
import muster.kubernetes.postgres.ManagedPod;
import muster.kubernetes.postgres.ManagerRefusal;
import muster.kubernetes.postgres.PostgresGroup;
import muster.kubernetes.postgres.PostgresManager;
import muster.kubernetes.site.CloudNativePgSwitchoverFault;
import muster.kubernetes.site.FaultPolicy;
import muster.kubernetes.site.ManagedServer;
import muster.kubernetes.site.ManagedSite;
import muster.kubernetes.site.ManagerSwitchover;
import muster.kubernetes.site.PatroniSwitchoverFault;
import muster.kubernetes.site.PodSite;
import muster.postgres.PostgresStore;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.RetentionSettings;
import muster.sites.error.SiteError;

/**
 * Opens a PostgreSQL cluster that a manager such as Patroni or CloudNativePG controls. It accepts only drills that use the manager's own
 * switchover or inject no fault. The error for any other drill names the manager.
 */
final class ManagedPostgres {

    private static final int PORT = 5432;
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    private final PodSite.PodPlace cluster;
    private final NodeAccess nodeAccess;
    private final ApiServers api;
    private final Map<String, String> environment;

    /**
     * Does not connect yet.
     *
     * @param cluster the Kubernetes cluster that runs the pods
     * @param nodeAccess the access to its nodes; the caller closes it
     * @param api the Kubernetes API, which receives the switchover requests for some managers
     * @param environment the environment with the PostgreSQL credentials, such as {@code PGUSER}
     */
    ManagedPostgres(PodSite.PodPlace cluster, NodeAccess nodeAccess, ApiServers api, Map<String, String> environment) {
        this.cluster = cluster;
        this.nodeAccess = nodeAccess;
        this.api = api;
        this.environment = environment;
    }

    /** Opens a healthy cluster for a drill. */
    OpenCluster fit(ManagedCluster kept, Drill drill, FaultPolicy policy) throws InterruptedException {
        PostgresGroup group = kept.group();
        requireManagerSwitchover(group, drill);
        requireWell(kept);
        ManagerSwitchover fault = resolve(group);
        if (fault instanceof CloudNativePgSwitchoverFault && !drill.injects().isEmpty()) {
            CloudNativePgSwitchover.requireLeave(api, group.namespace());
        }
        PostgresAccess access = access(group, run(drill.name(), group));
        List<ManagedServer> servers = servers(kept);
        ManagedSite.ManagedInstance ours = new ManagedSite.ManagedInstance(group.manager(), fault, servers);
        List<Member> members = members(servers);
        return PodCluster.withSite(store(kept, servers, access), store -> {
            // Query several times first. The server behind a service is known only after the primary has answered.
            Duration queryLimit = PodCluster.median(store, members);
            LeadershipView view = StatusProbe.pollAll(store, members, System.nanoTime(), DEADLINE);
            PodReadiness.require(view, name());
            return site(ours, policy, queryLimit);
        });
    }

    /** Opens a cluster in any state, for commands that inject no fault. */
    OpenCluster inspect(ManagedCluster kept) throws InterruptedException {
        PostgresAccess access = access(kept.group(), ShellCommand.of("muster", "heal"));
        ManagerSwitchover fault = resolve(kept.group());
        List<ManagedServer> servers = servers(kept);
        return new OpenCluster(
                site(
                        new ManagedSite.ManagedInstance(kept.group().manager(), fault, servers),
                        FaultPolicy.inspecting(),
                        Duration.ZERO),
                store(kept, servers, access));
    }

    private List<ManagedServer> servers(ManagedCluster kept) throws InterruptedException {
        List<ManagedServer> servers = new ArrayList<>();
        for (ManagedPod pod : kept.pods()) {
            servers.add(new ManagedServer(pod, tunnel(pod)));
        }
        return servers;
    }

    private PostgresStore store(ManagedCluster kept, List<ManagedServer> servers, PostgresAccess access) {
        Map<String, String> addresses = new HashMap<>();
        kept.pods().forEach(pod -> addresses.put(pod.address(), pod.name()));
        return new PostgresStore(
                members(servers),
                access,
                new RetentionSettings(
                        addresses,
                        kept.group().service(),
                        kept.group().manager().title()));
    }

    private ManagerSwitchover resolve(PostgresGroup group) {
        return switch (group.manager().kind()) {
            case PATRONI -> new PatroniSwitchoverFault();
            case CLOUD_NATIVE_PG -> new CloudNativePgSwitchoverFault(api, group.namespace(), group.name());
            case OTHER, MUSTER, STATEFUL_SET ->
                throw new UserException(
                        SiteError.NO_SWITCHOVER.with(
                                group.title(), group.manager().title()),
                        ManagerRefusal.managerCommand(group));
        };
    }

    private String name() {
        return cluster.identity().name();
    }

    private void requireManagerSwitchover(PostgresGroup group, Drill drill) {
        Optional<String> known = group.manager().drill();
        // Reject the drill of another manager, even though its fault is the same. Its report would describe that
        // manager.
        boolean theirs = PostgresManager.drills().contains(drill.name()) && !known.equals(Optional.of(drill.name()));
        boolean own = known.isPresent()
                && !theirs
                && drill.injects().stream().allMatch(inject -> inject.fault() instanceof RequestedSwitchover);
        if (own) {
            return;
        }
        throw new UserException(
                SiteError.MANAGED_BY_OPERATOR.with(
                        group.title(), group.manager().title(), drill.name()),
                known.map(fault -> Suggestion.of("%s", run(fault, group)))
                        .orElseGet(() -> ManagerRefusal.managerCommand(group)));
    }

    private void requireWell(ManagedCluster kept) {
        PostgresGroup group = kept.group();
        if (!group.findings().isEmpty()) {
            throw new UserException(
                    SiteError.CLUSTER_UNHEALTHY.with(String.join("; ", group.findings())),
                    Suggestion.of("muster status --site %s", name()));
        }
        if (kept.pods().size() < 2 || kept.pods().size() != group.pods().size()) {
            throw new UserException(
                    SiteError.PODS_MISSING.with(
                            group.title(), kept.pods().size(), group.pods().size()),
                    Suggestion.of("kubectl get pods -n %s -o wide", group.namespace()));
        }
    }

    /** Returns the credentials from the environment. Muster does not read the Secrets of other applications. */
    private PostgresAccess access(PostgresGroup group, ShellCommand command) {
        if (environment.containsKey("PGUSER")) {
            return PostgresAccess.ofEnvironment(environment);
        }
        LoginSecret login = group.login();
        Suggestion given =
                login == null ? Suggestion.of("PGUSER=NAME PGPASSWORD=PASSWORD") : login.environment(group.namespace());
        throw new UserException(SiteError.NO_CREDENTIALS.with(group.title()), Suggestion.of("%s %s", given, command));
    }

    private ShellCommand run(String drill, PostgresGroup group) {
        return ShellCommand.of("muster", "run", drill, "--site", name(), "--statefulset", group.title());
    }

    private URI tunnel(ManagedPod pod) throws InterruptedException {
        return URI.create("postgresql://127.0.0.1:%d/%s"
                .formatted(
                        nodeAccess.forward(pod.node(), pod.address(), PORT),
                        environment.getOrDefault("PGDATABASE", "postgres")));
    }

    private static List<Member> members(List<ManagedServer> servers) {
        return servers.stream().map(ManagedServer::member).toList();
    }

    private ManagedSite site(ManagedSite.ManagedInstance kept, FaultPolicy policy, Duration queryLimit) {
        return new ManagedSite(
                cluster.with(kept.servers().stream().map(server -> server.pod().node())),
                kept,
                nodeAccess,
                policy,
                queryLimit);
    }
}
