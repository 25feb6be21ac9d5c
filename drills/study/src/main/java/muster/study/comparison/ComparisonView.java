package muster.study.comparison;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import muster.engine.json.StoredNames;
import muster.engine.member.StoreKind;
import muster.engine.member.Timers;
import muster.engine.report.Figure;
import muster.engine.report.RunLoad;
import muster.pages.markup.Markdown;
import muster.pages.markup.PageFile;
import muster.pages.picture.OutagePicture;
import muster.pages.view.Cell;
import muster.pages.view.Column;
import muster.pages.view.PageTable;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a comparison's page, in reading order.
 *
 * @param title the headline
 * @param answers the differences in words
 * @param conclusion what the reader wrote, as HTML; empty if nothing
 * @param picture the outages as SVG
 * @param overview one row for each failure
 * @param missing the commands that measure what is missing
 * @param rounds the comparison for each failure
 * @param reading explains how to read the figures, one line for each note
 */
public record ComparisonView(
        String title,
        List<StoreComparison.Answer> answers,
        String conclusion,
        String picture,
        PageTable overview,
        List<String> missing,
        List<Round> rounds,
        List<String> reading) {

    private static final String NONE = "–";

    private static final String BUSY = "; busy machine";
    private static final List<String> READING = List.of(
            "Each figure is the median over the runs that are named under its table, with their range in brackets. Counts of writes are sums.",
            "A time that a run left undecided is in no median. If no run decided it, the bound from the newest run stands with its reason.",
            "A figure in the first table links to its newest run. The p99 is that of the newest run alone.",
            "For the throughput, each client sends its next insert when the last one is acknowledged: a transaction of two keys or rows. Muster shares the processors with the"
                    + " servers, so each store can do more. etcd waits for a majority; the lab's PostgreSQL does not wait for its standby.",
            "The time without an acknowledged write is what clients experienced, measured from outside on one clock.",
            "PostgreSQL promotes no standby by itself: the time until the promotion request depends on the operator, or on the tool that detects the failure. The drill waits instead; that time is not a property of the store.",
            "Two leaders at once are no loss by themselves: in Raft the old one can no longer commit. In PostgreSQL both accept writes.",
            "Discarded writes were acknowledged by the server that lost a failover or a split brain, and existed only there. The run salvaged them to a file.",
            "Some calls end without an answer, and their writes may have happened. With etcd, repeat them in a transaction that compares the revision. With PostgreSQL, give each row an id of the client's own and look for it before the second try.",
            "A PostgreSQL standby may answer reads with older data, also a synchronous one unless synchronous_commit is remote_apply. So may an etcd member, if the client asks for serializable reads.",
            "The store's time counts from the order to promote or to recover, so it includes a server's restart. Redundancy counts from the end of the recovery.",
            "A busy machine delayed Muster and the servers, and made the figure worse than the store is. Repeat such a run when the machine is quiet.",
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
     * @param file the address of its report
     */
    public record Run(String name, String file) {}

    /**
     * Creates the contents from a comparison.
     *
     * @param comparison the comparison
     * @param runs the absolute path of the folder of all runs
     * @param conclusion what the reader wrote, as Markdown
     */
    public static ComparisonView of(StoreComparison comparison, String runs, String conclusion) {
        return new ComparisonView(
                "%s and %s under the same failures"
                        .formatted(
                                comparison.rounds().getFirst().left().name(),
                                comparison.rounds().getFirst().right().name()),
                comparison.answers(),
                Markdown.prose(conclusion),
                picture(comparison),
                overview(comparison, runs),
                comparison.missing(),
                comparison.rounds().stream().map(round -> round(round, runs)).toList(),
                Stream.concat(READING.stream(), caveats(comparison)).toList());
    }

    /** Returns the picture as an address that contains it. */
    public String pictureAddress() {
        return "data:image/svg+xml;base64,"
                + Base64.getEncoder().encodeToString(picture.getBytes(StandardCharsets.UTF_8));
    }

    private static Stream<String> caveats(StoreComparison comparison) {
        return comparison.healthy().stream()
                .flatMap(state -> Stream.ofNullable(state.latency()))
                .flatMap(latency -> Stream.ofNullable(latency.caveat()))
                .distinct()
                .map("The latencies are not those of real servers: %s."::formatted);
    }

    private static String picture(StoreComparison comparison) {
        return new OutagePicture(
                        "The write outage of both stores in each failure, on one time axis",
                        comparison.rounds().stream()
                                .map(round -> new OutagePicture.Group(
                                        round.scenario().title(), List.of(bar(round.left()), bar(round.right()))))
                                .toList())
                .draw();
    }

    private static OutagePicture.Bar bar(ScenarioCost side) {
        Figure total = side.times().total();
        long waited = side.times().fault() == null ? 0 : side.times().fault().least();
        return new OutagePicture.Bar(
                side.name(),
                total,
                waited,
                (side.times().unnoticed() ? "writes continued" : side.outage()) + losses(side));
    }

    /**
     * Returns the table with the healthy state, and for each failure the median time without an acknowledged write and what was lost. A figure
     * links to its newest run.
     *
     * @param runs the absolute path of the folder of all runs
     */
    private static PageTable overview(StoreComparison comparison, String runs) {
        boolean mixed = comparison.mixesRates();
        HealthyState left = comparison.healthy().getFirst();
        HealthyState right = comparison.healthy().getLast();
        PageTable.Builder table =
                new PageTable.Builder("", Column.text(""), Column.text(left.name()), Column.text(right.name()));
        table.row(
                table.cell(0, "No failure: latency of a write", "", ""),
                latency(left, runs, mixed),
                latency(right, runs, mixed));
        table.row(table.cell(0, "No failure: throughput", "", ""), throughput(left, runs), throughput(right, runs));
        for (StoreComparison.Round round : comparison.rounds()) {
            table.row(
                    table.cell(0, round.scenario().title(), "", ""),
                    cost(round.left(), runs, mixed),
                    cost(round.right(), runs, mixed));
        }
        return table.build();
    }

    /** Returns the table without links, for the terminal and for a file that the user may move. */
    public static PageTable overview(StoreComparison comparison) {
        return overview(comparison, "");
    }

    private static Cell latency(HealthyState state, String runs, boolean mixed) {
        HealthyState.Latency latency = state.latency();
        if (latency == null) {
            return notMeasured(state.name());
        }
        String text = "median %s, p99 %s".formatted(latency.median().text(), Quantities.length(latency.p99Nanos()));
        return new Cell(state.name(), text + conditions(latency.load(), mixed), "", "", report(runs, latency.run()));
    }

    private static Cell throughput(HealthyState state, String runs) {
        HealthyState.WriteRate rate = state.throughput();
        if (rate == null) {
            return notMeasured(state.name());
        }
        String text = "at least %s writes/s%s with %s%s"
                .formatted(
                        rate.median().bounds(),
                        rate.median().range(),
                        Quantities.count(rate.clients(), "client"),
                        rate.busy()
                                        || (state.latency() != null
                                                && state.latency().busy())
                                ? BUSY
                                : "");
        return new Cell(state.name(), text, "", "", report(runs, rate.run()));
    }

    private static Cell cost(ScenarioCost side, String runs, boolean mixed) {
        return side.measured()
                ? new Cell(
                        side.name(),
                        cost(side) + conditions(side.load(), mixed),
                        "",
                        "",
                        report(runs, side.runs().getFirst()))
                : notMeasured(side.name());
    }

    private static String conditions(@Nullable RunLoad load, boolean withRate) {
        return load == null
                ? ""
                : (withRate ? "; at %d calls/s".formatted(load.callsPerSecond()) : "")
                        + (load.busyMachine() ? BUSY : "");
    }

    private static Cell notMeasured(String store) {
        return new Cell(store, "not measured", "", "");
    }

    private static String report(String runs, String run) {
        return runs.isEmpty() ? "" : "file://" + PageFile.href("%s/%s/report.html".formatted(runs, run));
    }

    private static String cost(ScenarioCost side) {
        return side.times().describe(figure -> figure.decided() && figure.count() == 1 ? figure.brief() : figure.text())
                + (side.missing() == 0 ? ", none lost" : losses(side));
    }

    private static String losses(ScenarioCost side) {
        return (side.lost() == 0 ? "" : ", %s lost".formatted(Quantities.grouped(side.lost())))
                + (side.diverged() == 0 ? "" : ", %s discarded".formatted(Quantities.grouped(side.diverged())));
    }

    /** Describes what the figures of a store leave out. */
    private static Stream<String> leftOut(ScenarioCost side) {
        List<String> lines = new ArrayList<>();
        if (side.left() > 0) {
            lines.add("%s of %s left out: of another site, version, timers or rate than the newest one, or incomplete."
                    .formatted(Quantities.count(side.left(), "run"), side.drill()));
        }
        if (side.undecided() > 0 && side.decided() > 0) {
            lines.add("The write outage of %s is undecided in %s, which its median leaves out."
                    .formatted(side.name(), Quantities.count(side.undecided(), "run")));
        }
        return lines.stream();
    }

    private static Round round(StoreComparison.Round round, String runs) {
        List<Run> links = Stream.of(round.left(), round.right())
                .flatMap(side -> side.runs().stream())
                .map(run -> new Run(run, report(runs, run)))
                .toList();
        List<String> left = Stream.of(round.left(), round.right())
                .flatMap(ComparisonView::leftOut)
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
        rows.add(row("calls a second", rate(left), rate(right)));
        rows.add(row(
                "write outage",
                spread(left.times().total()),
                spread(right.times().total())));
        rows.add(row(
                "of it, the fault's time",
                spread(left.times().fault()),
                spread(right.times().fault())));
        rows.add(row(
                "of it, the store's time",
                spread(left.times().store()),
                spread(right.times().store())));
        rows.add(row(
                "Muster's time, not counted",
                spread(left.times().muster()),
                spread(right.times().muster())));
        rows.add(row(
                "recovery to redundancy",
                spread(left.times().redundancy()),
                spread(right.times().redundancy())));
        rows.add(row("two leaders at once", twoLeaders(left), twoLeaders(right)));
        rows.add(row("acknowledged, lost", share(left, left.lost()), share(right, right.lost())));
        rows.add(row("only on the losing side", share(left, left.diverged()), share(right, right.diverged())));
        rows.add(row("linearizable", linearizable(left), linearizable(right)));
        rows.forEach(table::row);
        return table.build();
    }

    /** Has no duration, because two primaries stay for as long as the drill waits. */
    private static String twoLeaders(ScenarioCost side) {
        if (!side.measured()) {
            return NONE;
        }
        if (side.formerLeaderWrites() > 0) {
            return "yes: the former one acknowledged " + Quantities.count(side.formerLeaderWrites(), "write");
        }
        return side.hadTwoLeaders() ? "yes" : "not seen";
    }

    private static String rate(ScenarioCost side) {
        return side.load() == null ? NONE : Quantities.grouped(side.load().callsPerSecond());
    }

    private static String timers(ScenarioCost side) {
        Timers timers = side.timers();
        if (timers == null) {
            return side.measured() && StoreKind.of(side.store()).leader() == StoreKind.Leader.PROMOTED
                    ? "no elections"
                    : NONE;
        }
        return "%d/%d ms"
                .formatted(timers.heartbeat().toMillis(), timers.election().toMillis());
    }

    private static String[] row(String... cells) {
        return cells;
    }

    private static String spread(@Nullable Figure figure) {
        if (figure == null) {
            return NONE;
        }
        return figure.decided() ? figure.text() : figure.brief();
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
