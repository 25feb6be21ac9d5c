package muster.cli.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import muster.cli.context.CliContext;
import muster.cli.context.DrillSignals;
import muster.cli.screen.LiveLine;
import muster.engine.cluster.Site;
import muster.engine.drill.Drill;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.ServerLog;
import muster.engine.plan.Plan;
import muster.engine.plan.Planner;
import muster.engine.report.Findings;
import muster.engine.report.Report;
import muster.engine.run.ArmedFaults;
import muster.engine.run.RunRequest;
import muster.engine.run.Runner;
import muster.engine.run.monitor.StatusProbe;
import muster.sites.OpenCluster;
import muster.telemetry.timeline.ServerLogs;
import org.jspecify.annotations.Nullable;

/** Observes the lab or a site with a small load while a person works on it. */
public final class AttendedRun {

    private static final Duration DEADLINE = Duration.ofSeconds(1);

    /** What happens during the observation. The observation ends when this returns, or with its drill. */
    public interface Activity {
        void attend(Instant start, LiveLine line) throws InterruptedException;

        /** Receives the run before {@link #attend} is called. */
        default void follow(LiveRun run) {}
    }

    /**
     * What was observed.
     *
     * @param start when the first step began
     * @param findings the findings of the run's report
     * @param logs the servers' log messages
     */
    public record Result(RunFolder folder, Evidence evidence, Instant start, Findings findings, List<ServerLog> logs) {}

    private final CliContext context;
    private final ArmedFaults faults;
    private final CountDownLatch begun = new CountDownLatch(1);
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    private volatile Instant start = Instant.now();
    private boolean unannounced;

    public AttendedRun(CliContext context) {
        this(context, ArmedFaults.NONE);
    }

    /** @param faults the faults that the person may cause or must find on a site */
    public AttendedRun(CliContext context, ArmedFaults faults) {
        this.context = context;
        this.faults = faults;
    }

    /** Observes the stores of the drill in the lab, and writes the report. Throws what the attendant throws. */
    public Result run(Drill drill, Activity activity) throws InterruptedException {
        return run(drill, activity, _ -> {});
    }

    /**
     * Observes the lab while somebody works on it.
     *
     * @param subscriber receives each event of the run
     */
    public Result run(Drill drill, Activity activity, Consumer<JournalEntry> subscriber) throws InterruptedException {
        List<String> others = drill.secondaryStores();
        try (OpenCluster cluster = others.isEmpty()
                ? context.sites().drillCluster(drill.store())
                : context.sites().observedCluster(drill.store(), others.getFirst())) {
            List<Site> sites = new ArrayList<>(List.of(cluster.site()));
            others.forEach(store -> sites.add(context.sites().labSite(store)));
            return run(cluster, sites, drill, activity, subscriber);
        }
    }

    /**
     * Observes an open site, injects the faults without announcing them, and writes the report. Throws what the attendant throws.
     */
    public Result runUnannounced(OpenCluster cluster, Drill drill, Activity activity, Consumer<JournalEntry> subscriber)
            throws InterruptedException {
        unannounced = true;
        return run(cluster, List.of(cluster.site()), drill, activity, subscriber);
    }

    /**
     * Observes an open site, and writes the report. Throws what the attendant throws.
     *
     * @param sites the site, once for each observed store
     */
    public Result run(OpenCluster cluster, List<Site> sites, Drill drill, Activity activity)
            throws InterruptedException {
        return run(cluster, sites, drill, activity, _ -> {});
    }

    private Result run(
            OpenCluster cluster, List<Site> sites, Drill drill, Activity activity, Consumer<JournalEntry> subscriber)
            throws InterruptedException {
        try (LiveLine line = context.liveLine()) {
            Instant asked = Instant.now();
            AttendedProgress progress = new AttendedProgress(context, line, sites);
            activity.follow(progress);
            RunFolder folder =
                    observe(cluster, drill, subscriber, progress, runner -> attend(runner, activity, line, progress));
            ServerLogs.collect(sites, asked, folder.serverLogs());
            RuntimeException error = failure.get();
            if (error != null) {
                throw error;
            }
            progress.evaluating();
            Evidence evidence = folder.evidence();
            Report report = RunFiles.report(context, folder, evidence);
            RunFiles.write(report, folder);
            return new Result(folder, evidence, start, report.findings(), ServerLogs.read(folder.serverLogs()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RunFolder observe(
            OpenCluster cluster,
            Drill drill,
            Consumer<JournalEntry> subscriber,
            AttendedProgress progress,
            Consumer<Runner> attendant)
            throws InterruptedException {
        Plan plan = new Planner(cluster.site())
                .plan(
                        drill,
                        StatusProbe.pollAll(cluster.store(), cluster.site().members(), System.nanoTime(), DEADLINE));
        Runner runner = new Runner(
                cluster.runContext(),
                context.state(),
                List.of(subscriber, progress, this::noticeBegin),
                progress::follow);
        Thread person = Thread.ofPlatform().daemon().name("attendant").start(() -> attendant.accept(runner));
        try (var _ = DrillSignals.finishing(runner)) {
            return runner.run(new RunRequest(
                    drill,
                    "# " + drill.title() + "\n",
                    plan,
                    context.command(),
                    context.version(),
                    unannounced,
                    faults));
        } finally {
            person.interrupt();
        }
    }

    /** The person must not begin before the load runs and the nodes' recovery timers are set, which the first step shows. */
    private void noticeBegin(JournalEntry entry) {
        if (entry.event() instanceof Event.StepStarted) {
            begun.countDown();
        }
    }

    private void attend(Runner runner, Activity activity, LiveLine line, AttendedProgress progress) {
        try {
            begun.await();
            start = Instant.now();
            activity.attend(start, line);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        } catch (RuntimeException e) {
            failure.set(e);
        }
        runner.finish();
        progress.finished();
    }
}
