package muster.study.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.check.Quantities;
import muster.engine.json.StoredNames;
import muster.pages.markup.PageFile;
import muster.pages.picture.TrendPicture;
import muster.pages.picture.TrendPicture.Group;
import muster.pages.picture.TrendPicture.Point;
import muster.study.history.LinkedTable.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The section about one drill on one site.
 *
 * @param id the anchor
 * @param title the heading
 * @param text describes which runs are compared
 * @param figures the figures
 * @param recent the newest runs
 * @param probes a row for each probe of the newest runs; no table if there are none
 * @param older the other runs; without rows if there are none
 * @param olderTitle the number of other runs as text
 */
record DrillSection(
        String id,
        String title,
        String text,
        List<Figure> figures,
        LinkedTable recent,
        List<LinkedTable> probes,
        LinkedTable older,
        String olderTitle) {

    private static final int SHOWN = 8;
    private static final int MOST_POINTS = 40;

    private static final Map<String, String> LINK_TEXTS =
            Map.of("report.html", "report", "runbook.md", "runbook", "adr.md", "ADR");

    /**
     * One figure over all runs.
     *
     * @param title the figure's name
     * @param newest the value in the newest run
     * @param result the test's result in one sentence
     * @param css {@code broken} for a regression, otherwise empty
     * @param picture the picture as SVG; empty if there is nothing to draw
     */
    record Figure(String title, String newest, String result, String css, String picture) {}

    static DrillSection of(String id, DrillHistory drill, @Nullable BudgetReport budget) {
        List<Indicator> indicators = Arrays.stream(Indicator.values())
                .filter(indicator -> DrillHistory.wasMeasured(indicator, drill.runs()))
                .toList();
        List<PastRun> runs = drill.runs();
        int shown = Math.min(SHOWN, runs.size());
        List<PastRun> older = runs.subList(shown, runs.size());
        return new DrillSection(
                id,
                "%s, on %s".formatted(drill.title(), drill.site()),
                text(drill),
                indicators.stream()
                        .map(indicator ->
                                figure("%s-%s".formatted(id, StoredNames.kebab(indicator.name())), indicator, drill))
                        .toList(),
                table(indicators, budget, runs.subList(0, shown)),
                probes(runs.subList(0, shown)),
                table(indicators, budget, older),
                Quantities.count(older.size(), "earlier run"));
    }

    private static List<LinkedTable> probes(List<PastRun> runs) {
        LinkedTable.Builder table = new LinkedTable.Builder("Probes", "Probe", "Run", "Outage");
        runs.stream()
                .flatMap(run -> run.probes().stream()
                        .map(probe -> List.of(
                                Entry.text(probe.name()),
                                Entry.text(HistoryView.time(run.started())),
                                Entry.text(probe.summary()))))
                .sorted(Comparator.comparing(row -> row.getFirst().text()))
                .forEach(table::row);
        return Stream.of(table.build()).filter(built -> !built.rows().isEmpty()).toList();
    }

    static Entry verdict(PastRun run) {
        return Entry.styled(run.verdict().mark() + " " + run.verdict(), "verdict " + run.verdict())
                .withNote(run.exit() > PastRun.LAST_JUDGED_EXIT ? run.ended() : "");
    }

    static Entry value(PastRun run, Indicator indicator) {
        return run.measurement(indicator)
                .map(Measurement::figure)
                .map(figure -> figure.decided()
                        ? Entry.styled(figure.text(), "value")
                                .withNote(
                                        indicator == Indicator.WRITE_OUTAGE
                                                ? Objects.requireNonNullElse(run.division(), "")
                                                : "")
                        : Entry.styled(figure.bounds(), "value").withNote("undecided: " + figure.reason()))
                .orElseGet(() -> Entry.styled("not measured", "value"));
    }

    private static String text(DrillHistory drill) {
        List<PastRun> compared = DrillHistory.comparable(drill.runs());
        if (drill.observed()) {
            return "%s. Observations have no fault in common, so they are not compared."
                    .formatted(Quantities.count(drill.runs().size(), "run"));
        }
        if (compared.isEmpty()) {
            return "%s of %s. None was complete, so there is nothing to compare."
                    .formatted(Quantities.count(drill.runs().size(), "run"), drill.drill());
        }
        int left = drill.runs().size() - compared.size();
        return "%s of %s. Compared: %d (%s)%s."
                .formatted(
                        Quantities.count(drill.runs().size(), "run"),
                        drill.drill(),
                        compared.size(),
                        compared.getFirst().conditions(),
                        left == 0
                                ? ""
                                : "; %d not, because they were incomplete or had other conditions".formatted(left));
    }

    private static Figure figure(String id, Indicator indicator, DrillHistory drill) {
        String result = drill.trends().stream()
                .filter(trend -> trend.indicator() == indicator)
                .findFirst()
                .map(Trend::sentence)
                .orElse("");
        boolean regressed = drill.regressions().stream().anyMatch(trend -> trend.indicator() == indicator);
        List<Point> points = points(indicator, drill);
        String newest = drill.newest()
                .measurement(indicator)
                .map(Measurement::figure)
                .map(one -> one.decided() ? one.text() : one.brief())
                .orElse("not measured");
        boolean drawn = points.size() > 1 && points.stream().anyMatch(point -> point.most() > 0);
        return new Figure(
                indicator.title(),
                newest,
                result,
                regressed ? VerdictKind.BROKEN.toString() : "",
                !drawn
                        ? ""
                        : new TrendPicture(
                                        "%s of %s on %s".formatted(indicator.title(), drill.drill(), drill.site()),
                                        "%s; newest run: %s. %s"
                                                .formatted(Quantities.count(points.size(), "run"), newest, result),
                                        points,
                                        indicator::tick)
                                .draw(id));
    }

    /** Returns the points, oldest first. */
    private static List<Point> points(Indicator indicator, DrillHistory drill) {
        List<PastRun> compared = drill.observed()
                ? List.of()
                : DrillHistory.comparable(drill.runs()).stream()
                        .filter(run -> run.measurement(indicator)
                                .filter(one -> one.figure().decided())
                                .isPresent())
                        .toList();
        List<PastRun> newest = compared.size() < Trend.NEEDED ? List.of() : compared.subList(0, Trend.NEWEST);
        List<Point> points = new ArrayList<>();
        for (PastRun run : drill.runs().stream().limit(MOST_POINTS).toList().reversed()) {
            Group group = newest.contains(run) ? Group.NEWEST : compared.contains(run) ? Group.EARLIER : Group.EXCLUDED;
            run.measurement(indicator)
                    .map(one -> new Point(
                            HistoryView.time(run.started()).substring(0, "2026-11-21".length()),
                            group,
                            one.least(),
                            one.most() == null ? one.least() : one.most(),
                            one.most() == null))
                    .ifPresent(points::add);
        }
        return points;
    }

    private static LinkedTable table(List<Indicator> indicators, @Nullable BudgetReport budget, List<PastRun> runs) {
        LinkedTable.Builder table = new LinkedTable.Builder(
                "Runs",
                Stream.of(
                                Stream.of("Run", "Verdict"),
                                indicators.stream().map(indicator -> capital(indicator.title())),
                                Stream.of("Files"))
                        .flatMap(titles -> titles)
                        .toList());
        for (PastRun run : runs) {
            List<Entry> cells = new ArrayList<>();
            cells.add(Entry.styled(HistoryView.time(run.started()), "value").withNote(run.servers()));
            cells.add(verdict(run));
            for (Indicator indicator : indicators) {
                String note = budget == null || indicator != Indicator.WRITE_OUTAGE ? "" : spent(budget, run);
                Entry value = value(run, indicator);
                cells.add(value.withNote(Stream.of(value.note(), note)
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("; "))));
            }
            cells.add(Entry.links(run.files().stream()
                    .map(file -> Entry.link(
                            LINK_TEXTS.getOrDefault(file, file),
                            PageFile.href("runs/%s/%s".formatted(run.run(), file))))
                    .toList()));
            table.row(cells);
        }
        return table.build();
    }

    private static String spent(BudgetReport report, PastRun run) {
        return "%s of the budget"
                .formatted(BudgetUse.of(report.budget(), run.drill(), run.site(), List.of(run))
                        .text());
    }

    private static String capital(String title) {
        return Character.toUpperCase(title.charAt(0)) + title.substring(1);
    }
}
