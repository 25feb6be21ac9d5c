package muster.pages.picture;

import java.util.ArrayList;
import java.util.List;
import muster.engine.history.OperationList;
import muster.engine.member.StoreKind;
import muster.engine.member.Terminology;
import muster.engine.report.Findings;
import muster.engine.report.Findings.Lane;
import muster.engine.report.Report;

/**
 * The contents and the layout of one picture.
 *
 * @param report the run
 * @param axis the time axis
 * @param id the prefix of all IDs in the picture, so that a page can have several pictures
 */
record PictureFrame(Report report, TimeAxis axis, String id) {

    /** Returns the run's findings. */
    Findings findings() {
        return report.findings();
    }

    /** A lane with the name to draw and the terminology of its store. */
    record Row(String name, Terminology terms, Lane lane) {}

    /** Returns the lanes from top to bottom. Those of secondary workloads are last. */
    List<Row> rows() {
        return rows(report);
    }

    /** Returns the lanes of a report. */
    static List<Row> rows(Report report) {
        Findings findings = report.findings();
        Terminology terms = Terminology.of(findings.facts().store());
        List<Row> rows = new ArrayList<>();
        findings.lanes().forEach(lane -> rows.add(new Row(lane.member(), terms, lane)));
        for (Findings.SecondaryFindings secondary : findings.secondary()) {
            String kind = StoreKind.of(secondary.store()) == StoreKind.ETCD ? "etcd" : "API";
            secondary
                    .lanes()
                    .forEach(lane -> rows.add(
                            new Row("%s %s".formatted(kind, lane.member()), Terminology.of(secondary.store()), lane)));
        }
        findings.probes()
                .forEach(probe -> rows.add(new Row(probe.name(), terms, new Lane(probe.name(), probe.lane()))));
        return rows;
    }

    /** Returns the calls that were due within the picture's time range. */
    OperationList calls() {
        OperationList calls = report.evidence().calls();
        return calls.where(index -> axis.shows(calls.dueNanos(index)));
    }

    /** Returns the latency of a call. If the call's end is unknown, the latency extends to the end of the run. */
    long latencyNanos(OperationList calls, int index) {
        return Math.max(0, Math.min(calls.doneNanos(index), findings().endNanos()) - calls.dueNanos(index));
    }

    /** Converts a time since the injection to a time since the start of the run. */
    long fromInjection(long nanos) {
        return findings().zeroNanos() + nanos;
    }
}
