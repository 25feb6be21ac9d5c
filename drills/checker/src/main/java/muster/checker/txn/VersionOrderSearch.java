package muster.checker.txn;

import static muster.checker.search.Violation.ABSENT;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import muster.checker.search.IndexSort;
import muster.checker.search.SearchBudget;
import muster.checker.txn.TopologicalOrder.Reasoned;

/**
 * Decides a level where no read shows the order of some writes, which is NP-complete. It starts with the transactions in the order of
 * their commits, and wherever that contradicts a read, it guesses the order of two writes. A cycle reverses the latest guess that it rests
 * on, and leaves the others (Ginsberg's dynamic backtracking). A cycle that rests on no guess rules out the level.
 */
final class VersionOrderSearch {
    /** One write before another. */
    private static final class WriteOrder {
        final int first;
        final int second;
        final long number;
        /** The guesses that it follows from; for a guess, itself. */
        final Set<WriteOrder> premises = new LinkedHashSet<>();
        /** The orders that have this one as a premise. */
        final List<WriteOrder> consequences = new ArrayList<>();
        /** The cycle that the other order leads to; empty for a guess. */
        List<Reasoned<WriteOrder>> otherwise = List.of();

        boolean withdrawn;

        WriteOrder(int first, int second, long number) {
            this.first = first;
            this.second = second;
            this.number = number;
        }

        void restOn(WriteOrder guess) {
            premises.add(guess);
            guess.consequences.add(this);
        }
    }

    private final TransactionTable table;
    private final DependencyTable dependencies;
    private final ConsistencyLevel level;
    private final AnomalyLog log;
    private final PrecedenceGraph graph;
    private final TopologicalOrder<WriteOrder> order;
    /** The keys whose reads may contradict the current order. */
    private final BitSet unchecked = new BitSet();

    private long orders;
    private long comparisons;

    /** @param level at least snapshot isolation, and one that the log does not rule out */
    VersionOrderSearch(DependencyTable dependencies, ReadScan reads, ConsistencyLevel level, AnomalyLog log) {
        this.dependencies = dependencies;
        this.level = level;
        this.log = log;
        table = dependencies.transactions();
        graph = new PrecedenceGraph(dependencies, level, level == ConsistencyLevel.STRICT_SERIALIZABLE);
        int[] ranks = ranks(reads);
        order = new TopologicalOrder<>(graph, node -> ranks[node], this::recheck);
        unchecked.set(0, table.keys());
    }

    /**
     * A commit of writes comes when it was known. All else comes as early as it can, because a snapshot may be much older than its
     * transaction; but it must have the previous write to each key that the transaction writes.
     */
    private int[] ranks(ReadScan reads) {
        int[] ranks = new int[graph.nodes()];
        for (int key = 0; key < table.keys(); key++) {
            int[] writes = dependencies.unplacedWrites(key);
            int previous = 0;
            for (int index : IndexSort.of(writes.length, each -> reads.committedBy(table.owner(writes[each])))) {
                int writer = table.owner(writes[index]);
                int snapshot = graph.snapshot(writer);
                ranks[snapshot] = Math.max(ranks[snapshot], previous);
                ranks[writer] = reads.committedBy(writer);
                previous = ranks[writer];
            }
        }
        return ranks;
    }

    private void recheck(int node) {
        int transaction = graph.transaction(node);
        if (transaction != ABSENT) {
            for (int step = table.firstStep(transaction); step < table.firstStep(transaction + 1); step++) {
                unchecked.set(table.key(step));
            }
        }
    }

    /**
     * Returns true if an order explains all reads. Otherwise the log rules out the level, or the search was cut short.
     *
     * @param effort the most nodes and writes to look at
     */
    boolean findOrder(SearchBudget budget, long effort) {
        for (int key = unchecked.nextSetBit(0); key >= 0; key = nextKey(key)) {
            unchecked.clear(key);
            int[] writes = dependencies.unplacedWrites(key);
            int[] sorted = IndexSort.of(writes.length, index -> order.position(table.owner(writes[index])));
            comparisons += writes.length;
            for (int i = 1; i < sorted.length; i++) {
                int one = writes[sorted[i - 1]];
                int other = writes[sorted[i]];
                int kept = displacement(one, other);
                int swapped = kept == 0 ? 0 : displacement(other, one);
                if (swapped == 0) {
                    continue;
                }
                unchecked.set(key);
                if (budget.expired()
                        || comparisons + order.work() > effort
                        || !(kept <= swapped ? guess(one, other) : guess(other, one))) {
                    return false;
                }
            }
        }
        return true;
    }

    private int nextKey(int key) {
        int next = unchecked.nextSetBit(key + 1);
        return next >= 0 ? next : unchecked.nextSetBit(0);
    }

    /** How far the second write must move to come after the first and its readers; 0 if it does already. */
    private int displacement(int first, int second) {
        int writer = table.owner(second);
        int most = Math.max(0, order.position(table.owner(first)) - order.position(graph.snapshot(writer)));
        for (int read : dependencies.readers(first)) {
            most = Math.max(most, order.position(graph.snapshot(table.owner(read))) - order.position(writer));
        }
        return most;
    }

