package muster.engine.check;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import muster.engine.call.CallCount;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * The time before the first fault, as the baseline for checks that measure durations or failures. If the cluster was not steady then, the
 * effect of the fault cannot be isolated, and the check is undecided. The baseline starts with the first step of the drill, but not before
 * the first successful call, because earlier delays come from the start of Muster's own clients.
 */
final class Baseline {

    private Baseline() {}

    /** Returns the given verdict, or an undecided one if many calls failed before the fault. */
    static Verdict judged(Evidence evidence, Verdict verdict) {
        return judged(evidence, verdict, Optional.empty());
    }

    /**
     * Returns the given verdict, or an undecided one if many calls failed before the fault or the check's limit was already exceeded then.
     *
     * @param exceeded how the baseline exceeds the limit of the check; empty if it does not
     */
    static Verdict judged(Evidence evidence, Verdict verdict, Optional<String> exceeded) {
        return exceeded.or(() -> failing(evidence))
                .<Verdict>map(why -> new Verdict.Undecided(
                        verdict.measured(), "Not steady before the fault: %s.".formatted(why), true))
                .orElse(verdict);
    }

    /**
     * Describes a gap before the fault in which no call was acknowledged for longer than a limit; empty if there is none.
     *
     * @param calls the calls of one kind, including those after the fault
     * @param what the kind of call, such as "write"
     */
    static Optional<String> gap(Evidence evidence, OperationList calls, Duration limit, String what) {
        long fault = faultNanos(evidence);
        return Gaps.longest(warm(evidence, calls), new Interval(Long.MIN_VALUE, fault), evidence::stallNanosAt)
                .filter(gap -> gap.leastNanos() > limit.toNanos())
                .map(gap -> "no %s was acknowledged for %s from %s on; %s was allowed"
                        .formatted(
                                what,
                                gap.describe(),
                                Quantities.moment(evidence, gap.window().fromNanos()),
                                Quantities.length(limit)));
    }

    /** Returns how much of a gap lies before the fault. */
    static long earlyNanos(Evidence evidence, Gap gap) {
        long fault = faultNanos(evidence);
        long began = gap.window().fromNanos();
        return began >= fault ? 0 : fault - began;
    }

    private static Optional<String> failing(Evidence evidence) {
        long fault = faultNanos(evidence);
        OperationList warm = warm(evidence, evidence.calls());
        OperationList calls = warm.where(index -> warm.doneNanos(index) <= fault);
        long failed = calls.where(
                        index -> !calls.answered(index) && calls.get(index).failed())
                .size();
        return new CallCount(calls.size(), failed).steady()
                ? Optional.empty()
                : Optional.of("%s of %s failed"
                        .formatted(Quantities.grouped(failed), Quantities.count(calls.size(), "call")));
    }

    private static long faultNanos(Evidence evidence) {
        return evidence.faultWindow().map(Interval::fromNanos).orElse(Long.MIN_VALUE);
    }

    /**
     * Returns the calls sent before the fault and after the first successful call. Without a successful call, returns all calls since the
     * first step, so that the cluster counts as not steady.
     */
    private static OperationList warm(Evidence evidence, OperationList calls) {
        long fault = faultNanos(evidence);
        long steps = evidence.stepsBeginNanos();
        long first = IntStream.range(0, calls.size())
                .filter(index -> calls.answered(index) && calls.doneNanos(index) <= fault)
                .mapToLong(calls::doneNanos)
                .min()
                .orElse(steps);
        long from = Math.max(steps, first);
        return calls.where(index -> calls.sentNanos(index) >= from && calls.sentNanos(index) < fault);
    }
}
