package muster.cli.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import muster.cli.context.CliContext;
import muster.cli.context.DrillSignals;
import muster.cli.context.Terminal;
import muster.cli.flags.MetricsFlags;
import muster.cli.flags.SteadinessFlags;
import muster.cli.flags.TraceFlags;
import muster.cli.screen.DrillProgress;
import muster.cli.screen.FindingsScreen;
import muster.cli.screen.LiveLine;
import muster.cli.screen.PlanScreen;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.SteadyLimits;
import muster.engine.error.EngineError;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.engine.member.LeadershipView;
import muster.engine.plan.Plan;
import muster.engine.report.Findings;
import muster.engine.report.Report;
import muster.engine.run.CalmWait;
import muster.engine.run.RunRequest;
import muster.engine.run.Runner;
import muster.engine.run.monitor.StatusProbe;
import muster.sites.OpenCluster;
import muster.sites.recovery.OpenFaults;
import muster.telemetry.timeline.ServerLogs;
import muster.telemetry.trace.TraceCollector;

/** Runs a drill and prints its plan, progress and findings. Also writes the report pages. */
public final class DrillCommandRunner {

    private static final Duration DEADLINE = Duration.ofSeconds(1);

    /** The report on more evidence than this takes seconds. */
    private static final long SLOW_REPORT_BYTES = 10_000_000;

    private final CliContext context;
    private final boolean json;
    private final boolean allowsUnsteady;
    private final BlastRadiusConfirmation confirmation;
    private final MetricsFlags monitoring;
    private final Optional<TraceCollector> collector;

    /** Creates the runner of a command without {@link SteadinessFlags}. */
    public DrillCommandRunner(
            CliContext context, boolean json, BlastRadiusConfirmation confirmation, MetricsFlags monitoring) {
        this(context, json, confirmation, monitoring, new SteadinessFlags());
    }

    public DrillCommandRunner(
            CliContext context,
            boolean json,
            BlastRadiusConfirmation confirmation,
            MetricsFlags monitoring,
            SteadinessFlags steadiness) {
        this.allowsUnsteady = steadiness.allowsUnsteady(context.environment());
        monitoring.validate();
        this.monitoring = monitoring;
        this.collector = monitoring.traces().collector();
        this.context = context;
        this.json = json;
        this.confirmation = confirmation;
    }

    /** A run with its findings. */
    public record FinishedRun(RunFolder folder, Findings findings) {}

    /** Runs a drill and prints its findings. Returns the findings' exit code. */
    public int record(Drill drill, String text, OpenCluster cluster) throws InterruptedException {
        FinishedRun finished = rehearse(drill, text, cluster);
        print(finished.findings(), finished.folder());
        if (collector.isPresent()) {
            TraceFlags.send(collector.get(), finished.folder(), context.terminal());
        }
        return finished.findings().exit();
    }

    /** Runs a drill with its progress on standard error. Prints nothing on standard output. */
    public FinishedRun rehearse(Drill drill, String text, OpenCluster cluster) throws InterruptedException {
        return rehearse(drill, text, cluster, _ -> {});
    }

    /**
     * Runs a drill with its progress on standard error.
     *
     * @param subscriber receives each event of the run
     */
    public FinishedRun rehearse(Drill drill, String text, OpenCluster cluster, Consumer<JournalEntry> subscriber)
            throws InterruptedException {
        Terminal terminal = context.terminal();
        LeadershipView view =
                StatusProbe.pollAll(cluster.store(), cluster.site().members(), System.nanoTime(), DEADLINE);
        Plan plan = cluster.plan(drill, view);
        terminal.err().print(new PlanScreen(terminal.errStyle()).show(plan));
        terminal.err().println();
        confirmation.require(plan);
        Instant began = Instant.now();
        RunRequest request = new RunRequest(drill, text, plan, context.command(), context.version());
        RunFolder folder;
        try {
            folder = run(allowsUnsteady ? request : request.requiringSteady(CalmWait.USUAL), cluster, subscriber);
        } catch (UserException e) {
            if (e.error().template() == EngineError.PROBE_NOT_STEADY) {
                throw e.withRemedy(Suggestion.of(
                        "correct the probe, or: %s",
                        context.typed().withSwitch(SteadinessFlags.ALLOW).suggestion()));
            }
            throw e.exit() == Exit.UNDECIDED ? e.withRemedy(whenUnsteady(request, cluster)) : e;
        }
        keepServerLogs(cluster, began, folder);
        return new FinishedRun(folder, report(drill, folder));
    }

