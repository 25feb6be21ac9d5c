package muster.pages.decision;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import muster.engine.command.Suggestion;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.error.UserException;
import muster.engine.report.JudgedRun;
import muster.pages.decision.DecisionBasis.DecidingRun;

/** Compares the records of a folder with the runs. Finds edited figures, missing runs, and decisions that later runs do not support. */
public final class AdrCheck {

    private static final Pattern FIGURE = Pattern.compile("\\[([^\\]]*)\\]\\[\\d+\\]");

    private final AdrFolder folder;
    private final List<JudgedRun> runs;
    private final Function<JudgedRun, DecidingRun> deciding;
    private final Map<String, DrillDecision> named;

    /**
     * @param runs all runs with a report
     * @param deciding adds the decision that a run's drill bears on
     * @param named the decisions that a record can name
     */
    public AdrCheck(
            AdrFolder folder,
            List<JudgedRun> runs,
            Function<JudgedRun, DecidingRun> deciding,
            Map<String, DrillDecision> named) {
        this.folder = folder;
        this.runs = List.copyOf(runs);
        this.deciding = deciding;
        this.named = named;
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
            Optional<DecisionTerms> terms = DecisionTerms.in(record.generated());
            Optional<DrillDecision> decision =
                    terms.map(DecisionTerms::decision).map(named::get);
            DecisionBasis basis = DecisionBasis.of(cited.stream()
                    .map(run -> decision.map(one -> new DecidingRun(run, one)).orElseGet(() -> deciding.apply(run)))
                    .toList());
            if (terms.isPresent()) {
                check(record, basis, terms.get(), problems);
            } else {
                checkEarlier(record, basis, problems);
            }
        } catch (UserException e) {
            problems.add(problem(record, 1, "broken", String.valueOf(e.getMessage()), e.suggestion()));
        }
    }

    private void check(AdrFile record, DecisionBasis basis, DecisionTerms terms, List<Problem> problems)
            throws IOException {
        DecisionPage page = new DecisionPage(basis, terms, folder.links());
        if (DecisionTerms.currentIn(record.generated())) {
            figures(record, page.text(), terms.command(basis), problems);
        } else {
            earlierFigures(record, page.text(), terms.command(basis), problems);
        }
        if (page.chosen().isPresent()) {
            later(record, basis, terms, page.chosen().get(), page.limits(), problems);
        } else if (!record.status().equals("proposed")) {
            problems.add(problem(
                    record,
                    line(record.text(), "status:"),
                    "broken",
                    "the record is %s, but chooses no option".formatted(record.status()),
                    Suggestion.of("%s --use OPTION", terms.command(basis))));
        }
    }

    private void checkEarlier(AdrFile record, DecisionBasis basis, List<Problem> problems) throws IOException {
        EarlierRecord earlier = new EarlierRecord(record, basis);
        Optional<DecisionOption> chosen = earlier.chosen();
        if (chosen.isEmpty()) {
            problems.add(problem(
                    record,
                    line(record.text(), "# "),
                    "edited",
                    "the title names no option that the runs measured",
                    basis.command()));
            return;
        }
        DecisionTerms terms = DecisionTerms.NONE.choosing(chosen.get().name());
        List<DecisionLimit> limits = DecisionLimit.overall(basis, chosen.get());
        record.generated()
                .lines()
                .forEach(text -> earlier.difference(text, limits)
                        .ifPresent(difference -> problems.add(problem(
                                record, line(record.text(), text), "edited", difference, terms.command(basis)))));
        later(record, basis, terms, chosen.get(), limits, problems);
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

    /** An earlier wording cannot be written again, so only its figures are compared. */
    private static void earlierFigures(AdrFile record, String expected, Suggestion again, List<Problem> problems) {
        FIGURE.matcher(record.generated())
                .results()
                .filter(cited -> !expected.contains(cited.group()))
                .findFirst()
                .ifPresent(cited -> problems.add(problem(
                        record,
                        line(record.text(), cited.group()),
                        "edited",
                        "says %s, which today's report of the run does not".formatted(cited.group(1)),
                        again)));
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

    private void later(
            AdrFile record,
            DecisionBasis basis,
            DecisionTerms terms,
            DecisionOption chosen,
            List<DecisionLimit> limits,
            List<Problem> problems)
            throws IOException {
        if (record.status().equals("proposed")) {
            return;
        }
        for (MeasuredOption measured : DecisionLimit.later(basis, chosen, runs)) {
            Optional<String> exceeded = limits.stream()
                    .flatMap(limit -> limit.exceededBy(measured).stream())
                    .findFirst();
            if (exceeded.isPresent()) {
                problems.add(problem(
                        record,
                        line(record.text(), "status:"),
                        "challenged",
                        exceeded.get(),
                        Suggestion.of("%s %s --supersedes %d", terms.command(basis), measured.run(), record.number())));
                record.writeStatus("challenged");
                return;
            }
        }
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
