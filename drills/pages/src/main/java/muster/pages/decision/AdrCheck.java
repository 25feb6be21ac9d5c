package muster.pages.decision;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import muster.engine.command.Suggestion;
import muster.engine.drill.DecisionOption;
import muster.engine.error.UserException;
import muster.engine.report.JudgedRun;
import muster.pages.decision.DecisionBasis.DecidingRun;
import muster.pages.markup.Markdown;

/** Compares the records of a folder with the runs. Finds edited figures, missing runs, and decisions that later runs do not support. */
public final class AdrCheck {

    private static final Pattern FIGURE = Pattern.compile("\\[([^\\]]*)\\]\\[\\d+\\]");

    private final AdrFolder folder;
    private final List<JudgedRun> runs;
    private final Function<JudgedRun, DecidingRun> deciding;

    /**
     * @param runs all runs with a report
     * @param deciding adds the decision that a run's drill bears on
     */
    public AdrCheck(AdrFolder folder, List<JudgedRun> runs, Function<JudgedRun, DecidingRun> deciding) {
        this.folder = folder;
        this.runs = List.copyOf(runs);
        this.deciding = deciding;
    }

    /**
     * A problem of a record.
     *
     * @param file the name of its file
     * @param line the number of the line, from 1
     * @param kind {@code challenged}, {@code edited}, {@code missing-run} or {@code broken}
     * @param text what is wrong
     * @param next how to resolve it
     */
    public record Problem(String file, int line, String kind, String text, String next) {}

    /**
     * Returns the problems of all records that Muster wrote from runs. Changes the status of an accepted record to {@code challenged} if a
     * later run exceeds its limits.
     *
     * @throws IOException if a file cannot be read or written
     */
    public List<Problem> run() throws IOException {
        List<Problem> problems = new ArrayList<>();
        for (AdrFile record : folder.records()) {
            record.damage()
                    .ifPresent(damage -> problems.add(problem(
                            record,
                            line(record.text(), "status:"),
                            "broken",
                            damage,
                            Suggestion.of("restore the line, then: muster adr check"))));
            if (record.isFromRuns() && record.isCurrent()) {
                check(record, problems);
            }
        }
        if (problems.stream().anyMatch(problem -> problem.kind().equals("challenged"))) {
            folder.writeIndex();
        }
        return problems;
    }

    private void check(AdrFile record, List<Problem> problems) throws IOException {
        List<JudgedRun> cited = new ArrayList<>();
        for (String name : record.runs()) {
            Optional<JudgedRun> run =
                    runs.stream().filter(each -> each.run().equals(name)).findFirst();
            run.ifPresent(cited::add);
            if (run.isEmpty()) {
                problems.add(problem(
                        record,
                        line(record.text(), name),
                        "missing-run",
                        "the run %s is missing, so its figures cannot be checked".formatted(name),
                        Suggestion.of("restore its folder from a copy, or decide again from other runs")));
            }
        }
        if (cited.size() < record.runs().size()) {
            return;
        }
        try {
            DecisionBasis basis = DecisionBasis.of(cited.stream().map(deciding).toList());
            Optional<DecisionOption> chosen = basis.options().stream()
                    .filter(option -> record.title().equals(Markdown.escape(DecisionPage.title(option, basis.site()))))
                    .findFirst();
            if (chosen.isEmpty()) {
                problems.add(problem(
                        record,
                        line(record.text(), "# "),
                        "edited",
                        "the title names no option that the runs measured",
                        basis.command()));
                return;
            }
            figures(
                    record,
                    new DecisionPage(basis, chosen.get(), folder.links()).text(),
                    rewriteCommand(basis, chosen.get()),
                    problems);
            later(record, basis, chosen.get(), problems);
        } catch (UserException e) {
            problems.add(problem(record, 1, "broken", String.valueOf(e.getMessage()), e.suggestion()));
        }
    }

    /** Compares each line of Muster's part with what the runs give. */
    private static void figures(AdrFile record, String expected, Suggestion again, List<Problem> problems) {
        List<String> written = record.generated().lines().toList();
        List<String> right = expected.lines().toList();
        int first = line(record.text(), record.generated().lines().findFirst().orElse(""));
        for (int i = 0; i < Math.max(written.size(), right.size()); i++) {
            String found = i < written.size() ? written.get(i) : "";
            String wanted = i < right.size() ? right.get(i) : "";
            if (!found.equals(wanted)) {
                problems.add(problem(record, first + i, "edited", difference(found, wanted), again));
                if (written.size() != right.size()) {
                    return;
                }
            }
        }
    }

    /** Names the first figure that differs, or says that the text does. */
    private static String difference(String found, String wanted) {
        List<MatchResult> figures = FIGURE.matcher(found).results().toList();
        List<MatchResult> measured = FIGURE.matcher(wanted).results().toList();
        for (int i = 0; i < Math.min(figures.size(), measured.size()); i++) {
            if (!figures.get(i).group(1).equals(measured.get(i).group(1))) {
                return "says %s, but the run measured %s"
                        .formatted(figures.get(i).group(1), measured.get(i).group(1));
            }
        }
        return "this line differs from the results of the runs; write your own text below the generated section";
    }

    private void later(AdrFile record, DecisionBasis basis, DecisionOption chosen, List<Problem> problems)
            throws IOException {
        if (record.status().equals("proposed")) {
            return;
        }
        for (MeasuredOption measured : DecisionLimit.later(basis, chosen, runs)) {
            Optional<String> exceeded = DecisionLimit.of(basis, chosen).stream()
                    .flatMap(limit -> limit.exceededBy(measured).stream())
                    .findFirst();
            if (exceeded.isPresent()) {
                problems.add(problem(
                        record,
                        line(record.text(), "status:"),
                        "challenged",
                        exceeded.get(),
                        Suggestion.of("%s %s --supersedes %d", basis.command(), measured.run(), record.number())));
                record.writeStatus("challenged");
                return;
            }
        }
    }

    /** Returns the command that writes the record from its runs again. */
    private static Suggestion rewriteCommand(DecisionBasis basis, DecisionOption chosen) {
        return chosen.equals(OptionChoice.byFigures(basis))
                ? basis.command()
                : Suggestion.of("%s --use %s", basis.command(), chosen.name());
    }

    private static Problem problem(AdrFile record, int line, String kind, String text, Suggestion next) {
        return new Problem(String.valueOf(record.path().getFileName()), line, kind, text, next.text());
    }

    /** Returns the number of the first line that contains a text; 1 if there is none. */
    private static int line(String text, String part) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).contains(part)) {
                return i + 1;
            }
        }
        return 1;
    }
}
