package muster.checker.txn;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Counts the anomalies of each kind, and keeps the shortest cycle or the earliest read that shows it. */
final class AnomalyLog {
    /** @param rank the lowest is shown */
    private record Instance(int rank, Consumer<AnomalyWording> tell) {}

    private final Map<AnomalyKind, Instance> shown = new EnumMap<>(AnomalyKind.class);
    private final Map<AnomalyKind, Integer> counts = new EnumMap<>(AnomalyKind.class);

    /** Adds a read, and the step that it contradicts. */
    void add(AnomalyKind kind, int read, int other) {
        keep(kind, new Instance(read, wording -> wording.tellRead(read, other)));
    }

    void add(AnomalyKind kind, List<Dependency> cycle) {
        keep(kind, new Instance(cycle.size(), wording -> wording.tellCycle(cycle)));
    }

    private void keep(AnomalyKind kind, Instance instance) {
        counts.merge(kind, 1, Integer::sum);
        shown.merge(kind, instance, (known, next) -> next.rank() < known.rank() ? next : known);
    }

    boolean has(AnomalyKind kind) {
        return shown.containsKey(kind);
    }

    boolean rulesOut(ConsistencyLevel level) {
        return shown.keySet().stream().anyMatch(kind -> kind.rulesOut(level));
    }

    /** Returns the anomalies in words, the gravest first. */
    List<Anomaly> describe(TransactionTable table) {
        List<Anomaly> anomalies = new ArrayList<>();
        shown.forEach((kind, instance) -> {
            AnomalyWording wording = new AnomalyWording(table, kind);
            instance.tell().accept(wording);
            anomalies.add(wording.anomaly(counts.getOrDefault(kind, 0)));
        });
        return anomalies;
    }
}
