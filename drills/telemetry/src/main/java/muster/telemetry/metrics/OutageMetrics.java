package muster.telemetry.metrics;

import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import muster.engine.report.Findings;
import muster.engine.report.Report;
import org.jspecify.annotations.Nullable;

/**
 * The time since the last acknowledged write of any client. Each longer outage has a sample exactly at its end. The maximum since the fault
 * is therefore the report's longest write outage, regardless of the query's resolution.
 */
final class OutageMetrics {

    /** Shorter times between acknowledged writes are normal. */
    private static final long NOTICEABLE_NANOS = 20_000_000;

    private static final long MILLISECOND = 1_000_000;

    private final Report report;
    private final SampleSet samples;
    private final Labels labels;
    private final Interval fault;
    private final @Nullable Interval longest;
    private long most;

    OutageMetrics(Report report, SampleSet samples, Labels labels) {
        this.report = report;
        this.samples = samples;
        this.labels = labels;
        Evidence evidence = report.evidence();
        this.fault =
                evidence.faultWindow().orElse(new Interval(evidence.judged().fromNanos(), Long.MAX_VALUE));
        this.longest = report.findings().gaps().stream()
                .filter(gap -> gap.of().equals("all") && gap.kind().equals("writes"))
                .findFirst()
                .map(Findings.Gap::window)
                .orElse(null);
    }

    void add(long stepNanos) {
        OperationList calls = report.evidence().calls();
        if (calls.isEmpty()) {
            return;
        }
        OperationList written = calls.where(index -> calls.mutates(index) && calls.acknowledged(index));
        OperationList acknowledged = written.sorted(written::returnNanos);
        long end = end(calls, acknowledged);
        long last = calls.sentNanos(0);
        long due = last;
        for (int index = 0; index <= acknowledged.size(); index++) {
            long next = index == acknowledged.size() ? end : acknowledged.returnNanos(index);
            for (; due < next; due += stepNanos) {
                add(due, due - last);
            }
            if (next - last >= NOTICEABLE_NANOS) {
                add(next, silence(last, next));
                add(next + MILLISECOND, next == end ? next - last : MILLISECOND);
            }
            last = next;
        }
    }

    /** Returns the time at which the last call was sent or the last write was acknowledged. */
    private static long end(OperationList calls, OperationList acknowledged) {
        long end = acknowledged.isEmpty() ? 0 : acknowledged.returnNanos(acknowledged.size() - 1);
        for (int index = 0; index < calls.size(); index++) {
            end = Math.max(end, calls.sentNanos(index));
        }
        return end;
    }

    /**
     * Returns the length of an outage. Clients process an acknowledgement slightly after it arrives. The report's longest outage accounts
     * for this, so no other outage may be longer than that one.
     */
    private long silence(long last, long next) {
        if (longest == null || phase(next) == FaultPhase.BEFORE_FAULT) {
            return next - last;
        }
        return next == longest.toNanos() ? longest.widthNanos() : Math.min(next - last, longest.widthNanos());
    }

    private FaultPhase phase(long at) {
        if (at < fault.fromNanos()) {
            return FaultPhase.BEFORE_FAULT;
        }
        return at <= fault.toNanos() ? FaultPhase.FAULT : FaultPhase.AFTER_FAULT;
    }

    private void add(long at, long silenceNanos) {
        String series = labels.with("phase", phase(at).label()).series(MetricNames.TIME_SINCE_WRITE.series());
        samples.add(series, at, silenceNanos / 1e9);
        if (phase(at) != FaultPhase.BEFORE_FAULT) {
            most = Math.max(most, silenceNanos);
            samples.add(labels.series(MetricNames.LONGEST_OUTAGE.series()), at, most / 1e9);
        }
    }
}
