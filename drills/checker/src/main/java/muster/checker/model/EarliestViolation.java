package muster.checker.model;

import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import muster.checker.history.CallTable;
import muster.checker.search.CheckerResult;
import muster.checker.search.SearchBudget;
import muster.checker.search.Violation;

/**
 * Finds the violation that shows first, for any model and across keys: that of the shortest start of the history which is broken. Later
 * violations are often only its consequences. The models return whichever they meet, so they are asked again about shorter starts.
 */
final class EarliestViolation {
    /** The result of a model whose scans found nothing, and whose budget allows no search. */
    static final CheckerResult NOT_SEARCHED = new CheckerResult.Undecided(CheckerResult.Limit.TIME, 0, 0, 0, 0);

    /** A longer start is only scanned: searching it would cost more than the verdict did. */
    private static final int MOST_SEARCHED = 20_000;

    private static final int ROUNDS = 3;
    /** The first violation that a model meets is nearly always among the earliest, so a few steps back come before any bisection. */
    private static final int STEPS_BACK = 3;

    private final CallTable table;
    private final SearchBudget budget;
    private final BiFunction<CallTable, SearchBudget, CheckerResult> model;
    /** The times at which a result became known, ascending. */
    private final long[] times;

    private EarliestViolation(
            CallTable table, SearchBudget budget, BiFunction<CallTable, SearchBudget, CheckerResult> model) {
        this.table = table;
        this.budget = budget;
        this.model = model;
        int[] answered = table.byEnd(
                IntStream.range(0, table.size()).filter(table::answered).toArray());
        long[] ends = new long[answered.length];
        int distinct = 0;
        for (int call : answered) {
            if (distinct == 0 || ends[distinct - 1] != table.end(call)) {
                ends[distinct++] = table.end(call);
            }
        }
        times = Arrays.copyOf(ends, distinct);
    }

    /** Decides a table with a model. */
    static CheckerResult find(
            CallTable table, SearchBudget budget, BiFunction<CallTable, SearchBudget, CheckerResult> model) {
        CheckerResult result = model.apply(table, budget);
        return budget.shrinks() && result instanceof CheckerResult.Broken(Violation any)
                ? new CheckerResult.Broken(new EarliestViolation(table, budget, model).before(any))
                : result;
    }

    private Violation before(Violation any) {
        Violation best = any;
        int clean = -1;
        int broken = times.length - 1;
        for (int step = 0; broken - clean > 1; step++) {
            int guess = lastEnd(best, broken);
            boolean adjacent = guess == clean + 1;
            if (adjacent && guess >= MOST_SEARCHED) {
                break;
            }
            boolean back = guess > clean && (step < STEPS_BACK || step % 2 == 0);
            int probe = adjacent ? guess : back ? guess - 1 : ((guess > clean ? guess : broken) + clean) >>> 1;
            CheckerResult result = decide(probe, false, budget.verdictOnly());
            if (result instanceof CheckerResult.Broken(Violation earlier)) {
                best = earlier;
                broken = probe;
            } else if (adjacent && result instanceof CheckerResult.Undecided) {
                break;
            } else {
                clean = probe;
            }
        }
        int time = lastEnd(best, broken);
        if (time == lastEnd(any, times.length - 1)
                && any.witness().size() <= best.witness().size()) {
            return any;
        }
        // The probes shrank no witness, and did not see whether an unknown value was written later.
        boolean unwritten = best.type() == Violation.Type.NEVER_WRITTEN;
        boolean unshrunk = best.type() == Violation.Type.NO_ORDER || best.type() == Violation.Type.NO_ORDER_NEARBY;
        if ((unwritten || unshrunk)
                && decide(time, unwritten, budget) instanceof CheckerResult.Broken(Violation told)
                && (unshrunk || told.type() == Violation.Type.REVERSED)) {
            return told;
        }
        return best;
    }

    private CheckerResult decide(int time, boolean later, SearchBudget effort) {
        CallTable start = table.until(times[time], later);
        return model.apply(start, effort.withRounds(start.size() > MOST_SEARCHED ? 0 : ROUNDS));
    }

    /** The index of the last time at which a call of a witness ended, but at most a given one. */
    private int lastEnd(Violation violation, int most) {
        return violation.witness().stream()
                .filter(table::answered)
                .mapToInt(call -> Math.min(most, Arrays.binarySearch(times, table.end(call))))
                .max()
                .orElse(most);
    }
}
