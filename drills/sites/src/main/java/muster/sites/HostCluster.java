package muster.sites;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import muster.engine.cluster.Site;
import muster.engine.cluster.Store;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;
import muster.engine.member.Timers;
import muster.engine.run.monitor.StatusProbe;
import muster.etcd.EtcdAccess;
import muster.etcd.EtcdStore;
import muster.etcd.VoterCheck;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.hosts.HostSurvey;
import muster.kubernetes.site.FaultPolicy;
import muster.kubernetes.site.HostPostgresSite;
import muster.kubernetes.site.PostgresHost;
import muster.kubernetes.site.ServerSite;
import muster.kubernetes.site.ServerUnit;
import muster.kubernetes.site.SiteServer;
import muster.kubernetes.ssh.SshAccess;
import muster.postgres.PostgresStore;
import muster.postgres.connection.PostgresAccess;
import muster.sites.error.SiteError;
import muster.sites.hosts.PostgresFaultHosts;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;
import org.jspecify.annotations.Nullable;

/** Opens the etcd or PostgreSQL cluster of a site with plain hosts, for drills and for recovery. */
public final class HostCluster implements RegisteredSite {

    private static final Duration DEADLINE = Duration.ofSeconds(3);

    private final SiteContext context;
    private final SiteEntry entry;
    private final PlainHosts hosts;

    public HostCluster(SiteContext context, SiteEntry entry) {
        this.context = context;
        this.entry = entry;
        this.hosts = Objects.requireNonNull(entry.hosts());
    }

    @Override
    public OpenCluster open(Drill drill, FaultPolicy policy) throws InterruptedException {
        if (drill.needs() == StoreKind.Needs.K3S
                || !Set.of(StoreKind.ETCD, StoreKind.POSTGRES).contains(drill.kind())) {
            throw new UserException(
                    SiteError.DRILL_NOT_FOR_HOSTS.with(drill.name(), entry.name()),
                    Suggestion.of("muster drills --site %s", entry.name()));
        }
        return drill.kind() == StoreKind.ETCD ? etcd(policy) : postgres(drill, policy);
    }

    @Override
    public OpenCluster open(String store) throws InterruptedException {
        return switch (StoreKind.of(store)) {
            case ETCD -> etcd(FaultPolicy.inspecting());
            case POSTGRES -> postgres();
            default ->
                throw new UserException(
                        SiteError.DRILL_NOT_FOR_HOSTS.with("the store " + store, entry.name()), "muster site list");
        };
    }

    @Override
    public Site nodes() {
        return hosts.etcd().isEmpty()
                ? postgresSite(requireNodeAccess(), HostPostgresSite.DrillSettings.NONE)
                : etcdSite(members(hosts.etcd()), null, List.of(), requireNodeAccess(), FaultPolicy.inspecting());
    }

    /** Returns the client credentials for the hosts' etcd. */
    public static EtcdAccess access(PlainHosts hosts) {
        return new EtcdAccess(path(hosts.cacert()), path(hosts.cert()), path(hosts.key()));
    }

    /** Converts servers to members at their configured URLs. */
    public static List<Member> members(List<PlainHosts.Server> servers) {
        return servers.stream()
                .map(server -> new Member(server.node(), server.node(), URI.create(server.url())))
                .toList();
    }

    /** Returns the SSH access to the hosts; null if none is configured. */
    public static @Nullable SshAccess nodeAccess(SiteContext context, SiteEntry entry) {
        String ssh = entry.ssh();
        return ssh == null
                ? null
                : new SshAccess(Path.of(ssh), context.state().connections(), new HostMachineCheck(entry));
    }

    private static @Nullable Path path(@Nullable String file) {
        return file == null ? null : Path.of(file);
    }

