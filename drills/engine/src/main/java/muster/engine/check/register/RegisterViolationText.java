package muster.engine.check.register;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import muster.checker.search.Violation;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.history.OperationList;
import org.jspecify.annotations.Nullable;

/** Describes violations of linearizability: which client received which value, and how much too late. */
final class RegisterViolationText {

    private RegisterViolationText() {}

    /** Describes a violation that the checker found in the calls of one register. */
    static LinearizabilityResult.Violated of(Violation violation, OperationList calls) {
        List<Integer> roles = violation.calls();
        List<Operation> witness = violation.witness().stream().map(calls::get).toList();
        Operation first = witness.getFirst();
        Operation last = calls.get(roles.getLast());
        String sentence = switch (violation.type()) {
            case NEVER_WRITTEN -> "%s saw %s, which nobody wrote before it returned.".formatted(who(last), seen(last));
            case REFUSED_WRITE ->
                "%s saw %s, whose write by client %d had been refused."
                        .formatted(who(last), seen(last), first.client());
            case REPLACED_TWICE ->
                "Clients %d and %d both replaced %s, one with %s and one with %s: one update is lost."
                        .formatted(
                                first.client(),
                                last.client(),
                                name(last.expected()),
                                first.argument(),
                                last.argument());
            case CYCLE ->
                "%s replaced %s, which came after %s itself: the updates form a cycle."
                        .formatted(who(first), name(first.expected()), first.argument());
            case REVERSED -> reversed(first, last);
            case STALE -> stale(roles.getFirst() == Violation.ABSENT ? null : first, calls.get(roles.get(2)), last);
            default ->
                "%s %s, which no order of the calls on %s explains."
                        .formatted(who(last), describeResult(last), last.key());
        };
        return new LinearizabilityResult.Violated(last.key(), sentence, witness);
    }

    static String refusedComparison(Operation op) {
        return "%s failed although the register had the expected value %s.".formatted(who(op), name(op.expected()));
    }

    private static String reversed(Operation earlier, Operation later) {
        return "%s %s, %s before %s %s was sent, though %s was the value later."
                .formatted(
                        who(earlier),
                        describeResult(earlier),
                        after(earlier.returnNanos(), later.sentNanos()),
                        who(later).toLowerCase(Locale.ROOT),
                        about(later),
                        name(value(earlier)));
    }

    /**
     * @param first the first call with the old value; null for the initial value
     */
    private static String stale(@Nullable Operation first, Operation newer, Operation stale) {
        return "%s of %s began %s after %s was %s%s."
                .formatted(
                        who(stale),
                        name(value(stale)),
                        after(newer.returnNanos(), stale.sentNanos()),
                        name(value(newer)),
                        newer.mutates() ? "acknowledged" : "read",
                        first == null || first.equals(stale)
                                ? ""
                                : ", though %s had been %s before"
                                        .formatted(name(value(first)), first.mutates() ? "written" : "read"));
    }

    /** The value that a call returned, or that a compare-and-set replaced. */
    private static String seen(Operation op) {
        return name(op.mutates() && Objects.equals(value(op), op.argument()) ? op.expected() : value(op));
    }

    private static String who(Operation op) {
        return switch (op.kind()) {
            case READ -> "A read by client %d".formatted(op.client());
            case WRITE -> "A write by client %d".formatted(op.client());
            case COMPARE_AND_SET -> "A compare-and-set by client %d".formatted(op.client());
            case LOCAL_READ -> "A local read by client %d".formatted(op.client());
            case INSERT -> "An insert by client %d".formatted(op.client());
            case TRANSFER -> "A transfer by client %d".formatted(op.client());
            case SNAPSHOT, LOCAL_SNAPSHOT -> "A snapshot by client %d".formatted(op.client());
            case FUNCTION -> "A call by client %d".formatted(op.client());
        };
    }

    private static String describeResult(Operation op) {
        return "%s %s".formatted(op.mutates() ? "was acknowledged with" : "returned", name(value(op)));
    }

    private static String about(Operation op) {
        return "of %s".formatted(name(value(op)));
    }

    private static @Nullable String value(Operation op) {
        if (op.mutates() && !(op.settled() instanceof Outcome.Acked)) {
            return op.argument();
        }
        return switch (op.settled()) {
            case Outcome.Acked acked -> acked.value();
            case Outcome.AckedLocally acked -> acked.value();
            case Outcome.Refused refused -> op.argument();
            case Outcome.Unknown unknown -> op.argument();
        };
    }

    private static String name(@Nullable String value) {
        return value == null ? "nothing" : value;
    }

    private static String after(long fromNanos, long toNanos) {
        return String.format(Locale.ROOT, "%.1f ms", (toNanos - fromNanos) / 1e6);
    }
}
