package muster.study.comparison;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import muster.engine.history.Timers;
import muster.engine.json.StoredNames;
import muster.pages.markup.PageFile;
import muster.pages.view.Cell;
import muster.pages.view.Column;
import muster.pages.view.PageTable;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a comparison's page, in reading order.
 *
 * @param title the headline
 * @param answers the differences in words
 * @param overview one row for each failure
 * @param missing the commands that measure what is missing
 * @param rounds the comparison for each failure
 * @param reading explains how to read the figures, one line for each note
 */
public record ComparisonView(
        String title,
        List<StoreComparison.Answer> answers,
        PageTable overview,
        List<String> missing,
        List<Round> rounds,
        List<String> reading) {

    private static final String NONE = "–";

    private static final List<String> READING = List.of(
            "Each figure is the median over the runs that are named under its table, with the shortest and the longest in brackets.",
            "A figure in the first table links to its newest run. Latency and throughput are those of that run alone.",
            "For the throughput, each client sends its next insert when the last one is acknowledged: a transaction of two keys or rows. Muster shares the processors with the"
                    + " servers, so each store can do more. etcd waits for a majority; the lab's PostgreSQL does not wait for its standby.",
            "The time without an acknowledged write is what clients experienced, measured from outside on one clock.",
            "PostgreSQL promotes no standby by itself: the time until the promotion request depends on the operator, or on the tool that detects the failure. The drill waits instead; that time is not a property of the store.",
            "Two leaders at once are no loss by themselves: in Raft the old one can no longer commit. In PostgreSQL both accept writes.",
            "Diverged writes were acknowledged by the server that lost a split brain, and existed only there.",
            "Recovery is the moment at which the drill had reverted the failure. How long it kept the failure open does not count.",
            "In the lab, all servers share one machine: compare within this page, not with other pages.");

    /**
     * The comparison for one failure.
     *
     * @param id the anchor
     * @param title describes the failure
     * @param sentence the main difference between the stores
     * @param table the figures
     * @param runs the runs that provided the figures
     * @param left describes the excluded runs, one line for each drill
     */
    public record Round(String id, String title, String sentence, PageTable table, List<Run> runs, List<String> left) {}

    /**
     * A run that provided figures.
     *
     * @param name the run's name
     * @param file the path of its report, relative to the page
     */
    public record Run(String name, String file) {}

    /**
     * Creates the contents from a comparison.
     *
     * @param comparison the comparison
     * @param runs the path from the page to the folder of all runs
     */
    public static ComparisonView of(StoreComparison comparison, String runs) {
        return new ComparisonView(
                "%s and %s under the same failures"
                        .formatted(
                                comparison.rounds().getFirst().left().name(),
                                comparison.rounds().getFirst().right().name()),
                comparison.answers(),
                overview(comparison, runs),
                comparison.missing(),
                comparison.rounds().stream().map(round -> round(round, runs)).toList(),
                READING);
    }

    /**
     * Returns the table with the healthy state, and for each failure the median time without an acknowledged write and what was lost. A figure
     * links to its newest run.
     *
     * @param runs the path from the page to the folder of all runs
     */
    private static PageTable overview(StoreComparison comparison, String runs) {
        HealthyState left = comparison.healthy().getFirst();
        HealthyState right = comparison.healthy().getLast();
        PageTable.Builder table =
                new PageTable.Builder("", Column.text(""), Column.text(left.name()), Column.text(right.name()));
        table.row(table.cell(0, "No failure: latency of a write", "", ""), latency(left, runs), latency(right, runs));
        table.row(table.cell(0, "No failure: throughput", "", ""), throughput(left, runs), throughput(right, runs));
        for (StoreComparison.Round round : comparison.rounds()) {
            table.row(
                    table.cell(0, round.scenario().title(), "", ""),
                    cost(round.left(), runs),
                    cost(round.right(), runs));
        }
        return table.build();
    }

    /** Returns the table without links, for the terminal and for a file that the user may move. */
    public static PageTable overview(StoreComparison comparison) {
        return overview(comparison, "");
    }

    private static Cell latency(HealthyState state, String runs) {
        HealthyState.Latency latency = state.latency();
        if (latency == null) {
            return notMeasured(state.name());
        }
        String text = "median %s, p99 %s"
                .formatted(Quantities.length(latency.medianNanos()), Quantities.length(latency.p99Nanos()));
        return new Cell(state.name(), text, "", "", report(runs, latency.run()));
    }

    private static Cell throughput(HealthyState state, String runs) {
        HealthyState.WriteRate rate = state.throughput();
        if (rate == null) {
            return notMeasured(state.name());
        }
        String text = "at least %s writes/s".formatted(Quantities.grouped(rate.perSecond()));
        return new Cell(state.name(), text, "", "", report(runs, rate.run()));
    }

    private static Cell cost(ScenarioCost side, String runs) {
        return side.measured()
                ? new Cell(
                        side.name(),
                        cost(side),
                        "",
                        "",
                        report(runs, side.runs().getFirst()))
                : notMeasured(side.name());
    }

    private static Cell notMeasured(String store) {
        return new Cell(store, "not measured", "", "");
    }

    private static String report(String runs, String run) {
        return runs.isEmpty() ? "" : PageFile.href("%s/%s/report.html".formatted(runs, run));
    }

    private static String cost(ScenarioCost side) {
        String gap = side.outage();
        if (side.lost() > 0) {
            return "%s, %s lost".formatted(gap, Quantities.grouped(side.lost()));
        }
        return side.diverged() > 0
                ? "%s, %s diverged".formatted(gap, Quantities.grouped(side.diverged()))
                : gap + ", none lost";
    }

    private static Round round(StoreComparison.Round round, String runs) {
        List<Run> links = Stream.of(round.left(), round.right())
                .flatMap(side -> side.runs().stream())
                .map(run -> new Run(run, report(runs, run)))
                .toList();
        List<String> left = Stream.of(round.left(), round.right())
                .filter(side -> side.left() > 0)
                .map(side -> "%s of %s left out: of other versions or timers than the newest one, or incomplete."
                        .formatted(Quantities.count(side.left(), "run"), side.drill()))
                .toList();
        return new Round(
                StoredNames.kebab(round.scenario().name()),
                round.scenario().title(),
                round.sentence(),
                table(round.left(), round.right()),
                links,
                left);
    }

    /** Returns the table with the figures of both stores. */
    public static PageTable table(ScenarioCost left, ScenarioCost right) {
        PageTable.Builder table = new PageTable.Builder(
                "", Column.text(""), Column.figures(left.servers()), Column.figures(right.servers()));
        List<String[]> rows = new ArrayList<>();
        rows.add(row(
                "runs",
                String.valueOf(left.runs().size()),
                String.valueOf(right.runs().size())));
        rows.add(row("timers", timers(left), timers(right)));
        rows.add(row("write outage", outage(left), outage(right)));
        rows.add(row("promotion to first write", spread(left.afterOrder()), spread(right.afterOrder())));
        rows.add(row("recovery to redundancy", spread(left.redundancy()), spread(right.redundancy())));
        rows.add(row("two leaders at once", twoLeaders(left), twoLeaders(right)));
        rows.add(row("acknowledged, lost", share(left, left.lost()), share(right, right.lost())));
        rows.add(row("only on the losing side", share(left, left.diverged()), share(right, right.diverged())));
        rows.add(row("linearizable", linearizable(left), linearizable(right)));
        rows.forEach(table::row);
        return table.build();
    }

    private static String outage(ScenarioCost side) {
        return side.outageAfterWait().orElse(spread(side.gap()));
    }

    /** Has no duration, because two primaries stay for as long as the drill waits. */
    private static String twoLeaders(ScenarioCost side) {
        DurationSpread overlap = side.twoLeaders();
        if (overlap == null) {
            return NONE;
        }
        return overlap.mostNanos() > 0 ? "yes" : "no";
    }

    private static String timers(ScenarioCost side) {
        Timers timers = side.timers();
        if (timers == null) {
            return side.measured() ? "no elections" : NONE;
        }
        return "%d/%d ms"
                .formatted(timers.heartbeat().toMillis(), timers.election().toMillis());
    }

    private static String[] row(String... cells) {
        return cells;
    }

    private static String spread(@Nullable DurationSpread spread) {
        return spread == null ? NONE : spread.describe();
    }

    private static String share(ScenarioCost side, long writes) {
        return side.measured()
                ? "%s of %s".formatted(Quantities.grouped(writes), Quantities.grouped(side.acknowledged()))
                : NONE;
    }

    private static String linearizable(ScenarioCost side) {
        int judged = side.linearizable() + side.notLinearizable();
        return judged == 0 ? NONE : "in %d of %s".formatted(side.linearizable(), Quantities.count(judged, "run"));
    }
}
