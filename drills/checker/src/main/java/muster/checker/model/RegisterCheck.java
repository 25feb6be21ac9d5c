package muster.checker.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import muster.checker.history.CallStatus;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.search.CheckerResult;
import muster.checker.search.CodedHistory;
import muster.checker.search.Linearizability;
import muster.checker.search.SearchBudget;
import muster.checker.search.Violation;

/** Decides reads, writes and compare-and-sets, one register for each key: by zones where written values are unique, else by the search. */
public final class RegisterCheck {
    private RegisterCheck() {}

    /**
     * Decides all registers of a table. A violation is the earliest one.
     *
     * @param initial the value of each key before its first write
     */
    public static CheckerResult check(CallTable table, IntUnaryOperator initial, SearchBudget budget) {
        return EarliestViolation.find(table, budget, (calls, effort) -> decide(calls, initial, effort));
    }

    /** As {@link #check}, with any violation. */
    static CheckerResult decide(CallTable table, IntUnaryOperator initial, SearchBudget budget) {
        List<int[]> registers = table.byKey();
        List<int[]> repeating = new ArrayList<>();
        long judged = 0;
        for (int[] calls : registers) {
            int first = initial.applyAsInt(table.key(calls[0]));
            ZoneCheck zones = ZoneCheck.of(table, calls, first);
            Violation violation = zones == null ? StaleReadScan.first(table, calls, first) : zones.violation();
            if (violation != null) {
                return new CheckerResult.Broken(violation);
            }
            if (zones == null || hasMismatch(table, calls)) {
                repeating.add(calls);
            } else {
                judged += zones.judged();
            }
        }
        if (budget.rounds() == 0 && !repeating.isEmpty()) {
            return EarliestViolation.NOT_SEARCHED;
        }
        List<CodedHistory> searched = repeating.stream()
                .map(calls -> RegisterMachine.code(table, calls, initial.applyAsInt(table.key(calls[0]))))
                .toList();
        return switch (Linearizability.check(searched, budget)) {
            case CheckerResult.Holds holds -> new CheckerResult.Holds(judged + holds.calls(), registers.size());
            case CheckerResult.Broken broken -> broken;
            case CheckerResult.Undecided open ->
                new CheckerResult.Undecided(
                        open.limit(),
                        judged + open.ordered(),
                        judged + open.calls(),
                        open.stuckAt(),
                        open.concurrent());
        };
    }

    /** The value that a read returned, or that a compare-and-set expected. */
    static int seen(CallTable table, int call) {
        return table.type(call) == CallType.READ ? table.value(call) : table.expected(call);
    }

    private static boolean hasMismatch(CallTable table, int[] calls) {
        for (int call : calls) {
            if (table.status(call) == CallStatus.MISMATCH) {
                return true;
            }
        }
        return false;
    }

    /** True if the call may have given the register a value that it did not have. */
    static boolean changes(CallTable table, int call) {
        return table.possible(call)
                && (table.type(call) == CallType.WRITE
                        || (table.type(call) == CallType.COMPARE_AND_SET && table.expected(call) != table.value(call)));
    }
}
