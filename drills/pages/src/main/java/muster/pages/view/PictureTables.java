package muster.pages.view;

import java.util.TreeMap;
import muster.engine.check.Quantities;
import muster.engine.history.OperationList;
import muster.engine.report.Findings;
import muster.engine.report.Findings.Lane;
import muster.engine.report.Findings.RolePeriod;
import muster.engine.report.Report;
import muster.pages.picture.RolePattern;

/** Tables with the same data as the picture, for screen readers. */
final class PictureTables {

    private static final int MOST_ROWS = 40;
    private static final long SECOND = 1_000_000_000L;

    private PictureTables() {}

    /** The calls within one period. */
    private static final class Tally {
        private long writes;
        private long reads;
        private long refused;
        private long unknown;
        private long slowestNanos;
    }

    /** Returns the role of each member over time. */
    static PageTable stretches(Report report) {
        Findings findings = report.findings();
        PageTable.Builder table = new PageTable.Builder(
                "Each member's role over time",
                Column.text("Member"),
                Column.text("Role"),
                Column.figures("Term"),
                Column.figures("From"),
                Column.figures("To"));
        findings.lanes().forEach(lane -> stretches(table, lane.member(), lane, findings.zeroNanos()));
        for (Findings.SecondaryFindings secondary : findings.secondary()) {
            secondary
                    .lanes()
                    .forEach(lane -> stretches(
                            table, "%s %s".formatted(secondary.store(), lane.member()), lane, findings.zeroNanos()));
        }
        return table.build();
    }

    private static void stretches(PageTable.Builder table, String name, Lane lane, long zeroNanos) {
        for (RolePeriod period : lane.stretches()) {
            table.row(
                    name,
                    RolePattern.of(period.state()).label(),
                    period.term() > 0 ? Long.toString(period.term()) : "–",
                    Quantities.moment(period.fromNanos() - zeroNanos),
                    Quantities.moment(period.toNanos() - zeroNanos));
        }
    }

    /** Returns the calls by the time at which they were due. */
    static PageTable seconds(Report report) {
        Findings findings = report.findings();
        long bin = SECOND * Math.max(1, Math.ceilDiv(findings.endNanos(), SECOND * MOST_ROWS));
        TreeMap<Long, Tally> tallies = new TreeMap<>();
        OperationList calls = report.evidence().stepCalls();
        for (int index = 0; index < calls.size(); index++) {
            long at = Math.floorDiv(calls.dueNanos(index) - findings.zeroNanos(), bin);
            count(tallies.computeIfAbsent(at, key -> new Tally()), calls, index, findings.endNanos());
        }
        PageTable.Builder table = new PageTable.Builder(
                "Calls by their scheduled time",
                Column.figures("From"),
                Column.figures("Writes acknowledged"),
                Column.figures("Reads acknowledged"),
                Column.figures("Refused"),
                Column.figures("Unknown"),
                Column.figures("Slowest"));
        tallies.forEach((at, tally) -> table.row(
                "%d s".formatted(at * (bin / SECOND)),
                Quantities.grouped(tally.writes),
                Quantities.grouped(tally.reads),
                Quantities.grouped(tally.refused),
                Quantities.grouped(tally.unknown),
                Quantities.length(tally.slowestNanos)));
        return table.build();
    }

    private static void count(Tally tally, OperationList calls, int index, long endNanos) {
        tally.slowestNanos =
                Math.max(tally.slowestNanos, Math.min(calls.doneNanos(index), endNanos) - calls.dueNanos(index));
        if (!calls.answered(index)) {
            tally.refused += calls.denied(index) ? 1 : 0;
            tally.unknown += calls.denied(index) ? 0 : 1;
        } else if (calls.mutates(index)) {
            tally.writes++;
        } else {
            tally.reads++;
        }
    }
}
