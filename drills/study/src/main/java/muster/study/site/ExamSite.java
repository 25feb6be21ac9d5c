package muster.study.site;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Site;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.fault.NodeFault;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.Quorum;
import muster.engine.member.StoreKind;
import muster.engine.plan.ClusterHealth;
import muster.sites.OpenCluster;
import muster.study.error.StudyError;

/**
 * The two clusters of a site on which a candidate takes the exam.
 *
 * @param postgres the PostgreSQL servers
 * @param etcd the members of etcd
 */
public record ExamSite(OpenCluster postgres, OpenCluster etcd) {

    private static final Duration PAUSE = Duration.ofMillis(500);

    /** How long a member may be without an answer before the exam, such as during an election. */
    private static final Duration SETTLE = Duration.ofSeconds(20);

    /** How long it may take until every timer is set and the exam begins. */
    private static final Duration ARMING = Duration.ofMinutes(1);

    /**
     * Why a cluster is not healthy.
     *
     * @param text the reason on one line
     * @param next what to do about it
     */
    public record Problem(String text, Suggestion next) {}

    /**
     * Checks that the tasks are possible.
     *
     * @throws UserException if etcd cannot lose a member, if PostgreSQL has no standby, or if one of them is not healthy
     */
    public void requireReady() throws InterruptedException {
        int members = etcd.site().members().size();
        if (new Quorum(members, members).tolerates() < 1) {
            throw new UserException(
                    StudyError.EXAM_EXCEEDS_TOLERANCE.with(name(), members), "take the exam in the lab: muster exam");
        }
        if (postgres.site().members().size() < 2) {
            throw new UserException(
                    StudyError.EXAM_NEEDS_STANDBY.with(name()),
                    "kubectl scale --replicas=2 --namespace muster-postgres statefulset/postgres");
        }
        Optional<Problem> problem = awaitHealthy(SETTLE);
        if (problem.isPresent()) {
            throw new UserException(
                    StudyError.UNHEALTHY_BEFORE_EXAM.with(problem.get().text()),
                    problem.get().next());
        }
    }

    /**
     * Returns what a candidate may do to each server, for the nodes' recovery timers.
     *
     * @param length the time limit of the exam
     * @throws UserException if the owner of the site does not allow it on every node, or if a node could not be recovered
     */
    public List<NodeFault> faults(Duration length) {
        List<NodeFault> faults = new ArrayList<>();
        for (Site site : sites()) {
            for (Member member : site.members()) {
                faults.add(new NodeFault(
                        "exam",
                        member,
                        site.scripts(new ResolvedFault.ByHand(member)),
                        null,
                        NodeFault.latest(length.plus(ARMING)),
                        Duration.ZERO,
                        false));
            }
        }
        return faults;
    }

    /** Returns the site, once for each store. */
    public List<Site> sites() {
        return List.of(postgres.site(), etcd.site());
    }

    /**
     * Waits until both clusters are healthy. Does not wait for the end of a split brain, which a person must end.
     *
     * @param limit how long to wait at most
     * @return what is left; empty if both are healthy
     */
    public Optional<Problem> awaitHealthy(Duration limit) throws InterruptedException {
        long giveUp = System.nanoTime() + limit.toNanos();
        while (true) {
            LeadershipView servers = postgres.status();
            Optional<Problem> problem = problem(servers);
            if (problem.isEmpty() || isSplit(servers) || System.nanoTime() > giveUp) {
                return problem;
            }
            Thread.sleep(PAUSE);
        }
    }

    private Optional<Problem> problem(LeadershipView servers) throws InterruptedException {
        Optional<String> postgresProblem = problem(postgres, servers);
        if (postgresProblem.isPresent()) {
            return postgresProblem.map(text -> new Problem(
                    text,
                    isSplit(servers)
                            ? Suggestion.of("muster reconcile --site %s", name())
                            : Suggestion.of("muster status --site %s", name())));
        }
        return problem(etcd, etcd.status())
                .map(text -> new Problem(text, Suggestion.of("muster status --site %s", name())));
    }

    private static Optional<String> problem(OpenCluster cluster, LeadershipView view) {
        return ClusterHealth.problem(view, StoreKind.of(cluster.store().name()));
    }

    private static boolean isSplit(LeadershipView servers) {
        return servers.leadership() instanceof LeadershipView.ConflictingLeaders;
    }

    private String name() {
        return postgres.site().name();
    }
}
