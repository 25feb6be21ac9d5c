package muster.cli.rehearsal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.ManualStepPrompt;
import muster.cli.run.AttendedRun;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.Observation;
import muster.engine.drill.Step;
import muster.engine.error.UserException;
import muster.pages.runbook.PageCommand;
import muster.sites.OpenCluster;
import muster.study.rehearsal.PageShell;
import muster.study.rehearsal.RehearsedCommand;
import muster.study.rehearsal.RehearsedPage;
import muster.study.rehearsal.SitePageServers;

/**
 * Measures a failure that a person causes and repairs, and runs the commands of its page that only read. It is for failures that Muster cannot
 * cause on the site.
 */
public final class AttendedRehearsal {

    private static final Duration LIMIT = Duration.ofMinutes(20);

    private final CliContext context;
    private final Drill drill;

    /**
     * @param context the state folder, terminal, environment and arguments
     * @param drill the drill whose page is rehearsed
     * @throws UserException if there is no interactive terminal
     */
    public AttendedRehearsal(CliContext context, Drill drill) {
        if (!context.terminal().answers()) {
            throw new UserException(
                    CliError.REHEARSAL_NEEDS_TERMINAL.with(drill.name()),
                    Suggestion.of("muster runbook rehearse %s", drill.name()));
        }
        this.context = context;
        this.drill = drill;
    }

    /** Returns the drill that only measures. */
    public Drill observation() {
        return Observation.PRACTICE.drill(
                "Rehearsal: " + drill.title(), List.of(new Step.Steady(LIMIT)), drill.store());
    }

    /** Asks the person to cause the failure and to repair it, and runs the commands of the page before and after the repair. */
    public RehearsedPage run(List<PageCommand> page, OpenCluster cluster, SitePageServers servers)
            throws InterruptedException {
        servers.requireWorking();
        List<String> primary = servers.leader();
        ManualStepPrompt prompt = new ManualStepPrompt(context.terminal());
        List<RehearsedCommand> rehearsed = new ArrayList<>();
        AttendedRun.Result observed = new AttendedRun(context)
                .runUnannounced(
                        cluster,
                        observation(),
                        (_, _) -> {
                            prompt.ask("cause the failure \"%s\" on %s"
                                    .formatted(drill.title(), String.join(", ", primary)));
                            rehearsed.addAll(
                                    RehearsedCommand.runAll(PageCommand.reading(page, false), servers.during(primary)));
                            prompt.ask("repair it with the page");
                        },
                        _ -> {});
        PageShell healthy = servers.healthy();
        // Muster's own connections would appear in the outputs.
        cluster.store().close();
        rehearsed.addAll(RehearsedCommand.runAll(PageCommand.reading(page, true), healthy));
        return new RehearsedPage(observed.folder(), rehearsed);
    }
}
