package muster.pages.decision;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.drill.DecisionOption;
import muster.engine.error.UserException;
import muster.engine.evidence.RunFacts;
import muster.engine.member.Terminology;
import muster.engine.report.JudgedRun;
import muster.engine.report.RunFigures;
import muster.pages.decision.OptionFigure.Kind;
import muster.pages.markup.Markdown;
import muster.pages.markup.PageFile;
import muster.pages.markup.Template;

/**
 * Writes the part of a decision record that comes from the decision and its runs. It never chooses an option: the terms do. The same runs and
 * terms give the same text.
 */
final class DecisionPage {

    private static final Template TEMPLATE = Template.markdown("decision.md.mustache");

    private final DecisionBasis basis;
    private final DecisionTerms terms;
    private final Optional<DecisionOption> chosen;
    private final Path runs;

    /**
     * @param runs the path from the record to the folder of all runs
     * @throws UserException a usage error if the terms choose an option that does not exist
     */
    DecisionPage(DecisionBasis basis, DecisionTerms terms, Path runs) {
        this.basis = basis;
        this.terms = terms;
        this.chosen = terms.requireChoiceIn(basis.decision());
        this.runs = runs;
    }

    /** The values for the template. */
    private record Page(
            String title,
            String question,
            String measuredOn,
            String tradeOff,
            List<OptionSection> options,
            List<Table> tables,
            String moreRuns,
            List<DecisionOption> chosen,
            List<String> rejected,
            List<Limit> limits,
            List<RunLine> runs,
            String terms) {}

    /** One option. Its evidence is Markdown, with one line for each failure; without any, there may be a command that measures it. */
    private record OptionSection(
            String name, String guarantee, String drawback, List<String> evidence, String command) {}

    /** The contents of an {@link EvidenceTable}. */
    private record Table(
            String title,
            List<String> failures,
            List<EvidenceTable.OptionCells> rows,
            List<EvidenceTable.Result> results) {}

    /** A run that the decision is based on. */
    private record RunLine(String run, String link, String report, String sentence) {}

    /** The limits of the decision under one failure. */
    private record Limit(String failure, String text) {}

    /** Returns the title of a record that decides for an option and has no title of its own. */
    static String title(DecisionOption option, String subject) {
        return "Use %s for %s".formatted(option.name(), subject);
    }

    String title() {
        return terms.title().isEmpty()
                ? chosen.map(option -> title(option, terms.subject(basis))).orElseGet(this::question)
                : terms.title();
    }

    /** Returns the chosen option; empty if the person has not decided. */
    Optional<DecisionOption> chosen() {
        return chosen;
    }

    /** Returns the limits that later runs must keep. An option that may lose writes has none for them: its drawback accepts that loss. */
    List<DecisionLimit> limits() {
        return chosen.stream()
                .flatMap(option -> DecisionLimit.of(basis, option).stream()
                        .filter(limit -> limit.kind() != Kind.MISSING_WRITES || !option.mayLoseWrites()))
                .toList();
    }

    /** Returns the text for the part between the markers. */
    String text() {
        List<EvidenceTable> tables = Stream.of(Kind.values())
                .map(kind -> new EvidenceTable(basis, kind))
                .filter(table -> !table.failures().isEmpty())
                .toList();
        return TEMPLATE.fill(
                new Page(
                        title(),
                        question(),
                        measuredOn(),
                        basis.decision().tradeOff(),
                        terms.options(basis.decision()).stream()
                                .map(option -> section(option, tables))
                                .toList(),
                        tables.stream()
                                .map(table -> new Table(table.title(), table.failures(), table.rows(), table.results()))
                                .toList(),
                        tables.stream().anyMatch(EvidenceTable::lacksRuns) ? moreRuns() : "",
                        chosen.stream().toList(),
                        terms.options(basis.decision()).stream()
                                .filter(option -> !option.drawback().isEmpty() && !chosen.equals(Optional.of(option)))
                                .map(DecisionOption::name)
                                .toList(),
                        limitLines(),
                        basis.runs().stream().map(this::line).toList(),
                        terms.comment()),
                Map.of());
    }

    private String question() {
        return basis.decision().question(terms.subject(basis));
    }

    private String measuredOn() {
        List<RunFacts> facts =
                basis.runs().stream().map(run -> run.findings().facts()).toList();
        String caveats = facts.stream()
                .flatMap(run -> Stream.ofNullable(run.latencyCaveat()))
                .distinct()
                .map(" The latencies are not those of real servers: %s."::formatted)
                .collect(Collectors.joining());
        return "The figures were measured on %s.%s"
                .formatted(
                        facts.stream()
                                .map(run -> "%s (%s)"
                                        .formatted(
                                                run.site().equals("lab") ? "Muster's lab" : run.site(),
                                                run.servers(Terminology.product(run.store()))))
                                .distinct()
                                .collect(Collectors.joining(" and ")),
                        caveats);
    }

    private OptionSection section(DecisionOption option, List<EvidenceTable> tables) {
        List<String> evidence = basis.failures().stream()
                .filter(failure -> !basis.of(option, failure).isEmpty())
                .map(failure -> tables.stream()
                        .flatMap(table -> table.cell(option, failure).stream()
                                .map(cell -> table.kind().title() + " " + cell))
                        .collect(Collectors.joining("; ", Markdown.escape(failure) + ": ", ".")))
                .toList();
        RunFacts newest = basis.runs().getLast().findings().facts();
        return new OptionSection(
                option.name(),
                option.guarantee(),
                option.drawback(),
                evidence,
                option.drills().isEmpty()
                        ? ""
                        : MeasuredOption.command(option, newest.drill(), newest.kind(), basis.site())
                                .text());
    }

    /** Returns the command that makes the runs that a comparison needs; empty if they need several labs, or a site. */
    private String moreRuns() {
        if (!basis.site().equals("lab") || !basis.options().stream().allMatch(MeasuredOption::inUsualLab)) {
            return "";
        }
        Suggestion command = Suggestion.of("muster adr");
        if (terms.decision().isEmpty()) {
            for (String drill : basis.runs().stream()
                    .map(run -> run.findings().facts().drill())
                    .distinct()
                    .toList()) {
                command = Suggestion.of("%s %s", command, drill);
            }
        } else {
            command = Suggestion.of("%s --decision %s", command, terms.decision());
        }
        if (!terms.subject().isEmpty()) {
            command = Suggestion.of("%s --for %s", command, terms.subject());
        }
        return Markdown.fence(
                "sh",
                Suggestion.of("%s --repeat %d", command, OptionRanking.NEEDED).text());
    }

    private List<Limit> limitLines() {
        List<DecisionLimit> limits = limits();
        return limits.stream()
                .map(DecisionLimit::failure)
                .distinct()
                .map(failure -> new Limit(
                        failure,
                        limits.stream()
                                .filter(limit -> limit.failure().equals(failure))
                                .map(limit ->
                                        "%s at most %s".formatted(limit.kind().title(), limit.text()))
                                .collect(Collectors.joining("; "))))
                .toList();
    }

    private RunLine line(JudgedRun run) {
        return new RunLine(
                run.run(),
                basis.link(run.run()),
                PageFile.href("%s/%s/report.html".formatted(runs, run.run())),
                run.findings().rounds().isEmpty()
                        ? new RunFigures(run.findings()).sentence()
                        : "%s The run made %d failovers under different settings; each option has the figures of its own."
                                .formatted(
                                        run.findings().sentence(),
                                        run.findings().rounds().size()));
    }
}