    /** Returns the typed command with a lower rate, or with the option to go on if a lower rate would leave a check undecided. */
    private Suggestion whenUnsteady(RunRequest request, OpenCluster cluster) {
        OptionalInt rate = SteadyLimits.of(request.drill(), request.plan().prediction())
                .lowerRate(request.drill().load(), cluster.site().members().size());
        return rate.isPresent()
                ? context.typed()
                        .with(SteadinessFlags.RATE, Integer.toString(rate.getAsInt()))
                        .suggestion()
                : context.typed().withSwitch(SteadinessFlags.ALLOW).suggestion();
    }

    private RunFolder run(RunRequest request, OpenCluster cluster, Consumer<JournalEntry> subscriber)
            throws InterruptedException {
        Terminal terminal = context.terminal();
        try (LiveLine line = context.liveLine()) {
            DrillProgress progress = new DrillProgress(line, terminal.errStyle());
            try (DrillMonitoring drillMonitoring = DrillMonitoring.begin(
                    context, monitoring, cluster.site(), request, warning -> line.println("  " + warning))) {
                Runner runner = drillMonitoring == null
                        ? new Runner(
                                cluster.runContext(), context.state(), List.of(progress, subscriber), progress::follow)
                        : new Runner(
                                cluster.runContext(),
                                context.state(),
                                List.of(progress, subscriber, drillMonitoring.subscriber()),
                                liveStats -> {
                                    progress.follow(liveStats);
                                    drillMonitoring.follow(liveStats);
                                });
                try (var _ = DrillSignals.cancelling(runner, line, progress::recoversWithin)) {
                    return runner.run(request);
                }
            }
        }
    }

    /** Saves the servers' logs, because they are deleted with an ephemeral lab. The run remains valid if this fails. */
    private void keepServerLogs(OpenCluster cluster, Instant began, RunFolder folder) throws InterruptedException {
        try {
            ServerLogs.collect(List.of(cluster.site()), began, folder.serverLogs());
        } catch (IOException e) {
            context.terminal().err().println("muster: could not save the servers' logs: %s".formatted(e));
        }
    }

    private Findings report(Drill drill, RunFolder folder) {
        try {
            long bytes = folder.messages().toFile().length()
                    + folder.history().toFile().length();
            Consumer<String> progress = doing -> {
                if (bytes > SLOW_REPORT_BYTES) {
                    context.terminal().err().println(DrillProgress.working("report", doing));
                }
            };
            progress.accept("reading %d MB of calls and messages".formatted(bytes / 1_000_000));
            Evidence evidence = folder.evidence();
            progress.accept("checking");
            Report report = RunFiles.report(context, drill, evidence);
            progress.accept("writing the pages");
            RunFiles.write(report, folder);
            return report.findings();
        } catch (IOException e) {
            // An open fault matters more than the missing report.
            OpenFaults.requireNone(context.state());
            throw new UncheckedIOException(e);
        }
    }

    private void print(Findings findings, RunFolder folder) {
        Terminal terminal = context.terminal();
        if (json) {
            terminal.out().println(Json.writeIndented(findings));
            return;
        }
        String path = context.shorten(latest(folder));
        terminal.out().print(new FindingsScreen(terminal.outStyle()).show(findings, path));
    }

    /** Returns the report's path through the link to the latest run, which is short enough for one line. */
    private static Path latest(RunFolder folder) {
        return new RunFolder(folder.path().resolveSibling("latest")).report("html");
    }
}
