package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import muster.catalog.SharedDecisions;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.flags.MeasureFlags;
import muster.cli.flags.SteadinessFlags;
import muster.cli.run.DecisionRuns;
import muster.cli.run.EarlierReports;
import muster.cli.run.RunDecisions;
import muster.cli.run.RunSeries;
import muster.cli.screen.DecisionScreen;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.drill.DrillDecision;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.evidence.RunFolder;
import muster.engine.report.JudgedRun;
import muster.pages.ReportFile;
import muster.pages.decision.AdrFile;
import muster.pages.decision.AdrFolder;
import muster.pages.decision.DecisionBasis;
import muster.pages.decision.DecisionBasis.DecidingRun;
import muster.pages.decision.DecisionTerms;
import muster.pages.markup.EditedPage;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster adr RUN...}. */
@Command(
        name = "adr",
        description = "Write a decision record from runs that measured its options.",
        subcommands = AdrCheckCommand.class,
        footer = {
            "",
            "The record states the guarantee and the drawback of each option, with the runs",
            "as evidence. Muster chooses nothing: you decide with --use, and accept the",
            "record by changing its status. Your text, title and choice stay when you run",
            "this again. With --run or --repeat, RUN is a drill and means all its lab runs.",
            "",
            "  muster adr postgres-durability",
            "  muster adr postgres-durability --repeat 3",
            "  muster adr postgres-durability --use \"synchronous_commit = on\"",
            "  muster adr --decision postgres-replication --run --for basecamp",
            "  muster adr etcd-leader-kill/TIME etcd-leader-kill/TIME --out adr",
            "  muster adr check"
        })
public final class AdrCommand extends MusterCommand {

    @Parameters(
            paramLabel = "RUN",
            arity = "0..*",
            description = "Runs that measured the options; a drill's name is its latest run.")
    private List<String> names = List.of();

    @Option(names = "--use", paramLabel = "OPTION", description = "Option that you choose (default: none yet).")
    private String choice = "";

    @Option(names = "--title", paramLabel = "TEXT", description = "Title (default: the choice, or the question).")
    private String title = "";

    @Option(names = "--for", paramLabel = "NAME", description = "System that you decide for (default: the site).")
    private String subject = "";

    @Option(
            names = "--consider",
            paramLabel = "OPTION",
            description = "Add an option that was not measured. Repeatable.")
    private List<String> considered = new ArrayList<>();

    @Option(
            names = "--decision",
            paramLabel = "NAME",
            completionCandidates = DecisionNames.class,
            description = "Shared decision to answer, such as postgres-replication; without RUN, from all its runs.")
    private String decision = "";

    @Mixin
    private MeasureFlags measure = new MeasureFlags();

    @Mixin
    private SteadinessFlags steadiness = new SteadinessFlags();

    @Option(names = "--supersedes", paramLabel = "N", description = "Number of the record that this one replaces.")
    private @Nullable Integer supersedes;

    @Option(names = "--out", paramLabel = "DIR", description = "Folder with your decision records.")
    private @Nullable Path out;

    /** The values of {@code --decision}. */
    static final class DecisionNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return SharedDecisions.named().keySet().iterator();
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        EarlierReports.rebuild(context());
        int repeat = measure.runs(context().typed());
        steadiness.validate(context());
        Optional<DrillDecision> named = namedDecision();
        if (names.isEmpty() && named.isEmpty()) {
            throw UserException.usage(CliError.NO_RUNS_GIVEN.with(), "muster adr postgres-durability");
        }
        DecisionTerms terms = terms();
        DecisionRuns gathered = new DecisionRuns(context(), drills(named));
        if (repeat > 0) {

            terms.requireChoiceIn(named.orElseGet(
                    () -> context().drills().find(names.getFirst()).drill().decision()));
            RunSeries series = new RunSeries(context(), steadiness);
            int exit = series.run(() -> gathered.needed(repeat));
            if (exit != Exit.OK) {
                return exit;
            }
            if (!gathered.needed(repeat).isEmpty()) {
                notice("Some runs are missing or undecided. Next: "
                        + series.next().text());
            }
        }
        List<JudgedRun> runs = repeat > 0 ? gathered.inLab() : names.isEmpty() ? gathered.onNewestSite() : namedRuns();
        if (runs.isEmpty()) {
            throw UserException.undecided(
                            CliError.DECISION_WITHOUT_RUNS.with(String.join(", ", gathered.drills())),
                            "muster adr --help")
                    .withRemedy(context()
                            .typed()
                            .withSwitch(repeat > 0 ? SteadinessFlags.ALLOW : "--run")
                            .suggestion());
        }
        DecisionBasis basis = basis(runs, named);
        Path file = folder(context(), out).write(basis, terms, supersedes);
        stdout().println(context().shorten(file));
        if (new AdrFile(EditedPage.read(file)).isOpen()) {
            terminal().err().print(new DecisionScreen(terminal().errStyle()).open(basis.decision()));
        }
        return Exit.OK;
    }

    private Optional<DrillDecision> namedDecision() {
        Map<String, DrillDecision> all = SharedDecisions.named();
        if (!decision.isEmpty() && !all.containsKey(decision)) {
            throw UserException.usage(
                    CliError.UNKNOWN_DECISION.with(decision, String.join(", ", all.keySet())),
                    context().typed().with("--decision", "postgres-replication").suggestion());
        }
        return Optional.ofNullable(all.get(decision));
    }

    private DecisionTerms terms() {
        return new DecisionTerms(
                decision,
                ForeignText.line(subject).strip(),
                ForeignText.line(title).strip(),
                choice.strip(),
                considered.stream()
                        .map(option -> ForeignText.line(option).strip())
                        .filter(option -> !option.isEmpty())
                        .toList());
    }

    private List<String> drills(Optional<DrillDecision> named) {
        return names.isEmpty()
                ? named.orElseThrow().options().stream()
                        .flatMap(option -> option.drills().stream())
                        .distinct()
                        .toList()
                : names;
    }

    private List<JudgedRun> namedRuns() {
        List<JudgedRun> runs = new ArrayList<>();
        for (String name : names) {
            RunFolder run = state().find(name);
            if (!Files.exists(run.report("json"))) {
                throw UserException.usage(
                        CliError.RUN_WITHOUT_REPORT.with(name), Suggestion.of("muster report %s", name));
            }
            runs.add(ReportFile.named(state(), run));
        }
        return runs;
    }

    private DecisionBasis basis(List<JudgedRun> runs, Optional<DrillDecision> named) {
        RunDecisions decisions = new RunDecisions(context());
        Function<JudgedRun, DecidingRun> deciding =
                run -> named.map(one -> new DecidingRun(run, one)).orElseGet(() -> decisions.of(run));
        return DecisionBasis.of(
                runs.stream().map(deciding).toList(),
                () -> named.isPresent()
                        ? List.of()
                        : ReportFile.all(state()).stream().map(deciding).toList());
    }

    /** Returns the folder with the decision records of the user. */
    static AdrFolder folder(CliContext context, @Nullable Path out) {
        return new AdrFolder(
                out == null ? context.state().decisions() : out, context.state().runs());
    }
}
