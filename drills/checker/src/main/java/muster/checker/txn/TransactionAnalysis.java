package muster.checker.txn;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.checker.search.SearchBudget;

/**
 * What a history of transactions says about each level. A level that is neither ruled out nor undecided explains the history.
 *
 * @param anomalies the gravest first, also those that the asked level allows
 * @param undecided the levels whose search was cut short
 */
public record TransactionAnalysis(List<Anomaly> anomalies, List<ConsistencyLevel> undecided) {
    /** The effort for a level that was not asked for: at least, and for each step of the history. */
    private static final long LEAST_EFFORT = 5_000_000;

    private static final long EFFORT_PER_STEP = 100;

    /** Analyses a history. Only the search for the asked level may take the whole budget. */
    public static TransactionAnalysis of(TransactionTable table, ConsistencyLevel asked, SearchBudget budget) {
        AnomalyLog log = new AnomalyLog();
        ReadScan reads = new ReadScan(table, log);
        DependencyTable dependencies = new DependencyTable(table, reads);
        CycleSearch.findAll(dependencies, log);
        List<ConsistencyLevel> undecided = new ArrayList<>();
        AnomalyLog weakest = new AnomalyLog();
        for (ConsistencyLevel level : List.of(
                ConsistencyLevel.STRICT_SERIALIZABLE,
                ConsistencyLevel.SERIALIZABLE,
                ConsistencyLevel.SNAPSHOT_ISOLATION)) {
            if (log.rulesOut(level)) {
                continue;
            }
            AnomalyLog found = new AnomalyLog();
            long effort = level == asked ? Long.MAX_VALUE : LEAST_EFFORT + EFFORT_PER_STEP * table.steps();
            // In a serial order, appends that nobody read may come in any order.
            if ((table.lists() && level.implies(ConsistencyLevel.SERIALIZABLE))
                    || new VersionOrderSearch(dependencies, reads, level, found).findOrder(budget, effort)) {
                break;
            }
            if (found.rulesOut(level)) {
                // The search of a stronger level has most likely met the same cycle.
                weakest = found;
                undecided.clear();
            } else {
                undecided.addFirst(level);
            }
        }
        return new TransactionAnalysis(
                Stream.concat(weakest.describe(table).stream(), log.describe(table).stream())
                        .toList(),
                List.copyOf(undecided));
    }

    /** The levels that forbid one of the anomalies, the weakest first. */
    public List<ConsistencyLevel> ruledOut() {
        return Stream.of(ConsistencyLevel.values())
                .filter(level ->
                        anomalies.stream().anyMatch(anomaly -> anomaly.kind().rulesOut(level)))
                .toList();
    }
}