    private OpenCluster etcd(FaultPolicy policy) throws InterruptedException {
        if (hosts.etcd().isEmpty()) {
            throw new UserException(
                    SiteError.LAB_WITHOUT_STORE.with(entry.name()),
                    Suggestion.of("muster drills --site %s", entry.name()));
        }
        NodeAccess nodeAccess = requireNodeAccess();
        Store opened = null;
        boolean done = false;
        try {
            List<HostSurvey> surveys = surveys(nodeAccess);
            List<Member> members = new HostEndpoints(nodeAccess).members(hosts.etcd(), _ -> true);
            ServerSite site = etcdSite(members, timers(surveys), surveys, nodeAccess, policy);
            EtcdStore store = new EtcdStore(site.members(), access(hosts));
            opened = store;
            VoterCheck.require(store, site.members(), statusCommand());
            // Open the connections now, so that later queries do not spend their deadlines on it.
            StatusProbe.pollAll(store, site.members(), System.nanoTime(), DEADLINE);
            done = true;
            return new OpenCluster(site, store);
        } finally {
            if (!done) {
                if (opened != null) {
                    opened.close();
                }
                nodeAccess.close();
            }
        }
    }

    private OpenCluster postgres(Drill drill, FaultPolicy policy) throws InterruptedException {
        if (drill.timeline().stream().allMatch(step -> step instanceof Step.Steady || step instanceof Step.Provoke)) {
            return postgres();
        }
        requirePostgres();
        PostgresFaultHosts.requirePossible(drill, entry.name(), hosts.postgres().size());
        SshAccess nodeAccess = requireNodeAccess();
        boolean done = false;
        try {
            PostgresAccess login = PostgresAccess.ofEnvironment(context.environment());
            HostPostgresSite hostSite = postgresSite(nodeAccess, HostPostgresSite.DrillSettings.NONE);
            PostgresFaultHosts faults =
                    new PostgresFaultHosts(drill, entry.name(), hostSite.members(), hosts.postgres(), login);
            Duration copying = faults.require(hostSite);
            List<PostgresHost> servers = new ArrayList<>();
            for (PostgresHost host : postgresHosts()) {
                int port = nodeAccess.forward(host.server().node(), HostPostgresSite.RETAINED_SOCKET);
                servers.add(new PostgresHost(
                        host.server(),
                        URI.create("postgresql://%s@127.0.0.1:%d/postgres?sslmode=disable"
                                .formatted(URLEncoder.encode(login.user(), StandardCharsets.UTF_8), port))));
            }
            HostPostgresSite site = new HostPostgresSite(
                    postgresIdentity(),
                    servers,
                    nodeAccess,
                    new HostPostgresSite.DrillSettings(policy, faults, copying));
            PostgresStore store = new PostgresStore(site.members(), login);
            // Open the connections now, so that later queries do not spend their deadlines on it.
            StatusProbe.pollAll(store, site.members(), System.nanoTime(), DEADLINE);
            done = true;
            return new OpenCluster(site, store);
        } finally {
            if (!done) {
                nodeAccess.close();
            }
        }
    }

    /** Opens PostgreSQL for commands that inject no fault. */
    private OpenCluster postgres() {
        requirePostgres();
        HostPostgresSite site = postgresSite(requireNodeAccess(), HostPostgresSite.DrillSettings.NONE);
        return new OpenCluster(
                site, new PostgresStore(site.members(), PostgresAccess.ofEnvironment(context.environment())));
    }

    private void requirePostgres() {
        if (hosts.postgres().isEmpty()) {
            throw new UserException(
                    SiteError.NO_POSTGRES.with(entry.name()), Suggestion.of("muster site show %s", entry.name()));
        }
    }

