package muster.engine.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.checker.verdict.VerdictKind;
import muster.engine.application.ApplicationImpact;
import muster.engine.application.ProbePrediction;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.check.AsPredicted;
import muster.engine.check.ProbeMeasurement;
import muster.engine.check.ProbeOutage;
import muster.engine.check.Quantities;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.ProbeCalls;
import org.jspecify.annotations.Nullable;

/**
 * What one probe saw, from the fault on.
 *
 * @param url without secrets
 * @param summary its worst outage in words
 * @param outage the length of that; if no call failed, the longest outage that fits between two answers
 * @param failedShare the share of its calls that failed, from 0 to 1
 * @param failures from the first to the last failure; null if there was none
 * @param failure the most frequent error in its worst outage
 * @param afterRecovery from the start of the recovery to the end of its worst outage; null if that had ended before, or never did
 * @param predicted what was stored before the fault; null if nothing was
 * @param asPredicted the verdict on that; null unless the drill expects it
 * @param lane its periods as {@code answers}, {@code partly} and {@code fails}
 */
public record ProbeResult(
        String name,
        String url,
        String summary,
        Figure outage,
        int calls,
        int failed,
        double failedShare,
        @Nullable Interval failures,
        @Nullable String failure,
        @Nullable Figure afterRecovery,
        @Nullable ApplicationImpact predicted,
        @Nullable VerdictKind asPredicted,
        List<Findings.RolePeriod> lane) {

    static List<ProbeResult> of(Evidence evidence, List<Findings.CheckResult> verdicts) {
        boolean judged = verdicts.stream().anyMatch(each -> each.check().equals(new AsPredicted().id()));
        return evidence.probes().stream()
                .map(probe -> of(evidence, probe, judged))
                .toList();
    }

    private static ProbeResult of(Evidence evidence, ProbeCalls probe, boolean judged) {
        ProbeMeasurement seen = ProbeMeasurement.of(probe, evidence);
        List<ProbeOutage> outages = seen.outages();
        Figure outage = Figure.between(Figure.Unit.NANOSECONDS, seen.leastNanos(), seen.mostNanos());
        Optional<ProbePrediction> predicted = AsPredicted.prediction(evidence, seen.name());
        return new ProbeResult(
                seen.name(),
                seen.url(),
                seen.describe() + (seen.doubt() == null ? "" : " (undecided: %s)".formatted(seen.doubt())),
                seen.doubt() == null ? outage : outage.undecided(seen.doubt()),
                seen.calls().size(),
                seen.failed(),
                (double) seen.failed() / Math.max(1, seen.calls().size()),
                outages.isEmpty()
                        ? null
                        : new Interval(
                                outages.getFirst().window().fromNanos(),
                                outages.getLast().window().toNanos()),
                seen.worst().map(ProbeOutage::failure).orElse(null),
                seen.worst()
                        .filter(each -> !each.stray() && each.leastNanos() > 0)
                        .map(ProbeOutage::ended)
                        .flatMap(end -> sinceRecovery(evidence, end))
                        .orElse(null),
                predicted.map(ProbePrediction::impact).orElse(null),
                predicted
                        .filter(_ -> judged)
                        .map(_ -> AsPredicted.judge(evidence, seen).kind())
                        .orElse(null),
                lane(probe.calls()));
    }

    /** Returns how long after the start of the first recovery something came back; empty if it did so before. */
    static Optional<Figure> sinceRecovery(Evidence evidence, Interval back) {
        return evidence.events(Event.FaultRecovered.class).stream()
                .findFirst()
                .map(recovered -> recovered.command().fromNanos())
                .filter(start -> start < back.toNanos())
                .map(start ->
                        Figure.between(Figure.Unit.NANOSECONDS, back.fromNanos() - start, back.toNanos() - start));
    }

    private static List<Findings.RolePeriod> lane(List<Operation> calls) {
        List<Findings.RolePeriod> periods = new ArrayList<>();
        if (calls.isEmpty()) {
            return periods;
        }
        long from = calls.getFirst().sentNanos();
        for (ProbeOutage outage : ProbeOutage.of(calls)) {
            periods.add(new Findings.RolePeriod(from, outage.window().fromNanos(), "answers", 0));
            from = outage.window().toNanos();
            periods.add(
                    new Findings.RolePeriod(outage.window().fromNanos(), from, outage.total() ? "fails" : "partly", 0));
        }
        periods.add(new Findings.RolePeriod(from, calls.getLast().sentNanos(), "answers", 0));
        periods.removeIf(period -> period.fromNanos() == period.toNanos());
        return periods;
    }

    /** Describes its failed calls, such as "350 of 1 000 calls (35%)". */
    public String failedCalls() {
        return "%s of %s (%d%%)"
                .formatted(Quantities.grouped(failed), Quantities.count(calls, "call"), Math.round(failedShare * 100));
    }
}
