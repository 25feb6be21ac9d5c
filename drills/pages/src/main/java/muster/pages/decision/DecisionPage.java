package muster.pages.decision;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.drill.DecisionOption;
import muster.engine.report.JudgedRun;
import muster.pages.decision.OptionFigure.Kind;
import muster.pages.decision.RunOptions.OptionCommand;
import muster.pages.markup.PageFile;
import muster.pages.markup.Template;

/** Writes the part of a decision record that comes from runs. The same runs and choice give the same text. */
final class DecisionPage {

    private static final Template TEMPLATE = Template.markdown("decision.md.mustache");

    private final DecisionBasis basis;
    private final DecisionOption chosen;
    private final Path runs;

    /**
     * @param chosen the option that the record decides for
     * @param runs the path from the record to the folder of all runs
     */
    DecisionPage(DecisionBasis basis, DecisionOption chosen, Path runs) {
        this.basis = basis;
        this.chosen = chosen;
        this.runs = runs;
    }

    /** The values for the template. */
    private record Page(
            String title,
            String question,
            List<RunLine> runs,
            List<Driver> drivers,
            List<OptionRow> rows,
            List<OptionCommand> others,
            String chosen,
            List<Consequence> consequences,
            List<Limit> limits) {}

    /** A run that the decision is based on. */
    private record RunLine(String run, String link, String report, String sentence) {}

    /** One figure of one option, with the link to the report that has it. */
    private record CitedFigure(String option, String text, String link) {}

    /** One figure in which the options differ. */
    private record Driver(String title, CitedFigure best, CitedFigure worst) {}

    /** What the choice costs or saves. */
    private record Consequence(String verdict, String title, CitedFigure figure, List<CitedFigure> better) {}

    /** One limit of the decision. */
    private record Limit(String title, String text) {}

    /** Returns the title of a record that decides for an option. */
    static String title(DecisionOption option, String site) {
        return "Use %s for %s".formatted(option.name(), site);
    }

    String title() {
        return title(chosen, basis.site());
    }

    /** Returns the text for the part between the markers. */
    String text() {
        return TEMPLATE.fill(
                new Page(
                        title(),
                        basis.decision().question(basis.site()),
                        basis.runs().stream().map(this::line).toList(),
                        drivers(),
                        basis.measured().stream()
                                .map(measured -> OptionRow.of(measured, link(measured.run())))
                                .toList(),
                        others(),
                        chosen.name(),
                        consequences(),
                        DecisionLimit.of(basis, chosen).stream()
                                .map(limit -> new Limit(limit.kind().title(), limit.text()))
                                .toList()),
                Map.of());
    }

    private RunLine line(JudgedRun run) {
        return new RunLine(
                run.run(),
                link(run.run()),
                PageFile.href("%s/%s/report.html".formatted(runs, run.run())),
                run.findings().sentence());
    }

    /** Returns the number of a run in brackets. The path of its report is at the end of the text. */
    private String link(String run) {
        return "[%d]"
                .formatted(
                        1 + basis.runs().stream().map(JudgedRun::run).toList().indexOf(run));
    }

    private List<Driver> drivers() {
        List<Driver> drivers = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            List<DecisionOption> ranked = basis.options().stream()
                    .filter(option -> OptionChoice.worst(basis, option, kind).isPresent())
                    .sorted(Comparator.comparingLong(option -> OptionChoice.worst(basis, option, kind)
                            .orElseThrow()
                            .most()))
                    .toList();
            if (!ranked.isEmpty()) {
                CitedFigure best = worst(ranked.getFirst(), kind).orElseThrow();
                CitedFigure worst = worst(ranked.getLast(), kind).orElseThrow();
                if (!best.text().equals(worst.text())) {
                    drivers.add(new Driver(kind.title(), best, worst));
                }
            }
        }
        return drivers;
    }

    private List<Consequence> consequences() {
        List<Consequence> consequences = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            Optional<OptionFigure> own = OptionChoice.worst(basis, chosen, kind);
            if (own.isEmpty()) {
                continue;
            }
            List<CitedFigure> better = basis.options().stream()
                    .filter(option -> OptionChoice.worst(basis, option, kind)
                            .filter(other ->
                                    OptionChoice.isClearlyWorse(kind, own.get().most(), other.most()))
                            .isPresent())
                    .flatMap(option -> worst(option, kind).stream())
                    .toList();
            consequences.add(new Consequence(
                    better.isEmpty() ? "Good" : "Bad",
                    kind.title(),
                    worst(chosen, kind).orElseThrow(),
                    better));
        }
        return consequences;
    }

    private Optional<CitedFigure> worst(DecisionOption option, Kind kind) {
        return OptionChoice.worstRun(basis, option, kind)
                .map(measured -> new CitedFigure(
                        option.name(), measured.figure(kind).orElseThrow().text(), link(measured.run())));
    }

    private List<OptionCommand> others() {
        String drill = basis.runs().getLast().findings().facts().drill();
        return basis.decision().options().stream()
                .filter(option -> !basis.options().contains(option))
                .map(option -> new OptionCommand(
                        option.name(),
                        MeasuredOption.command(option, drill, basis.site()).text()))
                .toList();
    }
}
