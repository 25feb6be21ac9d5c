package muster.checker.verdict;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import muster.checker.model.ModelledHistory;
import muster.checker.search.SearchBudget;
import muster.checker.txn.Anomaly;
import muster.checker.txn.ConsistencyLevel;
import muster.checker.txn.TransactionAnalysis;

/**
 * What a history of transactions says about the consistency levels.
 *
 * @param consistency the level that the verdict is about
 * @param ruledOut the levels that forbid one of the anomalies, the weakest first
 * @param undecided the levels whose search was cut short
 * @param anomalies the gravest first
 */
public record IsolationResult(
        String consistency, List<String> ruledOut, List<String> undecided, List<ShownAnomaly> anomalies) {
    /**
     * An {@link Anomaly} for people and for JSON.
     *
     * @param forbidden false if the level of the verdict allows it
     */
    public record ShownAnomaly(
            String name,
            String meaning,
            int count,
            boolean forbidden,
            List<String> explanation,
            List<Anomaly.CycleEdge> cycle,
            List<ShownOperation> witness) {
        public boolean onCycle(ShownOperation transaction) {
            return cycle.stream().anyMatch(edge -> edge.from().equals(transaction.name()));
        }

        /** Its name and its meaning, as a sentence. */
        public String headline() {
            return "%s: %s.".formatted(name, meaning);
        }
    }

    static IsolationResult of(ModelledHistory history, SearchBudget budget) {
        ConsistencyLevel level =
                Objects.requireNonNullElse(history.options().consistency(), ConsistencyLevel.STRICT_SERIALIZABLE);
        TransactionAnalysis analysis = TransactionAnalysis.of(history.transactions(), level, budget);
        return new IsolationResult(
                level.id(),
                analysis.ruledOut().stream().map(ConsistencyLevel::id).toList(),
                analysis.undecided().stream().map(ConsistencyLevel::id).toList(),
                analysis.anomalies().stream()
                        .map(anomaly -> new ShownAnomaly(
                                anomaly.kind().id(),
                                anomaly.kind().meaning(),
                                anomaly.count(),
                                anomaly.kind().rulesOut(level),
                                anomaly.explanation(),
                                anomaly.cycle(),
                                anomaly.transactions().stream()
                                        .map(call -> ShownOperation.of(history, call))
                                        .toList()))
                        .toList());
    }

    /** The gravest anomaly that the level forbids. */
    public Optional<ShownAnomaly> violation() {
        return anomalies.stream().filter(ShownAnomaly::forbidden).findFirst();
    }

    /** Names the anomalies, and says what became of each level, one sentence each. */
    public List<String> summary() {
        List<String> left = Stream.of(ConsistencyLevel.values())
                .map(ConsistencyLevel::id)
                .filter(level -> !ruledOut.contains(level) && !undecided.contains(level))
                .toList();
        return Stream.of(
                        listed("Found", counts(true)),
                        listed("Found, and allowed at this level", counts(false)),
                        listed("Rules out", ruledOut.isEmpty() ? List.of("no level") : ruledOut),
                        listed("Does not rule out", ruledOut.isEmpty() ? List.of() : left),
                        listed("Not decided", undecided))
                .flatMap(Optional::stream)
                .toList();
    }

    private List<String> counts(boolean forbidden) {
        return anomalies.stream()
                .filter(anomaly -> anomaly.forbidden() == forbidden)
                .map(anomaly -> "%s (%d)".formatted(anomaly.name(), anomaly.count()))
                .toList();
    }

    private static Optional<String> listed(String label, List<String> words) {
        return words.isEmpty() ? Optional.empty() : Optional.of("%s: %s.".formatted(label, String.join(", ", words)));
    }
}
