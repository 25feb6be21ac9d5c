package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.run.ReportFile;
import muster.cli.run.RunDecisions;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.history.RunFolder;
import muster.pages.decision.AdrFolder;
import muster.pages.decision.DecisionBasis;
import muster.pages.decision.DecisionBasis.DecidingRun;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster adr RUN...}. */
@Command(
        name = "adr",
        description = "Write a decision record from runs that measured its options.",
        subcommands = AdrCheckCommand.class,
        footer = {
            "",
            "Muster proposes the option with the fewest missing writes, then the shortest",
            "outage, then the fastest writes. To accept it, change the status in the file.",
            "Your own text stays when you run this again.",
            "",
            "  muster adr postgres-durability",
            "  muster adr etcd-leader-kill/TIME etcd-leader-kill/TIME --out adr",
            "  muster adr postgres-durability --use \"synchronous_commit = on\"",
            "  muster adr check"
        })
public final class AdrCommand extends MusterCommand {

    @Parameters(
            paramLabel = "RUN",
            arity = "0..*",
            description = "Runs that measured the options; a drill's name is its latest run.")
    private List<String> names = List.of();

    @Option(
            names = "--use",
            paramLabel = "OPTION",
            description = "Measured option to choose (default: by the figures).")
    private @Nullable String choice;

    @Option(names = "--supersedes", paramLabel = "N", description = "Number of the record that this one replaces.")
    private @Nullable Integer supersedes;

    @Option(names = "--out", paramLabel = "DIR", description = "Folder with your decision records.")
    private @Nullable Path out;

    @Override
    public Integer call() throws IOException {
        if (names.isEmpty()) {
            throw UserException.usage(CliError.NO_RUNS_GIVEN.with(), "muster adr postgres-durability");
        }
        RunDecisions decisions = new RunDecisions(context());
        List<DecidingRun> runs = new ArrayList<>();
        for (String name : names) {
            RunFolder run = state().find(name);
            if (!Files.exists(run.report("json"))) {
                throw UserException.usage(
                        CliError.RUN_WITHOUT_REPORT.with(name), Suggestion.of("muster report %s", name));
            }
            runs.add(decisions.of(ReportFile.named(state(), run)));
        }
        DecisionBasis basis = DecisionBasis.of(
                runs, () -> ReportFile.all(state()).stream().map(decisions::of).toList());
        Path file = folder(context(), out).write(basis, choice, supersedes);
        stdout().println(context().shorten(file));
        return Exit.OK;
    }

    /** Returns the folder with the decision records of the user. */
    static AdrFolder folder(CliContext context, @Nullable Path out) {
        return new AdrFolder(
                out == null ? context.state().decisions() : out, context.state().runs());
    }
}
