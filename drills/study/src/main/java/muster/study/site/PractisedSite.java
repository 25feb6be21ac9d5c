package muster.study.site;

import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import muster.engine.command.ShellCommand;
import muster.engine.drill.Observation;
import muster.engine.error.CodedException;
import muster.engine.fault.NodeFault;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.engine.plan.ClusterHealth;
import muster.engine.run.ArmedFaults;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.site.PodSite;
import muster.lab.LabSite;
import muster.sites.K3sCluster;
import muster.sites.OpenCluster;
import muster.sites.PodCluster;
import muster.sites.RegisteredSite;
import muster.sites.SiteCluster;
import muster.sites.SiteContext;
import muster.sites.registry.SiteEntry;
import muster.sites.registry.SiteFaultPolicy;
import muster.study.exam.Incident;
import org.jspecify.annotations.Nullable;

/** The etcd cluster of a site and its PostgreSQL pods, if there are any, during a practice. */
public final class PractisedSite implements PracticeCluster, AutoCloseable {

    private static final Duration VERIFY_LIMIT = Duration.ofSeconds(15);
    private static final String NO_DELAY = "recovery_min_apply_delay = 0";

    private final SiteContext context;
    private final SiteEntry entry;
    private final OpenCluster etcd;
    private final @Nullable OpenCluster postgres;
    private final SiteIncidents incidents;
    private List<NodeFault> faults = List.of();
    private List<Member> target = List.of();

    /** True if a standby replays late. A person can end that without deleting the settings that cause it. */
    private boolean replaysLate;

    private PractisedSite(SiteContext context, SiteEntry entry, OpenCluster etcd, @Nullable OpenCluster postgres)
            throws InterruptedException {
        this.context = context;
        this.entry = entry;
        this.etcd = etcd;
        this.postgres = postgres;
        this.incidents = postgres == null
                ? new SiteIncidents(etcd.site())
                : new SiteIncidents(etcd.site(), postgres.site(), standbys(postgres));
    }

    /**
     * Opens the PostgreSQL pods of a K3s site. Without them, or if they are not fit for drills, incidents affect etcd only.
     *
     * @param etcd the site's open etcd; the caller closes it
     * @param output receives the reason if PostgreSQL cannot be used
     */
    public static PractisedSite open(SiteContext context, SiteEntry entry, OpenCluster etcd, Consumer<String> output)
            throws InterruptedException {
        if (entry.hosts() != null) {
            return new PractisedSite(context, entry, etcd, null);
        }
        try {
            OpenCluster postgres = RegisteredSite.of(context, entry.name())
                    .open(
                            Observation.PRACTICE.drill(LIMIT, LabSite.POSTGRES, List.of(LabSite.ETCD)),
                            new SiteFaultPolicy(entry, ZonedDateTime::now));
            return new PractisedSite(context, entry, etcd, postgres);
        } catch (CodedException e) {
            output.accept("Only etcd can fail: %s.%n".formatted(e.getMessage()));
            return new PractisedSite(context, entry, etcd, null);
        }
    }

    private static List<String> standbys(OpenCluster postgres) throws InterruptedException {
        return postgres.status().states().entrySet().stream()
                .filter(state -> state.getValue().role() == StatusSample.Role.FOLLOWER)
                .map(state -> state.getKey())
                .toList();
    }

    /** Returns the cluster whose clients are observed. It does not depend on the incident. */
    public OpenCluster observed() {
        return postgres == null ? etcd : postgres;
    }

    /** Returns the members of etcd. */
    public List<Member> etcd() {
        return etcd.site().members();
    }

    /** Returns the PostgreSQL servers that can be affected. */
    public List<Member> servers() {
        return postgres == null ? List.of() : postgres.site().members();
    }

    /** Chooses the incident. */
    public Incident choose(int level, long seed) {
        Incident chosen = Incident.choose(seed, incidents.atLevel(level));
        faults = incidents.faults(chosen, LIMIT);
        replaysLate = chosen.kind() == Incident.Kind.REPLAY_PAUSED;
        target = incidents.members().stream()
                .filter(member -> member.name().equals(chosen.member()))
                .toList();
        return chosen;
    }

    /** Returns the faults of the chosen incident, which happens after the first step. */
    public ArmedFaults faults() {
        return new ArmedFaults(faults, target, 2);
    }

    @Override
    public List<String> members() {
        return incidents.members().stream().map(Member::name).toList();
    }

    @Override
    public List<Incident.Kind> kinds() {
        return incidents.kinds();
    }

    /** The first hint leaves two members, the second one. */
    @Override
    public List<String> hints(Incident incident) {
        List<String> all = members();
        int at = all.indexOf(incident.member());
        String next = all.get((at + 1) % all.size());
        String pair = at + 1 < all.size()
                ? "%s or %s".formatted(incident.member(), next)
                : "%s or %s".formatted(next, incident.member());
        return List.of(pair, incident.member());
    }

    @Override
    public List<String> affected() throws InterruptedException {
        try {
            for (NodeFault fault : faults) {
                if (target.contains(fault.member())
                        && !replaysLate
                        && !verify(observed(), fault.member(), fault.scripts().verifyRecovered())) {
                    return List.of(fault.member().name());
                }
            }
            Optional<String> problem = problem(etcd);
            return (problem.isPresent() || postgres == null ? problem : podProblem(postgres))
                    .stream().toList();
        } catch (CodedException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    /** A person may have replaced a pod. Then the open cluster does not reach it, and all pods are found again, which takes longer. */
    private Optional<String> podProblem(OpenCluster open) throws InterruptedException {
        if (open.status().states().size() == open.site().members().size() && open.site() instanceof PodSite site) {
            return podProblem(open, site);
        }
        PodCluster.ConnectedSite connected = new SiteCluster(context, K3sCluster.of(entry), PodSet.USUAL).pods();
        try (OpenCluster found = connected.cluster()) {
            return podProblem(found, connected.site());
        }
    }

    private Optional<String> podProblem(OpenCluster cluster, PodSite site) throws InterruptedException {
        Optional<String> problem = problem(cluster);
        if (problem.isPresent() || !replaysLate) {
            return problem;
        }
        for (Member server : site.members()) {
            if (!verify(cluster, server, site.serverCommand("configured", server, NO_DELAY))) {
                return Optional.of(server.name());
            }
        }
        return Optional.empty();
    }

    private static boolean verify(OpenCluster cluster, Member member, ShellCommand command)
            throws InterruptedException {
        return cluster.site().shell(member.node()).run(command, VERIFY_LIMIT).ok();
    }

    private static Optional<String> problem(OpenCluster cluster) throws InterruptedException {
        return ClusterHealth.problem(
                cluster.status(), StoreKind.of(cluster.store().name()));
    }

    /** Closes the PostgreSQL cluster. */
    @Override
    public void close() {
        if (postgres != null) {
            postgres.close();
        }
    }
}
