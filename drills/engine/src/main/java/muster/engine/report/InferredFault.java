package muster.engine.report;

import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;

/**
 * A fault with an external cause, observed in a run without fault injection.
 *
 * @param at the interval in which the fault occurred
 * @param text how it was observed
 * @param endNanos when the last sign of the fault was observed
 */
record InferredFault(Interval at, String text, long endNanos) {

    /** Finds the earliest sign of a fault; empty if the drill injected one, or if there was no sign. */
    static Optional<InferredFault> of(Evidence evidence) {
        if (!evidence.events(Event.FaultIntended.class).isEmpty()) {
            return Optional.empty();
        }
        OperationList all = evidence.stepCalls();
        OperationList calls = all.sorted(all::sentNanos);
        return evidence.facts().members().stream()
                .map(Member::name)
                .flatMap(
                        member -> Stream.concat(inferCrash(evidence, member).stream(), failure(calls, member).stream()))
                .min(Comparator.comparingLong(fault -> fault.at().toNanos()))
                .map(first -> new InferredFault(first.at(), first.text(), recovered(evidence, calls, first)));
    }

    /** The time with the fault, from its earliest possible start. */
    Interval window() {
        return new Interval(at.fromNanos(), Math.max(at.fromNanos(), endNanos));
    }

    private static Optional<InferredFault> inferCrash(Evidence evidence, String member) {
        StatusSample last = null;
        for (StatusSample sample : evidence.statusSamples()) {
            if (!sample.member().equals(member)) {
                continue;
            }
            if (sample.state() != null) {
                last = sample;
            } else if (last != null) {
                return Optional.of(new InferredFault(
                        new Interval(last.askedNanos(), sample.answeredNanos()),
                        "%s answered, but not at the next poll".formatted(member),
                        0));
            }
        }
        return Optional.empty();
    }

    private static Optional<InferredFault> failure(OperationList calls, String member) {
        int answered = -1;
        for (int index = 0; index < calls.size(); index++) {
            if (!calls.endpoint(index).equals(member) || calls.doneNanos(index) == Long.MAX_VALUE) {
                continue;
            }
            if (calls.answered(index)) {
                answered = index;
            } else if (answered >= 0) {
                Operation last = calls.get(answered);
                Operation op = calls.get(index);
                return Optional.of(new InferredFault(
                        new Interval(last.sentNanos(), Math.max(last.sentNanos(), op.doneNanos())),
                        "call %d to %s failed (%s), after call %d had been answered"
                                .formatted(op.id(), member, TrafficTable.describe(op.outcome()), last.id()),
                        0));
            }
        }
        return Optional.empty();
    }

    /** Returns the end of the last failed call, or the last status sample without an answer, whichever is later. */
    private static long recovered(Evidence evidence, OperationList calls, InferredFault fault) {
        OptionalLong failed = IntStream.range(0, calls.size())
                .filter(index -> !calls.answered(index) && calls.doneNanos(index) < Long.MAX_VALUE)
                .mapToLong(calls::doneNanos)
                .max();
        OptionalLong dead = evidence.statusSamples().stream()
                .filter(sample -> sample.state() == null)
                .mapToLong(StatusSample::answeredNanos)
                .max();
        return Math.max(fault.at().toNanos(), Math.max(failed.orElse(0), dead.orElse(0)));
    }
}
