package muster.pages.decision;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.drill.DecisionOption;
import muster.engine.report.Figure;
import muster.pages.decision.OptionFigure.Kind;
import muster.pages.decision.OptionRanking.Sample;
import muster.pages.markup.Markdown;

/**
 * One figure of all measured options, with one column for each failure. Options are compared only within a column.
 *
 * @param basis the runs
 * @param kind the figure
 */
record EvidenceTable(DecisionBasis basis, Kind kind) {

    /** One option, with a cell in Markdown for each failure. */
    record OptionCells(String option, List<String> cells) {}

    /** What one column shows. */
    record Result(String failure, String sentence) {}

    String title() {
        return switch (kind) {
            case MISSING_WRITES -> "Missing writes: acknowledged, but not in the store afterwards";
            case WRITE_OUTAGE -> "Write outage: the longest time without an acknowledged write";
            case APPLICATION_OUTAGE ->
                "Application outage: the longest of any probe, with the time that it waited for a node";
            case ANOMALIES -> "Anomalies: how often the mistake did harm";
            case WRITE_LATENCY -> "Median write: the latency of an acknowledged write";
        };
    }

    /** Returns the failures under which a run measured this figure. */
    List<String> failures() {
        return basis.failures().stream()
                .filter(failure -> !ranking(failure).samples().isEmpty())
                .toList();
    }

    List<OptionCells> rows() {
        return basis.options().stream()
                .map(option -> new OptionCells(
                        option.name(),
                        failures().stream()
                                .map(failure -> cell(option, failure).orElse("not measured"))
                                .toList()))
                .toList();
    }

    /** Returns the result of each column; one for all if they are the same. */
    List<Result> results() {
        List<Result> results = failures().stream()
                .map(failure -> new Result(failure, ranking(failure).sentence() + luck(failure)))
                .toList();
        return results.size() > 1
                        && results.stream().map(Result::sentence).distinct().count() == 1
                ? List.of(new Result("Each failure", results.getFirst().sentence()))
                : results;
    }

    /** True if a comparison of this table has too few runs. */
    boolean lacksRuns() {
        return failures().stream().anyMatch(failure -> ranking(failure).lacksRuns());
    }

    /** Returns the median of an option's runs as a link to the newest one, in Markdown; empty if no run measured it. */
    Optional<String> cell(DecisionOption option, String failure) {
        List<MeasuredOption> runs = basis.of(option, failure).reversed();
        return Figure.median(figures(option, failure).reversed())
                .map(median -> "[%s]%s%s"
                        .formatted(
                                Markdown.escape(median.text()),
                                basis.link(runs.getFirst().run()),
                                runs.getFirst().note(kind)))
                .or(() -> runs.stream()
                        .filter(_ -> kind == Kind.ANOMALIES)
                        .findFirst()
                        .map(run -> "[undecided]%s%s".formatted(basis.link(run.run()), run.note(kind))));
    }

    private OptionRanking ranking(String failure) {
        return new OptionRanking(basis.options().stream()
                .filter(option -> !figures(option, failure).isEmpty())
                .map(option -> new Sample(
                        option.name(),
                        figures(option, failure).stream()
                                .filter(Figure::decided)
                                .toList(),
                        behaviour(option, failure)))
                .toList());
    }

    /** Runs that disagree show no kind. */
    private String behaviour(DecisionOption option, String failure) {
        List<String> seen = basis.of(option, failure).stream()
                .flatMap(measured -> measured.behaviour(kind).stream())
                .distinct()
                .toList();
        return seen.size() == 1 ? seen.getFirst() : "";
    }

    private String luck(String failure) {
        String lucky = basis.options().stream()
                .filter(option -> kind == Kind.MISSING_WRITES && option.mayLoseWrites())
                .filter(option -> basis.of(option, failure).stream().anyMatch(MeasuredOption::promoted)
                        && figures(option, failure).stream().allMatch(figure -> figure.upper() == 0))
                .map(DecisionOption::name)
                .collect(Collectors.joining(", "));
        return lucky.isEmpty() ? "" : " Losing nothing with %s was luck, not a guarantee.".formatted(lucky);
    }

    private List<Figure> figures(DecisionOption option, String failure) {
        return basis.of(option, failure).stream()
                .flatMap(measured -> measured.figure(kind).stream())
                .map(OptionFigure::figure)
                .toList();
    }
}
