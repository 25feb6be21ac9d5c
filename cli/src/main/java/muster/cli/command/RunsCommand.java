package muster.cli.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.Terminal;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.RunParameter;
import muster.cli.run.BackupRunFiles;
import muster.cli.run.EarlierReports;
import muster.cli.screen.FindingsScreen;
import muster.cli.screen.Paragraph;
import muster.engine.backup.BackupRuns;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.engine.report.Findings;
import muster.pages.ReportFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code muster runs}. */
@Command(
        name = "runs",
        description = "List past runs, newest first.",
        subcommands = {RunsCommand.Listing.class, RunsCommand.Show.class},
        footer = {"", "  muster runs list", "  muster runs show latest"})
public final class RunsCommand extends MusterCommand {

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() {
        return list(context(), format);
    }

    /**
     * A summary of one run.
     *
     * @param run the run's name
     * @param exit its exit code; -1 if it has no report
     * @param sentence its result
     */
    record Summary(String run, int exit, String sentence) {}

    /** {@code muster runs list}. */
    @Command(name = "list", description = "List past runs, newest first.")
    public static final class Listing extends MusterCommand {

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() {
            return list(context(), format);
        }
    }

    /** {@code muster runs show RUN}. */
    @Command(name = "show", description = "Show the results of a run.")
    public static final class Show extends MusterCommand {

        @Mixin
        private RunParameter chosen = new RunParameter();

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() {
            Optional<BackupRunFiles> backup = BackupRunFiles.find(context(), chosen.name());
            if (backup.isPresent()) {
                backup.get().print(format);
                return Exit.OK;
            }
            RunFolder run = chosen.find(context());
            if (!Files.exists(run.report("json"))) {
                throw new UserException(
                        CliError.RUN_WITHOUT_REPORT.with(chosen.name()),
                        Suggestion.of("muster report %s", chosen.name()));
            }
            EarlierReports.rebuild(context());
            Findings findings = ReportFile.read(run);
            format.print(
                    terminal(),
                    findings,
                    style -> new FindingsScreen(style).show(findings, context().shorten(run.report("html"))));
            return Exit.OK;
        }
    }

    private static int list(CliContext context, OutputFlags format) {
        Terminal terminal = context.terminal();
        EarlierReports.rebuild(context);
        List<Summary> summaries = Stream.concat(
                        context.state().all().stream().map(run -> summary(context, run)),
                        new BackupRuns(context.state())
                                .all().stream().map(run -> new Summary(run.run(), run.exit(), run.sentence())))
                .sorted(Comparator.comparing(
                                (Summary each) -> Path.of(each.run()).getFileName())
                        .reversed())
                .toList();
        if (format.json()) {
            terminal.out().println(Json.writeIndented(summaries));
            return Exit.OK;
        }
        if (summaries.isEmpty()) {
            terminal.err().println("No runs yet. Next: muster run etcd-leader-kill");
            return Exit.OK;
        }
        for (Summary summary : summaries) {
            terminal.out()
                    .println(terminal.outStyle().strong(summary.run()) + "   exit "
                            + (summary.exit() < 0 ? "?" : Integer.toString(summary.exit())));
            terminal.out().println(Paragraph.labelled("", 2, summary.sentence()));
        }
        return Exit.OK;
    }

    private static Summary summary(CliContext context, RunFolder run) {
        String name = context.state().runs().relativize(run.path()).toString();
        if (!Files.exists(run.report("json"))) {
            return new Summary(name, -1, "No report was written. Next: muster report " + name);
        }
        Findings findings = ReportFile.read(run);
        return new Summary(name, findings.exit(), findings.summary());
    }
}
