package muster.engine.check.register;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import muster.checker.history.CallStatus;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.model.RegisterCheck;
import muster.checker.search.CheckerResult;
import muster.checker.search.SearchBudget;
import muster.engine.call.Operation;
import muster.engine.history.OperationList;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether calls on registers are linearizable. Each register is checked separately, because linearizability is local (Herlihy &
 * Wing 1990): by the zone algorithm where its values are unique, as in Muster's workloads, and by a search where they repeat. A register
 * has the value {@code null} before its first write. Local reads, transfers and snapshots are not included.
 */
public final class Registers {

    private static final Duration SEARCH_TIME = Duration.ofSeconds(30);

    private Registers() {}

    /** Decides whether a history is linearizable. A violation is the earliest of all registers. */
    public static LinearizabilityResult decide(List<Operation> history) {
        return decide(history, SearchBudget.of(SEARCH_TIME));
    }

    static LinearizabilityResult decide(List<Operation> history, SearchBudget budget) {
        OperationList all = OperationList.of(history);
        OperationList calls = all.where(
                index -> all.kind(index).onRegister() && !all.kind(index).local());
        String unsupported = notApplicable(calls);
        if (unsupported != null) {
            return new LinearizabilityResult.UnsupportedHistory(unsupported);
        }
        long judged = 0;
        int registers = 0;
        LinearizabilityResult undecided = null;
        List<LinearizabilityResult.Violated> violations = new ArrayList<>();
        for (OperationList register : calls.byKey()) {
            Operation refused = refusedComparison(register);
            if (refused != null) {
                violations.add(new LinearizabilityResult.Violated(
                        refused.key(), RegisterViolationText.refusedComparison(refused), List.of(refused)));
            }
            switch (RegisterCheck.check(table(register), _ -> 0, budget)) {
                case CheckerResult.Holds holds -> judged += holds.calls();
                case CheckerResult.Broken broken ->
                    violations.add(RegisterViolationText.of(broken.violation(), register));
                case CheckerResult.Undecided open ->
                    undecided = new LinearizabilityResult.UnsupportedHistory(
                            "values of %s repeat, and the search ran out of %s after %d of %d calls"
                                    .formatted(
                                            register.getFirst().key(),
                                            open.limit().name().toLowerCase(Locale.ROOT),
                                            open.ordered(),
                                            open.calls()));
            }
            registers++;
        }
        if (!violations.isEmpty()) {
            return Collections.min(violations, Comparator.comparingLong(Registers::shownAt));
        }
        return undecided == null ? new LinearizabilityResult.Linearizable(judged, registers) : undecided;
    }

    /** When the last answer of a witness came. */
    private static long shownAt(LinearizabilityResult.Violated violation) {
        return violation.witness().stream()
                .mapToLong(op -> op.returnNanos() == Long.MAX_VALUE ? op.sentNanos() : op.returnNanos())
                .max()
                .orElseThrow();
    }

    /** Finds a compare-and-set that failed, although it returned the value that it expected. */
    private static @Nullable Operation refusedComparison(OperationList calls) {
        for (int index = 0; index < calls.size(); index++) {
            if (comparisonFailed(calls, index) && calls.valueNumber(index) == calls.expectedNumber(index)) {
                return calls.get(index);
            }
        }
        return null;
    }

    private static boolean comparisonFailed(OperationList calls, int index) {
        return calls.kind(index) == Operation.Kind.COMPARE_AND_SET && calls.acknowledged(index) && !calls.wrote(index);
    }

    /** A compare-and-set whose comparison failed returns the current value, so it is a read. */
    private static CallTable table(OperationList calls) {
        CallTable table = new CallTable(calls.size());
        for (int index = 0; index < calls.size(); index++) {
            boolean reads = !calls.mutates(index) || comparisonFailed(calls, index);
            boolean swaps = calls.kind(index) == Operation.Kind.COMPARE_AND_SET;
            boolean acknowledged = calls.acknowledged(index);
            table.add(
                    reads ? CallType.READ : swaps ? CallType.COMPARE_AND_SET : CallType.WRITE,
                    acknowledged ? CallStatus.OK : calls.refused(index) ? CallStatus.FAILED : CallStatus.UNKNOWN,
                    0,
                    reads && acknowledged ? calls.valueNumber(index) : calls.argumentNumber(index),
                    swaps ? calls.expectedNumber(index) : 0,
                    calls.sentNanos(index),
                    calls.returnNanos(index));
        }
        return table;
    }

    private static @Nullable String notApplicable(OperationList calls) {
        for (int index = 0; index < calls.size(); index++) {
            if (calls.returnNanos(index) < calls.sentNanos(index)) {
                return "call %d returned before it was sent".formatted(calls.id(index));
            }
            if (calls.mutates(index) && calls.argumentNumber(index) == 0) {
                return "call %d writes nothing".formatted(calls.id(index));
            }
        }
        return overlapping(calls);
    }

    /** Describes two overlapping calls of one process; null if there are none. */
    private static @Nullable String overlapping(OperationList calls) {
        OperationList bySending = calls.sorted(calls::sentNanos);
        OperationList ordered = bySending.sorted(bySending::process);
        for (int i = 1; i < ordered.size(); i++) {
            if (ordered.process(i) == ordered.process(i - 1) && ordered.sentNanos(i) < ordered.doneNanos(i - 1)) {
                return "process %d sent call %d while call %d was under way"
                        .formatted(ordered.process(i), ordered.id(i), ordered.id(i - 1));
            }
        }
        return null;
    }
}
