package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import muster.checker.verdict.VerdictKind;
import muster.engine.application.ApplicationEvent;
import muster.engine.application.ApplicationImpact;
import muster.engine.application.ProbePrediction;
import muster.engine.application.ProbeSettings;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;

/**
 * Each probe saw what was predicted before the first fault. It holds if the measured interval lies within the predicted one, and is broken if they are
 * disjoint, also if the outage was shorter.
 */
@JsonTypeName("as-predicted")
public record AsPredicted() implements Check {

    /** How the journal names the state of an application's pods: this, and then the application. */
    public static final String PODS_OF = "application ";

    /** A share of failed calls contradicts the predicted one beyond so many standard deviations. */
    private static final int DEVIATIONS = 5;

    @Override
    public String id() {
        return "as-predicted";
    }

    @Override
    public String allows() {
        return "each outage within its prediction";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        return ProbeMeasurement.join(
                evidence,
                ProbeMeasurement.of(evidence).stream()
                        .map(seen -> judge(evidence, seen))
                        .toList());
    }

    /** Returns what the journal predicted for a probe. */
    public static Optional<ProbePrediction> prediction(Evidence evidence, String probe) {
        return evidence.applicationEvents(ApplicationEvent.ImpactPredicted.class).stream()
                .limit(1)
                .flatMap(event -> event.probes().stream())
                .filter(each -> each.probe().equals(probe))
                .findFirst();
    }

    /** Returns the verdict on one probe. */
    public static Verdict judge(Evidence evidence, ProbeMeasurement seen) {
        ProbePrediction predicted = prediction(evidence, seen.name()).orElse(null);
        if (predicted == null) {
            return seen.undecided("nothing is predicted for this fault on this site");
        }
        if (predicted.impact().effect() == ApplicationImpact.Effect.UNKNOWN) {
            return seen.undecided(
                    "the prediction is unknown: " + predicted.impact().reason());
        }
        if (seen.doubt() != null) {
            return seen.undecided(seen.doubt());
        }
        if (new FaultEffective().evaluate(evidence).kind() != VerdictKind.HOLDS) {
            return seen.undecided("the fault was not in effect for its whole time");
        }
        Evidence.FaultRecord first = evidence.faults().getFirst();
        long recovery = evidence.journal().stream()
                .filter(entry -> entry.event() instanceof Event.RecoveryStarted)
                .findFirst()
                .orElse(evidence.journal().getLast())
                .atNanos();
        Interval fault = new Interval(Objects.requireNonNull(first.injected()).fromNanos(), recovery);
        long effective = evidence.events(Event.FaultVerified.class).stream()
                        .mapToLong(verified -> verified.proof().toNanos())
                        .filter(at -> at < recovery)
                        .max()
                        .orElse(recovery)
                + predicted.servesFor().toNanos();
        List<String> pods = evidence.events(Event.ClusterStateChanged.class).reversed().stream()
                .filter(change ->
                        change.what().equals(PODS_OF + predicted.impact().name())
                                && change.between().toNanos() <= recovery)
                .limit(1)
                .map(change -> "%s at the end of the fault: %s"
                        .formatted(predicted.impact().name(), change.now()))
                .toList();
        return IncompleteRun.judged(
                evidence, new Trial(predicted, seen.during(fault), fault, effective, pods).verdict());
    }

    private record Trial(
            ProbePrediction predicted, ProbeMeasurement seen, Interval fault, long effectiveNanos, List<String> pods) {

        Verdict verdict() {
            List<Operation> calls = seen.calls().stream()
                    .filter(call -> call.sentNanos() >= effectiveNanos && call.doneNanos() <= fault.toNanos())
                    .toList();
            if (calls.size() < ProbeSettings.FEWEST_FAILURES) {
                return seen.undecided("it made too few calls during the fault");
            }
            if (predicted.impact().effect() == ApplicationImpact.Effect.UNAFFECTED) {
                return unaffected();
            }
            ApplicationImpact.Seconds interval =
                    Objects.requireNonNull(predicted.impact().interval());
            return interval.mostSeconds() == null
                    ? endless(calls)
                    : bounded(Duration.ofSeconds(interval.leastSeconds()), Duration.ofSeconds(interval.upper()));
        }

        private Verdict unaffected() {
            if (seen.outages().isEmpty()) {
                return holds();
            }
            return seen.leastNanos() == 0 || seen.worst().orElseThrow().stray()
                    ? seen.undecided("single calls failed, which need not come from the fault")
                    : broken("it failed: look for a hidden dependency on what the fault took");
        }

        private Verdict endless(List<Operation> calls) {
            long failed = calls.stream()
                    .filter(call -> !call.outcome().acknowledged())
                    .count();
            if (!shareFits(failed, calls.size())) {
                return broken(
                        "%d of %d calls during the fault were answered".formatted(calls.size() - failed, calls.size()));
            }
            if (fault.widthNanos() < predicted.settlesWithin().toNanos()) {
                return tooShort(predicted.settlesWithin());
            }
            return failed == 0 ? seen.undecided("it made too few calls during the fault") : holds();
        }

        private Verdict bounded(Duration least, Duration most) {
            ProbeOutage outage = seen.worst().orElse(null);
            long measuredMost = Objects.requireNonNullElse(seen.mostNanos(), Long.MAX_VALUE);
            boolean endedByItself = outage == null || outage.window().toNanos() < fault.toNanos();
            if (measuredMost < least.toNanos()
                    && endedByItself
                    && (outage == null || outage.total() || fault.widthNanos() >= most.toNanos())) {
                return broken(outage == null ? "no call failed" : "its outage was shorter");
            }
            if (fault.widthNanos() < most.toNanos()) {
                return tooShort(most);
            }
            if (seen.leastNanos() > most.toNanos()) {
                return broken("its outage was longer");
            }
            if (outage != null
                    && least.isPositive()
                    && !(predicted.impact().effect().stops()
                            ? outage.total()
                            : shareFits(outage.failed(), outage.calls()))) {
                return broken("%d of %d calls failed in that time".formatted(outage.failed(), outage.calls()));
            }
            return seen.leastNanos() >= least.toNanos() && measuredMost <= most.toNanos()
                    ? holds()
                    : seen.undecided("the measured interval lies only in part within the prediction, "
                            + predicted.impact().describe());
        }

        private boolean shareFits(long failed, int calls) {
            if (predicted.impact().effect().stops()) {
                return failed == calls;
            }
            Double share = predicted.impact().failing();
            return share == null
                    ? failed < calls
                    : Math.abs(failed - share * calls) <= DEVIATIONS * Math.sqrt(calls * share * (1 - share));
        }

        private Verdict holds() {
            return seen.holds("as predicted, " + predicted.impact().describe());
        }

        private Verdict broken(String but) {
            return seen.broken(
                    "predicted %s, but %s".formatted(predicted.impact().describe(), but), pods);
        }

        private Verdict tooShort(Duration needed) {
            return seen.undecided("the fault ended after %s, and the prediction needs --hold %ds"
                    .formatted(Quantities.length(fault.widthNanos()), needed.toSeconds()));
        }
    }
}
