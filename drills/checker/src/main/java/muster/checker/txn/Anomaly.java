package muster.checker.txn;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One kind of anomaly in a history, with its shortest instance.
 *
 * @param count how many instances were found; there may be more
 * @param transactions those that the explanation names, as indexes of the history's operations
 * @param cycle empty if the anomaly is no cycle
 * @param explanation one sentence for each edge of the cycle and one for the conclusion, or else one sentence
 */
public record Anomaly(
        AnomalyKind kind, int count, List<Integer> transactions, List<CycleEdge> cycle, List<String> explanation) {
    /**
     * One edge of a cycle.
     *
     * @param from the name of the transaction that must come first, such as T17
     * @param dependency ww, wr, rw or realtime
     * @param key null for real time
     */
    public record CycleEdge(
            String from,
            String to,
            String dependency,
            @Nullable String key) {}
}
