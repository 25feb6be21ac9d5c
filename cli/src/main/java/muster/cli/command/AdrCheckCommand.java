package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import muster.catalog.SharedDecisions;
import muster.cli.context.CliError;
import muster.cli.context.Terminal;
import muster.cli.flags.OutputFlags;
import muster.cli.run.EarlierReports;
import muster.cli.run.RunDecisions;
import muster.cli.screen.Paragraph;
import muster.engine.check.Quantities;
import muster.engine.command.ForeignText;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.json.Json;
import muster.pages.ReportFile;
import muster.pages.decision.AdrCheck;
import muster.pages.decision.AdrCheck.Problem;
import muster.pages.decision.AdrFolder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster adr check}. */
@Command(
        name = "check",
        description = "Find decision records that your runs no longer support.",
        footer = {
            "",
            "Finds edited figures and missing runs. If a later run exceeds the limits of an",
            "accepted record, its status becomes \"challenged\".",
            "Exit: 0 all records are good, 1 one has a problem.",
            "",
            "  muster adr check",
            "  muster adr check --out adr -o json"
        })
public final class AdrCheckCommand extends MusterCommand {

    @Option(names = "--out", paramLabel = "DIR", description = "Folder with your decision records.")
    private @Nullable Path out;

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException {
        EarlierReports.rebuild(context());
        if (out != null && !Files.isDirectory(out)) {
            throw UserException.usage(
                    CliError.NO_SUCH_DIRECTORY.with("--out", out),
                    context().typed().without("--out").suggestion());
        }
        AdrFolder folder = AdrCommand.folder(context(), out);
        List<Problem> problems = new AdrCheck(
                        folder, ReportFile.all(state()), new RunDecisions(context())::of, SharedDecisions.named())
                .run();
        if (format.json()) {
            stdout().println(Json.writeIndented(problems));
        } else if (problems.isEmpty()) {
            stdout().println("%s checked, no problem found."
                    .formatted(Quantities.count(folder.records().size(), "record")));
        } else {
            problems.forEach(problem -> show(terminal(), problem));
        }
        return problems.isEmpty() ? Exit.OK : 1;
    }

    private static void show(Terminal terminal, Problem problem) {
        terminal.out().println("%s:%d: %s".formatted(ForeignText.line(problem.file()), problem.line(), problem.kind()));
        terminal.out().println(Paragraph.labelled("", 2, problem.text()));
        // A command is never wrapped, so that it can be copied.
        terminal.out().println("  next: " + ForeignText.line(problem.next()));
    }
}
