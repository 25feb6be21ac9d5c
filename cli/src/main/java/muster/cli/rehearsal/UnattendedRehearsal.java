package muster.cli.rehearsal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliContext;
import muster.cli.flags.MetricsFlags;
import muster.cli.flags.SteadinessFlags;
import muster.cli.run.BlastRadiusConfirmation;
import muster.cli.run.DrillCommandRunner;
import muster.pages.runbook.PageCommand;
import muster.sites.OpenCluster;
import muster.study.rehearsal.FirstInjection;
import muster.study.rehearsal.PageServers;
import muster.study.rehearsal.PageShell;
import muster.study.rehearsal.RehearsedCommand;
import muster.study.rehearsal.RehearsedPage;

/** Runs a drill, and the commands of its page that only read: those before "Verify" during the fault, the others after the recovery. */
public final class UnattendedRehearsal {

    private final CliContext context;
    private final List<PageCommand> page;
    private final Duration after;
    private final SteadinessFlags steadiness;

    /**
     * @param context the state folder, terminal, environment and arguments
     * @param page all commands of the page
     * @param after the time from the fault to the commands
     */
    public UnattendedRehearsal(CliContext context, List<PageCommand> page, Duration after, SteadinessFlags steadiness) {
        this.steadiness = steadiness;
        this.context = context;
        this.page = page;
        this.after = after;
    }

    /**
     * Runs the drill and the commands.
     *
     * @param confirmation confirms a drill that exceeds the cluster's fault tolerance
     */
    public RehearsedPage run(
            SourcedDrill sourced, OpenCluster cluster, PageServers servers, BlastRadiusConfirmation confirmation)
            throws InterruptedException {
        FirstInjection injection = new FirstInjection(sourced.drill());
        List<RehearsedCommand> rehearsed = new ArrayList<>();
        DrillCommandRunner.FinishedRun run;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<DrillCommandRunner.FinishedRun> running = threads.submit(() -> {
                try {
                    return new DrillCommandRunner(context, false, confirmation, new MetricsFlags(), steadiness)
                            .rehearse(sourced.drill(), sourced.text(), cluster, injection);
                } finally {
                    injection.end();
                }
            });
            if (injection.await()) {
                Thread.sleep(after);
                rehearsed.addAll(
                        RehearsedCommand.runAll(PageCommand.reading(page, false), servers.during(injection.members())));
            }
            run = running.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
        context.terminal().err().println("The drill ended: " + run.findings().sentence());
        PageShell healthy = servers.healthy();
        // Muster's own connections would appear in the outputs.
        cluster.store().close();
        rehearsed.addAll(RehearsedCommand.runAll(PageCommand.reading(page, true), healthy));
        return new RehearsedPage(run.folder(), rehearsed);
    }
}
