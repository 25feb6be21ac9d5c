package muster.cli.screen;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.check.Quantities;
import muster.engine.report.Figure;
import muster.engine.report.Findings;
import muster.engine.report.PromotionRound;
import muster.engine.report.RunFigures;

/** Shows what each of several failovers of a run lost, by the commit level that was in force. */
final class FailoverTable {

    private static final Pattern LEVEL = Pattern.compile("synchronous_commit is (\\w+)");

    private FailoverTable() {}

    /** Returns the table; empty if the run had fewer than two failovers. */
    static String of(Findings findings) {
        if (findings.rounds().isEmpty()) {
            return "";
        }
        RunFigures figures = new RunFigures(findings);
        TextTable table = new TextTable(false, true, true, true, true)
                .row("synchronous_commit", "acknowledged", "missing", "median write", "failover");
        Optional<String> doubt = Optional.empty();
        for (PromotionRound round : findings.rounds()) {
            Matcher level = LEVEL.matcher(round.settings());
            List<Optional<Figure>> times = List.of(figures.writeLatency(round), figures.afterPromotion(round));
            table.row(
                    level.find() ? level.group(1) : "unchanged",
                    Quantities.grouped(round.acknowledged()),
                    cell(figures.missingWrites(round)),
                    cell(times.getFirst()),
                    cell(times.getLast()));
            doubt = doubt.or(() -> times.stream()
                    .flatMap(time -> time.map(Figure::reason).stream())
                    .findFirst());
        }
        String note =
                "Each row is one failover, timed from the promotion to the first write. 0 missing in one failover is no guarantee."
                        + doubt.map(" Times that are left out are undecided: %s."::formatted)
                                .orElse("");
        return "%s%n%s%n%n".formatted(String.join("\n", table.lines()), Paragraph.labelled("", 2, note));
    }

    private static String cell(Optional<Figure> figure) {
        return figure.filter(Figure::decided).map(Figure::bounds).orElse("–");
    }
}
