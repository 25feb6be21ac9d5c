package muster.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliError;
import muster.cli.flags.SteadinessFlags;
import muster.cli.rehearsal.AttendedRehearsal;
import muster.cli.rehearsal.GuidedRehearsal;
import muster.cli.rehearsal.RunbookPages;
import muster.cli.rehearsal.UnattendedRehearsal;
import muster.cli.run.BlastRadiusConfirmation;
import muster.cli.run.RunFiles;
import muster.cli.run.SiteSession;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.lab.Lab;
import muster.pages.runbook.PageAddresses;
import muster.pages.runbook.PageCommand;
import muster.pages.runbook.PageSettings;
import muster.pages.runbook.PageStep;
import muster.pages.runbook.RunbookFile;
import muster.pages.runbook.RunbookFolder;
import muster.pages.runbook.RunbookRecording;
import muster.pages.runbook.SiteKind;
import muster.sites.OpenCluster;
import muster.study.rehearsal.LabPageServers;
import muster.study.rehearsal.PageCommandRunner;
import muster.study.rehearsal.PageRecorder;
import muster.study.rehearsal.RehearsedCommand;
import muster.study.rehearsal.RehearsedPage;
import muster.study.rehearsal.SitePageServers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster runbook rehearse DRILL}. */
@Command(
        name = "rehearse",
        description = "Inject a failure and follow its runbook.",
        footer = {
            "",
            "Shows each runbook step, runs its command if you agree, and measures the time.",
            "The failure lasts until you have mitigated it, at most 20 minutes. It must be",
            "one of a process: killed, stopped or paused.",
            "",
            "--unattended runs the drill and the read-only commands: those before",
            "\"Verify\" while the fault is active, the others after the recovery.",
            "",
            "--site does the same on your own cluster, within the limits of muster site",
            "allow. The commands run on its nodes as root. With --record, the names and",
            "addresses of your servers are in the stored outputs. If Muster cannot cause a",
            "failure of PostgreSQL on plain hosts, you cause it and repair it.",
            "",
            "Exit: 0 mitigated and verified, 1 not.",
            "",
            "  muster lab up --postgres 2",
            "  muster runbook rehearse postgres-failover",
            "  muster runbook rehearse etcd-leader-kill --site prod"
        })
public final class RehearseCommand extends MusterCommand {

    @Parameters(paramLabel = "DRILL", description = "Name of an etcd or PostgreSQL drill (see: muster drills).")
    private String name = "";

    @Option(names = "--unattended", description = "Run the read-only commands without prompts.")
    private boolean unattended;

    @Option(names = "--record", description = "Store the outputs and figures for the pages.")
    private boolean record;

    @Option(
            names = "--after",
            paramLabel = "SECONDS",
            description = "Run the commands this long after the fault (default: 2).")
    private int after = 2;

    @Option(names = "--site", paramLabel = "NAME", description = "Site to run on instead of the lab; as --unattended.")
    private @Nullable String site;

    @Option(
            names = "--confirm",
            paramLabel = "SITE",
            description = "Name of the site; confirms a drill that exceeds its fault tolerance.")
    private @Nullable String confirm;

    @Mixin
    private SteadinessFlags steadiness = new SteadinessFlags();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (site == null) {
            context().launcher().enterLab();
        }
        steadiness.validate(context());
        SourcedDrill sourced = steadiness.apply(context(), new RunbookPages(context()).drill(name));
        if (sourced.drill().onProgram()) {
            String drill = sourced.drill().name();
            throw UserException.usage(
                    CliError.RUNBOOK_WITHOUT_COMMANDS.with(drill), Suggestion.of("muster runbook %s", name));
        }
        return site == null ? inLab(sourced) : onSite(sourced, site);
    }

    private int inLab(SourcedDrill sourced) throws IOException, InterruptedException {
        Drill drill = sourced.drill();
        if (!SiteKind.of(drill).contains(SiteKind.lab)) {
            throw UserException.usage(
                    CliError.DRILL_NEEDS_K3S.with(drill.name()), Suggestion.of("muster runbook %s", drill.name()));
        }
        Lab lab = Lab.require(state().lab());
        String text = RunbookFile.of(drill, SiteKind.lab, RunbookRecording.NONE);
        List<PageCommand> page = PageCommand.of(text);
        PageCommandRunner runner = new PageCommandRunner(state(), lab, page);
        if (!unattended && !record && terminal().answers()) {
            return new GuidedRehearsal(context(), lab, runner).lead(drill, PageStep.of(text)) ? Exit.OK : 1;
        }
        LabPageServers servers = new LabPageServers(lab, runner);
        try (OpenCluster cluster = sites().drillCluster(drill.store())) {
            BlastRadiusConfirmation confirmation =
                    new BlastRadiusConfirmation(context(), cluster.site().name());
            return finish(sourced, SiteKind.lab, rehearsal(page).run(sourced, cluster, servers, confirmation));
        }
    }

    private int onSite(SourcedDrill sourced, String chosen) throws InterruptedException {
        Drill drill = sourced.drill();
        SiteKind kind = RunbookCommand.kind(context(), chosen);
        SiteSession session = new SiteSession(context(), chosen);
        if (!kind.measures(drill)) {
            AttendedRehearsal attended = new AttendedRehearsal(context(), drill);
            return session.inside(attended.observation(), cluster -> {
                List<PageCommand> page = page(drill, kind, chosen);
                return finish(sourced, kind, attended.run(page, cluster, new SitePageServers(cluster, page)));
            });
        }
        return session.inside(drill, cluster -> {
            // The page is written only now, because opening the cluster has stored the addresses of its members.
            List<PageCommand> page = page(drill, kind, chosen);
            SitePageServers servers = new SitePageServers(cluster, page);
            servers.requireWorking();
            BlastRadiusConfirmation confirmation = new BlastRadiusConfirmation(context(), confirm);
            return finish(sourced, kind, rehearsal(page).run(sourced, cluster, servers, confirmation));
        });
    }

    private List<PageCommand> page(Drill drill, SiteKind kind, String chosen) {
        return PageCommand.of(new PageSettings(sites().registry().k3sSettings(chosen))
                .fill(new PageAddresses(sites().registry().etcdUrls(chosen))
                        .fill(RunbookFile.of(drill, kind, RunbookRecording.NONE))));
    }

    private UnattendedRehearsal rehearsal(List<PageCommand> page) {
        return new UnattendedRehearsal(context(), page, Duration.ofSeconds(after), steadiness);
    }

    private int finish(SourcedDrill sourced, SiteKind kind, RehearsedPage result) {
        result.commands().forEach(this::print);
        if (!result.complete()) {
            notice("The fault was never active, so no command of the page was tried in it.");
            return 1;
        }
        if (record) {
            notice("Written: " + store(sourced.drill(), kind, result));
        }
        return result.verified() ? Exit.OK : 1;
    }

    private Path store(Drill drill, SiteKind kind, RehearsedPage result) {
        RunbookFolder folder = RunbookCommand.installed(context());
        try {
            RunbookRecording recording = PageRecorder.of(
                    state(),
                    kind,
                    result,
                    RunFiles.report(context(), result.run(), result.run().evidence()));
            return folder.record(
                    drill.name(),
                    kind.measures(drill)
                            ? recording
                            : recording.withFiguresOf(folder.recording(drill.name(), SiteKind.lab)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void print(RehearsedCommand each) {
        stdout().println("%s%n$ %s%n%s%n"
                .formatted(
                        terminal().outStyle().strong(each.command().section()),
                        each.command().text(),
                        each.describe()));
    }
}
