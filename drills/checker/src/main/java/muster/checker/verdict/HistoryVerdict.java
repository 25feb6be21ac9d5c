package muster.checker.verdict;

import java.util.List;
import muster.checker.history.EventCounts;
import muster.checker.model.ModelledHistory;
import muster.checker.search.SearchBudget;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on one history.
 *
 * @param verdict it holds only with evidence
 * @param sentence what was found
 * @param initial the state before the first operation
 * @param operations the number of invocations of clients
 * @param unknown how many of them may or may not have taken effect
 * @param events what became of each line of the file
 * @param evidence how many operations have a result that could have broken the history; null if it is broken, or the search did not end
 * @param untestedKeys how many keys have no such result; null in the same cases
 * @param violation the kind of the violation, such as "stale"; null unless broken
 * @param witness the operations that show the violation, or the one at which an undecided search stood, in the order of the file
 * @param progress how far the search came; null unless its budget ended
 * @param isolation null unless the operations are transactions
 * @param notes what was assumed or left out
 */
public record HistoryVerdict(
        VerdictKind verdict,
        String sentence,
        String format,
        String model,
        String initial,
        int operations,
        int unknown,
        EventCounts events,
        @Nullable Integer evidence,
        @Nullable Integer untestedKeys,
        @Nullable String violation,
        List<ShownOperation> witness,
        @Nullable SearchProgress progress,
        @Nullable IsolationResult isolation,
        List<String> notes) {

    public HistoryVerdict {
        witness = List.copyOf(witness);
        notes = List.copyOf(notes);
    }

    /**
     * How far an undecided search came.
     *
     * @param limit time or memory
     * @param ordered the number of operations for which an order was found
     * @param of the number of operations that certainly took effect
     */
    public record SearchProgress(String limit, long ordered, long of) {}

    /** Decides a history. */
    public static HistoryVerdict of(ModelledHistory history, SearchBudget budget) {
        return new HistoryJudge(history, budget).decide();
    }
}
