package muster.engine.check;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.ProbeCalls;
import org.jspecify.annotations.Nullable;

/**
 * What one probe saw from the first fault on, or from the first step of a run without one.
 *
 * @param calls the calls that ended in that time, after the one before them
 * @param doubt why these calls say nothing about the fault, as a phrase; null if they do
 */
public record ProbeMeasurement(
        String name,
        String url,
        List<Operation> calls,
        List<ProbeOutage> outages,
        @Nullable String doubt) {

    /** Measures each probe of a run. */
    public static List<ProbeMeasurement> of(Evidence evidence) {
        return evidence.probes().stream().map(probe -> of(probe, evidence)).toList();
    }

    public static ProbeMeasurement of(ProbeCalls probe, Evidence evidence) {
        long from = evidence.disturbance().orElseGet(evidence::judged).fromNanos();
        long steps = evidence.stepsBeginNanos();
        List<Operation> before = probe.calls().stream()
                .takeWhile(call -> call.doneNanos() < from)
                .toList();
        List<Operation> calls = probe.calls()
                .subList(Math.max(0, before.size() - 1), probe.calls().size());
        boolean unsteady = ProbeOutage.of(before).stream()
                .anyMatch(outage -> !outage.stray()
                        && (outage.mostNanos() == null || outage.window().toNanos() > steps));
        String doubt = unsteady ? "it failed before the " + (from == steps ? "run" : "fault") : null;
        return new ProbeMeasurement(
                probe.name(), probe.url(), calls, ProbeOutage.of(calls), calls.size() < 2 ? "it made no call" : doubt);
    }

    /** Returns the outage with the most failures. */
    public Optional<ProbeOutage> worst() {
        return outages.stream().max(Comparator.comparingInt(ProbeOutage::failed));
    }

    /** The minimum length of the worst outage. */
    public long leastNanos() {
        return worst().map(ProbeOutage::leastNanos).orElse(0L);
    }

    /** The maximum length of the worst outage, or of one that fits between two answers; null if it did not end. */
    public @Nullable Long mostNanos() {
        if (!outages.isEmpty()) {
            return worst().orElseThrow().mostNanos();
        }
        return IntStream.range(1, calls.size())
                .mapToLong(index ->
                        calls.get(index).doneNanos() - calls.get(index - 1).sentNanos())
                .max()
                .orElse(0);
    }

    public int failed() {
        return outages.stream().mapToInt(ProbeOutage::failed).sum();
    }

    /** Describes the worst outage. */
    public String describe() {
        return worst().map(outage -> outage.stray() ? "only stray failures" : outage.describe())
                .orElse("no call failed");
    }

    /** Returns a copy with only the outages that began in this time. */
    ProbeMeasurement during(Interval fault) {
        return new ProbeMeasurement(
                name,
                url,
                calls,
                outages.stream()
                        .filter(outage -> outage.window().fromNanos() < fault.toNanos()
                                && outage.window().toNanos() >= fault.fromNanos())
                        .toList(),
                doubt);
    }

    Verdict holds(String why) {
        return new Verdict.Holds(name + " " + describe(), "%s: %s.".formatted(name, why));
    }

    Verdict undecided(String why) {
        return new Verdict.Undecided(name + " " + describe(), "%s: %s.".formatted(name, why));
    }

    Verdict broken(String why, List<String> context) {
        Stream<String> seen = worst().stream()
                .map(outage -> "%s: %d of %d calls failed in its outage: %s"
                        .formatted(name, outage.failed(), outage.calls(), outage.failure()));

        return new Verdict.Broken(
                name + " " + describe(),
                "%s: %s.".formatted(name, why),
                Stream.concat(seen, context.stream()).toList());
    }

    /** Joins the verdicts of several probes: the worst ones explain the result. */
    static Verdict join(Evidence evidence, List<Verdict> verdicts) {
        if (verdicts.isEmpty()) {
            return new Verdict.Undecided("not measured", "The run had no probe for it: add --probe NAME=URL.");
        }
        VerdictKind kind =
                VerdictKind.worst(verdicts.stream().map(Verdict::kind).toList());
        List<Verdict> worst =
                verdicts.stream().filter(verdict -> verdict.kind() == kind).toList();
        String measured = worst.stream().map(Verdict::measured).collect(Collectors.joining(", "));
        String why = worst.stream().map(Verdict::why).collect(Collectors.joining(" "));
        return switch (kind) {
            case HOLDS -> IncompleteRun.judged(evidence, new Verdict.Holds(measured, why));
            case UNDECIDED -> new Verdict.Undecided(measured, why);
            case BROKEN ->
                new Verdict.Broken(
                        measured,
                        why,
                        worst.stream()
                                .flatMap(verdict -> ((Verdict.Broken) verdict).witness().stream())
                                .toList());
        };
    }
}
