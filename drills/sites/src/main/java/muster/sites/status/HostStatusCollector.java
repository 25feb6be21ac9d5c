package muster.sites.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import muster.engine.cluster.DataDisk;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.engine.member.Timers;
import muster.engine.run.monitor.Endpoints;
import muster.etcd.EtcdAccess;
import muster.etcd.EtcdHosts;
import muster.etcd.EtcdInspector;
import muster.etcd.EtcdStore;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.hosts.HostSurvey;
import muster.kubernetes.status.SiteSnapshot;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.RetentionSettings;
import muster.postgres.status.OperatorCommands;
import muster.postgres.status.PostgresInspector;
import muster.postgres.status.ServerShells;
import muster.sites.HostCluster;
import muster.sites.HostEndpoints;
import muster.sites.SiteContext;
import muster.sites.recovery.ReconciledServers;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;
import org.jspecify.annotations.Nullable;

/**
 * Collects the status of plain hosts from each etcd member, from each PostgreSQL server, and from systemd on each host. It can be queried
 * repeatedly. Read-only.
 */
public final class HostStatusCollector implements AutoCloseable {

    private static final Duration DEADLINE = Duration.ofSeconds(1);

    private final SiteEntry entry;
    private final PlainHosts hosts;
    private final @Nullable NodeAccess access;
    private final HostEndpoints hostEndpoints;
    private final SiteContext context;
    private final @Nullable EtcdStore store;
    private final @Nullable PostgresInspector postgres;
    private @Nullable Etcd etcd;

    /** The etcd members and their inspector. */
    private record Etcd(List<Member> members, EtcdInspector inspector) {}

    /**
     * A systemd unit on a host.
     *
     * @param host the host's name
     * @param unit the unit's name
     * @param port the port that the unit must serve; 0 if this is not checked
     */
    public record HostUnit(String host, String unit, int port) {

        /**
         * False for units into which Muster never injects faults. These are the PostgreSQL units, which may be missing because the servers
         * can also run in containers.
         */
        public boolean isFaultTarget() {
            return port != 0;
        }
    }

    /**
     * The answers of systemd.
     *
     * @param surveys the state of each unit, in the order of the hosts
     * @param failures for each host that could not be queried, the reason
     */
    public record Units(Map<HostUnit, HostSurvey> surveys, Map<String, String> failures) {}

    public HostStatusCollector(SiteContext context, SiteEntry entry) {
        this.context = context;
        this.entry = entry;
        this.hosts = Objects.requireNonNull(entry.hosts());
        access = HostCluster.nodeAccess(context, entry);
        hostEndpoints = new HostEndpoints(access);
        List<Member> members = HostCluster.members(hosts.etcd());
        store = members.isEmpty() ? null : new EtcdStore(members, HostCluster.access(hosts));
        postgres = hosts.postgres().isEmpty()
                ? null
                : new PostgresInspector(
                        new Endpoints(entry.name(), HostCluster.members(hosts.postgres()), null),
                        PostgresAccess.ofEnvironment(context.environment()),
                        RetentionSettings.BY_HAND,
                        access == null
                                ? OperatorCommands.hosts()
                                : OperatorCommands.hosts(Suggestion.of("%s", ReconciledServers.command(entry.name()))),
                        shells(access));
    }

    private static ServerShells shells(@Nullable NodeAccess access) {
        return access == null ? ServerShells.LOCAL : server -> Optional.of(access.shell(server.node()));
    }

    /** Returns the SSH access to the hosts; null if there is none. */
    @Nullable
    public NodeAccess nodeAccess() {
        return access;
    }

    /** Returns the status of the hosts with the usual deadline. */
    public HostsStatus inspect() throws InterruptedException {
        return inspect(DEADLINE);
    }

    /**
     * Returns the status of the hosts.
     *
     * @param deadline how long a member may take for each response
     */
    public HostsStatus inspect(Duration deadline) throws InterruptedException {
        Units units = units();
        List<String> unseen = new ArrayList<>(units.failures().values());
        if (access == null) {
            unseen.add("systemd status of the hosts: no SSH access is configured (--ssh of muster site add)");
        }
        StoreStatuses both =
                new StoreStatusCollector(etcd(units), postgres, List.of()).inspect(deadline, etcdHosts(units));
        List<String> findings = new ArrayList<>();
        List<String> next = new ArrayList<>();
        List<HostsStatus.UnitRow> rows = new ArrayList<>();
        units.surveys().forEach((hostUnit, survey) -> {
            if (!hostUnit.isFaultTarget() && survey.state().equals("not-found")) {
                unseen.add(
                        "systemd status of PostgreSQL on %s: it has no %s.service (--postgres-unit of muster site add)"
                                .formatted(hostUnit.host(), hostUnit.unit()));
                return;
            }
            rows.add(new HostsStatus.UnitRow(
                    hostUnit.host(), hostUnit.unit(), survey.state(), survey.pid(), survey.restarts()));
            if (!survey.state().equals("active")) {
                findings.add("%s: %s.service is %s".formatted(hostUnit.host(), hostUnit.unit(), survey.state()));
                next.add("ssh %s systemctl status %s".formatted(hostUnit.host(), hostUnit.unit()));
            } else if (Boolean.FALSE.equals(survey.serves())) {
                findings.add("%s: port %d is not served by %s.service"
                        .formatted(hostUnit.host(), hostUnit.port(), hostUnit.unit()));
                next.add("ssh %s ss -ltnp sport = :%d".formatted(hostUnit.host(), hostUnit.port()));
            }
        });
        return new HostsStatus(
                entry.name(),
                rows,
                both.etcd(),
                both.postgres(),
                SharedNodeRisks.of(SharedNodeRisks.members(both.etcd()), SharedNodeRisks.servers(both.postgres())),
                findings,
                unseen,
                next);
    }

