package muster.workloads.txn;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import muster.checker.model.ModelKind;
import muster.checker.model.ModelOptions;
import muster.checker.model.ModelledHistory;
import muster.checker.search.SearchBudget;
import muster.checker.txn.ConsistencyLevel;
import muster.checker.verdict.HistoryVerdict;
import muster.checker.verdict.IsolationResult;
import muster.checker.verdict.ShownOperation;
import muster.engine.call.Operation;
import muster.engine.history.RunHistoryReader;

/**
 * The checker's verdict on the transactions of a run. T17 is the call with the id 17.
 *
 * @param calls in the order of sending, as the verdict numbers them
 */
public record JudgedTransactions(List<Operation> calls, ModelledHistory history, HistoryVerdict verdict) {
    private static final Duration SEARCH_LIMIT = Duration.ofSeconds(10);

    /**
     * Judges at least one call.
     *
     * @throws muster.checker.history.HistoryException if a result does not repeat the steps of its request; its line is the call's id
     */
    public static JudgedTransactions of(List<Operation> calls, ModelKind model, ConsistencyLevel level) {
        List<Operation> sorted = calls.stream()
                .sorted(Comparator.comparingLong(Operation::sentNanos))
                .toList();
        ModelledHistory history = new ModelledHistory(
                RunHistoryReader.of(sorted), new ModelOptions(model, null, null, false, level, false));
        return new JudgedTransactions(sorted, history, HistoryVerdict.of(history, SearchBudget.of(SEARCH_LIMIT)));
    }

    public IsolationResult isolation() {
        return Objects.requireNonNull(verdict.isolation());
    }

    public Operation call(ShownOperation shown) {
        return calls.get(shown.id());
    }
}
