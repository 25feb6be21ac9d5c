package muster.checker.model;

import java.util.function.BiFunction;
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
    /** True if the last start that was decided is too long to search. */
    private boolean scanned;

    private EarliestViolation(
            CallTable table, SearchBudget budget, BiFunction<CallTable, SearchBudget, CheckerResult> model) {
        this.table = table;
        this.budget = budget;
        this.model = model;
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
        // The start up to the first time holds, and that up to the second is broken.
        long clean = Long.MAX_VALUE;
        long broken = Long.MIN_VALUE;
        for (int call = 0; call < table.size(); call++) {
            if (table.answered(call)) {
                clean = Math.min(clean, table.end(call) - 1);
                broken = Math.max(broken, table.end(call));
            }
        }
        long anyTime = lastEnd(any, broken);
        for (int step = 0; broken - clean > 1; step++) {
            long guess = lastEnd(best, broken);
            boolean adjacent = guess == clean + 1;
            if (adjacent && scanned) {
                break;
            }
            boolean back = guess > clean && (step < STEPS_BACK || step % 2 == 0);
            long middle = clean + ((guess > clean ? guess : broken) - clean) / 2;
            long probe = adjacent ? guess : back ? guess - 1 : middle;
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
        long time = lastEnd(best, broken);
        if (time == anyTime && any.witness().size() <= best.witness().size()) {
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

    private CheckerResult decide(long time, boolean later, SearchBudget effort) {
        CallTable start = table.until(time, later);
        scanned = start.size() > MOST_SEARCHED;
        return model.apply(start, effort.withRounds(scanned ? 0 : ROUNDS));
    }

    /** The last time at which a call of a witness was answered, but at most a given one. */
    private long lastEnd(Violation violation, long most) {
        long last = Long.MIN_VALUE;
        for (int call : violation.witness()) {
            last = table.answered(call) ? Math.max(last, table.end(call)) : last;
        }
        return last == Long.MIN_VALUE ? most : Math.min(most, last);
    }
}