    private ServerSite etcdSite(
            List<Member> members,
            @Nullable Timers timers,
            List<HostSurvey> surveys,
            NodeAccess nodeAccess,
            FaultPolicy policy) {
        List<SiteServer> servers = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            PlainHosts.Server host = hosts.etcd().get(i);
            String data = surveys.isEmpty() ? null : surveys.get(i).data();
            servers.add(new SiteServer(
                    host.node(),
                    host.address(),
                    Objects.requireNonNullElse(host.inner(), host.address()),
                    members.get(i).client(),
                    Objects.requireNonNullElse(data, "")));
        }
        ServerUnit unit = new ServerUnit(
                ServerUnit.Kind.ETCD, hosts.etcdUnit(), hosts.etcd().getFirst().port(), hosts.etcdPeerPort());
        return site(unit, hosts.etcd(), servers, timers, nodeAccess, policy);
    }

    private HostPostgresSite postgresSite(NodeAccess nodeAccess, HostPostgresSite.DrillSettings settings) {
        return new HostPostgresSite(postgresIdentity(), postgresHosts(), nodeAccess, settings);
    }

    private ServerSite.Identity postgresIdentity() {
        return new ServerSite.Identity(entry.name(), PlainHosts.id(hosts.postgres()), hosts.nodes());
    }

    private List<PostgresHost> postgresHosts() {
        return hosts.postgres().stream()
                .map(host ->
                        new PostgresHost(new SiteServer(host.node(), host.address(), URI.create(host.url()), ""), null))
                .toList();
    }

    private ServerSite site(
            ServerUnit unit,
            List<PlainHosts.Server> members,
            List<SiteServer> servers,
            @Nullable Timers timers,
            NodeAccess nodeAccess,
            FaultPolicy policy) {
        return new ServerSite(
                new ServerSite.Identity(entry.name(), PlainHosts.id(members), hosts.nodes()),
                unit,
                servers,
                timers,
                nodeAccess,
                policy,
                context.person(),
                context.state().recoveries());
    }

    private List<HostSurvey> surveys(NodeAccess nodeAccess) throws InterruptedException {
        List<HostSurvey> surveys = new ArrayList<>();
        for (PlainHosts.Server server : hosts.etcd()) {
            HostSurvey survey =
                    HostSurvey.of(server.node(), nodeAccess.shell(server.node()), hosts.etcdUnit(), server.port());
            String mistaken = survey.findMismatch(hosts.etcdUnit() + ".service", server.port());
            if (mistaken != null) {
                throw new UserException(
                        SiteError.WRONG_PROCESS.with(server.node(), mistaken),
                        Suggestion.of(
                                "muster site remove %s && muster site add %s … --etcd-unit UNIT",
                                entry.name(), entry.name()));
            }
            if (!survey.runs()) {
                throw new UserException(
                        SiteError.UNIT_NOT_ACTIVE.with(server.node(), hosts.etcdUnit(), survey.state()),
                        Suggestion.of(
                                "ssh %s systemctl status %s (if the unit has another name: muster site add --etcd-unit)",
                                server.node(), hosts.etcdUnit()));
            }
            surveys.add(survey);
        }
        return surveys;
    }

    private Timers timers(List<HostSurvey> surveys) {
        List<Timers> timers = surveys.stream()
                .map(HostSurvey::timers)
                .filter(Objects::nonNull)
                .map(Timers.class::cast)
                .distinct()
                .toList();
        if (timers.size() != 1) {
            throw new UserException(
                    SiteError.DIFFERENT_TIMERS.with(entry.name()),
                    "give every member the same --heartbeat-interval and --election-timeout");
        }
        return timers.getFirst();
    }

    private SshAccess requireNodeAccess() {
        return requireNodeAccess(context, entry);
    }

    /**
     * Returns the SSH access to the hosts.
     *
     * @throws UserException if none is configured
     */
    public static SshAccess requireNodeAccess(SiteContext context, SiteEntry entry) {
        SshAccess nodeAccess = nodeAccess(context, entry);
        if (nodeAccess == null) {
            throw new UserException(
                    SiteError.NO_SSH_TO_HOSTS.with(entry.name()),
                    Suggestion.of(
                            "muster site remove %s && muster site add %s … --ssh CONFIG", entry.name(), entry.name()));
        }
        return nodeAccess;
    }

    private Suggestion statusCommand() {
        return Suggestion.of("muster status --site %s", entry.name());
    }
}
