package muster.telemetry.metrics;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.ProbeCalls;
import muster.engine.history.OperationList;
import muster.engine.member.StatusSample;
import muster.engine.report.Findings;
import muster.engine.report.Report;
import muster.engine.workload.OpenOperation;

/** The metrics that Muster itself measured in one run. */
final class DrillMetrics {

    private final Report report;
    private final Evidence evidence;
    private final OperationList calls;
    private final SampleSet samples;
    private final long stepNanos;
    private final Labels labels;

    /**
     * @param report the run's report
     * @param samples receives the metrics
     * @param stepNanos the time between samples of values that are known at every moment
     */
    DrillMetrics(Report report, SampleSet samples, long stepNanos) {
        this.report = report;
        this.evidence = report.evidence();
        this.calls = evidence.calls();
        this.samples = samples;
        this.stepNanos = stepNanos;
        this.labels = MetricNames.labels(
                evidence.facts().drill(),
                evidence.facts().site(),
                evidence.facts().store());
    }

    void add() {
        for (MetricNames metric : MetricNames.values()) {
            samples.describe(metric.metric(), metric.type(), metric.help());
        }
        window(labels.series(MetricNames.DRILL_ACTIVE.series()), new Interval(0, endNanos()));
        faults();
        roles();
        evidence.probes().forEach(this::probe);
        new OperationMetrics(calls, samples, labels).add(stepNanos, endNanos());
        new OutageMetrics(report, samples, labels).add(stepNanos);
    }

    private long endNanos() {
        return report.findings().endNanos();
    }

    private void faults() {
        if (!evidence.provocations().isEmpty()) {
            window(
                    labels.with("fault", Event.StepStarted.PROVOKE)
                            .with("member", OpenOperation.ENDPOINT)
                            .series(MetricNames.FAULT_ACTIVE.series()),
                    evidence.disturbance().orElseThrow());
        }
        for (Evidence.FaultRecord fault : evidence.faults()) {
            if (fault.injected() == null) {
                continue;
            }
            long end = Optional.ofNullable(fault.recovered())
                    .map(Interval::toNanos)
                    .orElse(endNanos());
            String series = labels.with("fault", fault.fault())
                    .with("member", fault.member())
                    .series(MetricNames.FAULT_ACTIVE.series());
            window(series, new Interval(Objects.requireNonNull(fault.injected()).fromNanos(), end));
        }
    }

    /** Adds samples with the value 1 within the window, and 0 before and after it. */
    private void window(String series, Interval window) {
        for (long at = 0; at < window.fromNanos(); at += stepNanos) {
            samples.add(series, at, 0);
        }
        for (long at = window.fromNanos(); at < window.toNanos(); at += stepNanos) {
            samples.add(series, at, 1);
        }
        for (long at = window.toNanos(); at <= endNanos(); at += stepNanos) {
            samples.add(series, at, 0);
        }
    }

    private void probe(ProbeCalls probe) {
        Labels of = labels.with("probe", probe.name());
        Map<String, Integer> counts = new HashMap<>();
        for (Operation call : probe.calls().stream()
                .sorted(Comparator.comparingLong(Operation::doneNanos))
                .toList()) {
            String outcome = CallLabels.outcome(call.outcome());
            samples.add(
                    of.with("outcome", outcome).series(MetricNames.PROBE_CALLS.series()),
                    call.doneNanos(),
                    counts.merge(outcome, 1, Integer::sum));
            samples.add(
                    of.series(MetricNames.PROBE_SUCCESS.series()),
                    call.doneNanos(),
                    call.outcome().acknowledged() ? 1 : 0);
        }
    }

    private void roles() {
        for (Findings.Lane lane : report.findings().lanes()) {
            Labels member = labels.with("member", lane.member());
            for (Findings.RolePeriod period : lane.stretches()) {
                for (long at = period.fromNanos(); at < period.toNanos(); at += stepNanos) {
                    for (StatusSample.Role role : StatusSample.Role.values()) {
                        addRole(member, MetricNames.role(role), period, at);
                    }
                    addRole(member, MetricNames.UNREACHABLE, period, at);
                    if (period.term() > 0) {
                        samples.add(member.series(MetricNames.MEMBER_TERM.series()), at, (double) period.term());
                    }
                }
            }
        }
    }

    private void addRole(Labels member, String role, Findings.RolePeriod period, long at) {
        String now = List.of("dead", "silent", "garbled").contains(period.state())
                ? MetricNames.UNREACHABLE
                : period.state().replace('-', '_');
        samples.add(member.with("role", role).series(MetricNames.MEMBER_ROLE.series()), at, role.equals(now) ? 1 : 0);
    }
}