    /** Queries systemd for the state of all units. */
    public Units units() throws InterruptedException {
        NodeAccess open = access;
        Map<HostUnit, Future<HostSurvey>> asked = new LinkedHashMap<>();
        Units units = new Units(new LinkedHashMap<>(), new LinkedHashMap<>());
        if (open == null) {
            return units;
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            hosts.etcd().forEach(each -> ask(threads, asked, open, etcd(each)));
            hosts.postgres()
                    .forEach(each -> ask(threads, asked, open, new HostUnit(each.node(), hosts.postgresUnit(), 0)));
            for (Map.Entry<HostUnit, Future<HostSurvey>> each : asked.entrySet()) {
                take(each.getKey(), each.getValue(), units);
            }
        }
        return units;
    }

    private static EtcdHosts etcdHosts(Units units) {
        Map<String, DataDisk> disks = new LinkedHashMap<>();
        units.surveys().forEach((hostUnit, survey) -> {
            DataDisk disk = survey.disk();
            if (disk != null) {
                disks.put(hostUnit.host(), disk);
            }
        });
        return new EtcdHosts(disks, false);
    }

    private HostUnit etcd(PlainHosts.Server server) {
        return new HostUnit(server.node(), hosts.etcdUnit(), server.port());
    }

    private static void ask(
            ExecutorService threads, Map<HostUnit, Future<HostSurvey>> asked, NodeAccess access, HostUnit hostUnit) {
        Callable<HostSurvey> query =
                () -> HostSurvey.of(hostUnit.host(), access.shell(hostUnit.host()), hostUnit.unit(), hostUnit.port());
        asked.put(hostUnit, threads.submit(query));
    }

    private static void take(HostUnit hostUnit, Future<HostSurvey> answer, Units units) throws InterruptedException {
        try {
            units.surveys().put(hostUnit, answer.get());
        } catch (ExecutionException e) {
            switch (Objects.requireNonNull(e.getCause())) {
                case UserException operator ->
                    units.failures()
                            .put(hostUnit.host(), operator.getMessage() + SiteSnapshot.NEXT + operator.remedy());
                case ClusterException cluster ->
                    units.failures().put(hostUnit.host(), String.valueOf(cluster.getMessage()));
                default -> throw new IllegalStateException("asking systemd must not fail", e.getCause());
            }
        }
    }

    /**
     * Returns the inspector for etcd. It is created at the first query, because it needs the timers from the systemd units. It is created
     * again when the address of a member changes.
     */
    private @Nullable EtcdInspector etcd(Units units) throws InterruptedException {
        EtcdStore open = store;
        if (open == null) {
            return null;
        }
        List<Member> members = hostEndpoints.members(hosts.etcd(), server -> runs(server, units));
        Etcd known = etcd;
        if (known == null || !known.members().equals(members)) {
            EtcdAccess access = HostCluster.access(hosts);
            known = new Etcd(
                    members,
                    new EtcdInspector(
                            new Endpoints(entry.name(), members, timers(units.surveys())),
                            open,
                            EtcdSiteCommands.hosts(context, entry.name(), hosts, access)));
            etcd = known;
        }
        return known.inspector();
    }

    private boolean runs(PlainHosts.Server server, Units units) {
        HostSurvey survey = units.surveys().get(etcd(server));
        return survey != null && survey.runs();
    }

    /** Returns the timers that all members use; null if they differ or are unknown. */
    private @Nullable Timers timers(Map<HostUnit, HostSurvey> surveys) {
        List<Timers> timers = new ArrayList<>();
        surveys.forEach((hostUnit, survey) -> {
            Timers own = survey.timers();
            if (own != null && hostUnit.unit().equals(hosts.etcdUnit()) && !timers.contains(own)) {
                timers.add(own);
            }
        });
        return timers.size() == 1 ? timers.getFirst() : null;
    }

    @Override
    public void close() {
        if (store != null) {
            store.close();
        }
        if (postgres != null) {
            postgres.close();
        }
        if (access != null) {
            access.close();
        }
    }
}