    /** Returns false if that has shown that no order exists. */
    private boolean guess(int first, int second) {
        WriteOrder guess = new WriteOrder(first, second, orders++);
        guess.restOn(guess);
        Deque<WriteOrder> pending = new ArrayDeque<>(List.of(guess));
        while (!pending.isEmpty()) {
            WriteOrder next = pending.getFirst();
            List<Reasoned<WriteOrder>> cycle = next.withdrawn ? List.of() : add(next);
            if (cycle.isEmpty()) {
                pending.removeFirst();
                continue;
            }
            Set<WriteOrder> premises = new LinkedHashSet<>();
            reasons(cycle).forEach(reason -> premises.addAll(reason.premises));
            if (premises.isEmpty()) {
                logRefutation(cycle);
                return false;
            }
            pending.addFirst(reverseLatest(premises, cycle));
        }
        return true;
    }

    private WriteOrder reverseLatest(Set<WriteOrder> guesses, List<Reasoned<WriteOrder>> cycle) {
        WriteOrder latest = Collections.max(guesses, Comparator.comparingLong(guess -> guess.number));
        for (WriteOrder consequence : latest.consequences) {
            consequence.withdrawn = true;
            remove(consequence);
        }
        latest.consequences.clear();
        guesses.remove(latest);
        WriteOrder reversed = new WriteOrder(latest.second, latest.first, orders++);
        guesses.forEach(reversed::restOn);
        reversed.otherwise = cycle;
        return reversed;
    }

    /** Adds all that follows from an order, or else nothing, and returns a cycle. */
    private List<Reasoned<WriteOrder>> add(WriteOrder writes) {
        for (Dependency dependency : implied(writes)) {
            List<Reasoned<WriteOrder>> cycle = order.add(dependency, writes);
            if (!cycle.isEmpty()) {
                remove(writes);
                return tightened(cycle);
            }
        }
        return List.of();
    }

    private List<Reasoned<WriteOrder>> tightened(List<Reasoned<WriteOrder>> cycle) {
        Map<Dependency, Reasoned<WriteOrder>> edges = new LinkedHashMap<>();
        cycle.forEach(edge -> edges.put(edge.dependency(), edge));
        return dependencies.tightened(List.copyOf(edges.keySet())).stream()
                .map(each -> edges.getOrDefault(each, new Reasoned<>(each, null)))
                .toList();
    }

    private void remove(WriteOrder writes) {
        implied(writes).forEach(dependency -> order.remove(dependency, writes));
    }

    private List<Dependency> implied(WriteOrder writes) {
        int writer = table.owner(writes.second);
        List<Dependency> all = new ArrayList<>();
        all.add(new Dependency(
                DependencyKind.WW, table.owner(writes.first), writer, writes.first, writes.second, List.of()));
        for (int read : dependencies.readers(writes.first)) {
            if (table.owner(read) != writer) {
                all.add(new Dependency(DependencyKind.RW, table.owner(read), writer, read, writes.second, List.of()));
            }
        }
        return all;
    }

    /** Each order on the last cycle has another cycle against its reverse. Shows the first that is easy to follow: its writes agree
     * with real time, and a read has a part in it. */
    private void logRefutation(List<Reasoned<WriteOrder>> last) {
        List<Dependency> cycle = Stream.concat(Stream.of(last), reasons(last).map(reason -> reason.otherwise))
                .max(Comparator.comparing(this::followsRealTime)
                        .thenComparing(each -> DependencyKind.RW.countIn(explained(each, last)) > 0))
                .map(each -> explained(each, last))
                .orElseThrow();
        AnomalyKind kind = AnomalyKind.of(cycle);
        // The order of the writes follows from this level, so the cycle says nothing against a weaker one.
        log.add(
                switch (level) {
                    case STRICT_SERIALIZABLE -> kind.withRealTime();
                    case SERIALIZABLE -> AnomalyKind.G2_ITEM;
                    default -> kind == AnomalyKind.G_NONADJACENT ? kind : AnomalyKind.G_SINGLE;
                },
                cycle);
    }

    private boolean followsRealTime(List<Reasoned<WriteOrder>> cycle) {
        return reasons(cycle)
                .noneMatch(writes -> table.endedBefore(table.owner(writes.second), table.owner(writes.first)));
    }

    private static Stream<WriteOrder> reasons(List<Reasoned<WriteOrder>> cycle) {
        return cycle.stream().flatMap(edge -> Stream.ofNullable(edge.reason()));
    }

    private static List<Dependency> explained(
            List<Reasoned<WriteOrder>> cycle, List<Reasoned<WriteOrder>> againstGuess) {
        return cycle.stream()
                .map(edge -> {
                    WriteOrder reason = edge.reason();
                    if (reason == null) {
                        return edge.dependency();
                    }
                    List<Reasoned<WriteOrder>> otherwise = reason.otherwise.isEmpty() ? againstGuess : reason.otherwise;
                    return edge.dependency()
                            .orElse(otherwise.stream().map(Reasoned::dependency).toList());
                })
                .toList();
    }
}
