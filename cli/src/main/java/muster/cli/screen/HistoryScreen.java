package muster.cli.screen;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import muster.study.history.BudgetReport;
import muster.study.history.DrillHistory;
import muster.study.history.Indicator;
import muster.study.history.Measurement;
import muster.study.history.PastRun;
import muster.study.history.RunHistory;
import muster.study.history.Trend;
import muster.study.history.UnreadableRun;

/** Shows all runs, with one line for each drill and site. */
public final class HistoryScreen {

    /** Fits the longest name of a drill in the catalog. Together with the other columns, this makes 80 characters. */
    private static final int NAME = 26;

    private static final int SITE = 16;

    private final Style style;

    /** @param style the style of the text */
    public HistoryScreen(Style style) {
        this.style = style;
    }

    /**
     * Returns the text to print.
     *
     * @param history the runs
     * @param page the path of the page with the details
     */
    public String show(RunHistory history, String page) {
        StringBuilder screen = new StringBuilder();
        List<String> sites =
                history.drills().stream().map(DrillHistory::site).distinct().toList();
        for (String site : sites) {
            screen.append(style.strong(site)).append('\n');
            TextTable table = new TextTable(false, true, false, true, true, false)
                    .row("drill", "runs", "newest", "outage", "missing", "trend");
            history.drills().stream().filter(drill -> drill.site().equals(site)).forEach(drill -> row(table, drill));
            table.lines().forEach(line -> screen.append(line).append('\n'));
            screen.append('\n');
        }
        history.drills().forEach(drill -> notes(screen, drill, sites.size() > 1));
        history.drills()
                .forEach(drill ->
                        drill.regressions().forEach(trend -> paragraph(screen, "  worse", regression(drill, trend))));
        if (history.budget() != null) {
            budget(screen, history.budget());
        }
        for (UnreadableRun run : history.unreadable()) {
            paragraph(screen, "  not readable", "%s: %s. Next: %s".formatted(run.run(), run.reason(), run.next()));
        }
        screen.append("  page           ").append(Paragraph.line(page)).append('\n');
        return screen.toString();
    }

    private static void budget(StringBuilder screen, BudgetReport report) {
        paragraph(screen, "  error budget", report.budget().text());
        TextTable table = new TextTable(false, false, true, false).row("drill", "site", "runs", "spent");
        Stream.concat(report.drills().stream(), report.sites().stream())
                .forEach(spending -> table.row(
                        spending.drill().isEmpty() ? "all drills" : brief(spending.drill(), NAME),
                        brief(spending.site(), SITE),
                        Integer.toString(spending.runs()),
                        spending.text()));
        table.lines().forEach(line -> screen.append(line).append('\n'));
        screen.append('\n');
    }

    private static String brief(String name, int columns) {
        return name.length() > columns ? name.substring(0, columns - 1) + "…" : name;
    }

    private static void row(TextTable table, DrillHistory drill) {
        PastRun newest = drill.newest();
        table.row(
                brief(drill.drill(), NAME),
                Integer.toString(drill.runs().size()),
                newest.verdict().toString(),
                value(newest, Indicator.WRITE_OUTAGE),
                missing(newest),
                trend(drill));
    }

    private static String value(PastRun run, Indicator indicator) {
        return run.measurement(indicator).map(Measurement::brief).orElse(unmeasured(run));
    }

    /** A run that compares variants does not measure these figures at all. */
    private static String unmeasured(PastRun run) {
        return run.anomaly() == null ? "?" : "-";
    }

    /** Returns the acknowledged writes that the store does not have: the lost and the discarded ones. */
    private static String missing(PastRun run) {
        return run.measurement(Indicator.LOST_WRITES)
                .map(lost -> Quantities.grouped(lost.least() + discarded(run)))
                .orElse(unmeasured(run));
    }

    private static long discarded(PastRun run) {
        return run.measurement(Indicator.DIVERGED_WRITES)
                .map(Measurement::least)
                .orElse(0L);
    }

    /** Adds what a row of the table has no room for. */
    private static void notes(StringBuilder screen, DrillHistory drill, boolean withSite) {
        String name = withSite ? "%s on %s".formatted(drill.drill(), drill.site()) : drill.drill();
        if (drill.newest().division() != null) {
            paragraph(
                    screen, "  outage", "%s: %s.".formatted(name, drill.newest().division()));
        }
        drill.newest()
                .probes()
                .forEach(probe ->
                        paragraph(screen, "  probe", "%s in %s: %s".formatted(probe.name(), name, probe.summary())));
        long discarded = discarded(drill.newest());
        if (discarded > 0) {
            paragraph(
                    screen,
                    "  discarded",
                    "%s: %s existed only on the losing server; the run salvaged them to a file."
                            .formatted(name, Quantities.count(discarded, "acknowledged write")));
        }
        drill.newest()
                .measurement(Indicator.WRITE_OUTAGE)
                .map(Measurement::figure)
                .filter(outage -> !outage.decided())
                .ifPresent(outage -> paragraph(
                        screen, "  undecided", "%s: outage %s; %s.".formatted(name, outage.bounds(), outage.reason())));
    }

    /** Returns a text of at most 15 characters. */
    private static String trend(DrillHistory drill) {
        if (!drill.regressions().isEmpty()) {
            return "worse";
        }
        if (drill.trends().isEmpty()) {
            return "not compared";
        }
        return drill.trends().stream()
                        .map(Trend::result)
                        .collect(Collectors.toSet())
                        .contains(Trend.Result.NO_REGRESSION_FOUND)
                ? "none found"
                : "not enough runs";
    }

    private static String regression(DrillHistory drill, Trend trend) {
        return "%s on %s, %s. %s"
                .formatted(drill.drill(), drill.site(), trend.indicator().title(), trend.sentence());
    }

    private static void paragraph(StringBuilder screen, String label, String text) {
        screen.append(Paragraph.labelled(label, 17, text)).append('\n');
    }
}
