package muster.cli.exam;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.run.AttendedRun;
import muster.cli.run.SiteSession;
import muster.cli.screen.ExamScreen;
import muster.cli.screen.ExamServers;
import muster.engine.cluster.Site;
import muster.engine.drill.Drill;
import muster.engine.drill.Observation;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.TypedCommand;
import muster.engine.fault.NodeFault;
import muster.engine.plan.ClusterHealth;
import muster.engine.run.ArmedFaults;
import muster.lab.LabSite;
import muster.sites.K3sCluster;
import muster.sites.OpenCluster;
import muster.sites.RegisteredSite;
import muster.sites.recovery.OpenFaults;
import muster.sites.registry.SiteEntry;
import muster.sites.registry.SiteFaultPolicy;
import muster.study.exam.CommandLog;
import muster.study.exam.LastStatus;
import muster.study.site.ExamSite;
import muster.study.site.SiteSolution;

/**
 * An exam on a K3s site. The nodes start the servers that the candidate has stopped: at the end of the exam, or without Muster soon after
 * its time limit.
 */
public final class SiteExam implements ExamCluster {

    private static final Duration HEALTHY_WITHIN = Duration.ofSeconds(60);

    /** The exam. */
    public interface ExamAction {
        int run(ExamCluster cluster) throws InterruptedException;
    }

    private final CliContext context;
    private final SiteEntry entry;
    private final ExamSite site;
    private final List<NodeFault> faults;
    private final CommandLog typed;
    private Optional<String> leftBroken = Optional.empty();

    private SiteExam(CliContext context, SiteEntry entry, ExamSite site, List<NodeFault> faults) {
        this.context = context;
        this.entry = entry;
        this.site = site;
        this.faults = faults;
        this.typed = new CommandLog(context.state().typedCommands(entry.name()));
    }

    /**
     * Opens the site, runs the exam, and says what the candidate must still repair.
     *
     * @param name the site's name
     * @param length the time limit
     * @return the exit code
     * @throws UserException if the exam is not possible or not allowed there, or if the site is not healthy afterwards
     */
    public static int inside(CliContext context, String name, Duration length, ExamAction action)
            throws InterruptedException {
        SiteEntry entry = context.sites().registry().find(name);
        // Refuses plain hosts before anything is contacted.
        var _ = K3sCluster.of(entry);
        return new SiteSession(context, name)
                .inside(Observation.EXAM.drill(length, LabSite.POSTGRES, List.of(LabSite.ETCD)), postgres -> {
                    Drill drill = Observation.EXAM.drill(length, LabSite.ETCD, List.of());
                    try (OpenCluster etcd = RegisteredSite.of(context.sites(), name)
                            .open(drill, new SiteFaultPolicy(entry, ZonedDateTime::now))) {
                        ExamSite site = new ExamSite(postgres, etcd);
                        site.requireReady();
                        SiteExam exam = new SiteExam(context, entry, site, site.faults(length));
                        exam.typed.begin();
                        try {
                            int exit = action.run(exam);
                            exam.requireRecovered();
                            return exit;
                        } finally {
                            exam.typed.delete();
                        }
                    }
                });
    }

    @Override
    public AttendedRun.Result observe(Drill drill, AttendedRun.Activity activity) throws InterruptedException {
        AttendedRun.Result observed = new AttendedRun(context, ArmedFaults.byHand(faults))
                .run(site.postgres(), site.sites(), drill, activity);
        leftBroken = Stream.concat(Stream.of(observed.evidence()), observed.evidence().secondary().stream())
                .flatMap(evidence -> problemAtEnd(evidence).stream())
                .findFirst();
        return observed;
    }

    private static Optional<String> problemAtEnd(Evidence evidence) {
        return ClusterHealth.problem(
                LastStatus.atEnd(evidence), evidence.facts().kind());
    }

    private void requireRecovered() throws InterruptedException {
        OpenFaults.requireNone(context.state());
        Optional<ExamSite.Problem> problem = site.awaitHealthy(HEALTHY_WITHIN);
        if (problem.isPresent()) {
            throw UserException.unrecovered(
                    CliError.EXAM_LEFT_OPEN.with(entry.name(), problem.get().text()),
                    problem.get().next(),
                    null);
        }
        context.terminal()
                .err()
                .println(leftBroken
                        .map(text ->
                                "At the end, %s. Muster has repaired it: %s is healthy.".formatted(text, entry.name()))
                        .orElse("%s is healthy.".formatted(entry.name())));
    }

    @Override
    public String tasks(ExamScreen screen) {
        Site etcd = site.etcd().site();
        Site postgres = site.postgres().site();
        return screen.siteTasks(new ExamServers(
                entry,
                etcd.members(),
                postgres.members(),
                postgres.group().orElseThrow(),
                Objects.requireNonNull(etcd.timers()).election().multipliedBy(2),
                Instant.now().plus(faults.getFirst().recoversWithin())));
    }

    @Override
    public void solve(Consumer<TypedCommand> typing) throws InterruptedException {
        new SiteSolution(site, typing.andThen(typed::add)).perform();
    }

    /** Returns the commands of the reference solution, and those that the candidate typed in the shells of {@code muster site shell}. */
    @Override
    public List<TypedCommand> typedSince(Instant start) {
        return typed.since(start.truncatedTo(ChronoUnit.SECONDS));
    }
}
