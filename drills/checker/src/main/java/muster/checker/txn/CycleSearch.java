package muster.checker.txn;

import static muster.checker.search.Violation.ABSENT;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds short cycles in the graph of one level. If the graph has a cycle, the log gets one that rules out the level, whatever the effort;
 * only the search for further and shorter ones is bounded.
 */
final class CycleSearch {
    /** How many nodes may be visited after the first cycle. */
    private static final int EFFORT = 1_000_000;
    /** Cycles up to this length are counted, even if a shorter one is known. */
    private static final int SHORT = 4;

    private final DependencyTable dependencies;
    private final ConsistencyLevel level;
    private final boolean realTime;
    private final PrecedenceGraph graph;
    private final int[] components;
    /** For each node: the edge whose search reached it last, the edge by which it did, and after how many dependencies. */
    private final int[] reachedFor;

    private final int[] reachedBy;
    private final int[] distances;
    private final Set<List<Integer>> logged = new HashSet<>();
    private long visits;

    private CycleSearch(DependencyTable dependencies, ConsistencyLevel level, boolean realTime) {
        this.dependencies = dependencies;
        this.level = level;
        this.realTime = realTime;
        graph = new PrecedenceGraph(dependencies, level, realTime);
        components = graph.components();
        reachedFor = new int[graph.nodes()];
        Arrays.fill(reachedFor, ABSENT);
        reachedBy = new int[graph.nodes()];
        distances = new int[graph.nodes()];
    }

    /** Logs the cycles of each kind. A variant with real time is logged only if the same kind does not appear without. */
    static void findAll(DependencyTable dependencies, AnomalyLog log) {
        // A cycle in the graph of a weaker level, or without real time, is one in this graph too.
        for (ConsistencyLevel level : List.of(
                ConsistencyLevel.SERIALIZABLE,
                ConsistencyLevel.SNAPSHOT_ISOLATION,
                ConsistencyLevel.READ_COMMITTED,
                ConsistencyLevel.READ_UNCOMMITTED)) {
            CycleSearch timed = new CycleSearch(dependencies, level, true);
            if (IntStream.range(0, timed.components.length).allMatch(node -> timed.components[node] == node)) {
                return;
            }
            new CycleSearch(dependencies, level, false).find(log);
            timed.find(log);
        }
    }

    private void find(AnomalyLog log) {
        DependencyKind needed = switch (level) {
            case READ_UNCOMMITTED -> DependencyKind.WW;
            case READ_COMMITTED -> DependencyKind.WR;
            default -> DependencyKind.RW;
        };
        BitSet used = new BitSet();
        int longest = Integer.MAX_VALUE;
        for (int edge = 0; edge < dependencies.edges() && visits < EFFORT + 4L * graph.nodes(); edge++) {
            if (dependencies.kind(edge) != needed
                    || used.get(edge)
                    || !graph.leavesTransaction(edge)
                    || components[graph.from(edge)] != components[graph.to(edge)]) {
                continue;
            }
            List<Integer> path = shortestThrough(edge, longest);
            path.forEach(used::set);
            if (!path.isEmpty()) {
                List<Dependency> cycle = dependencies.tightened(firstLoop(graph.along(path)));
                longest = add(cycle, log) ? Math.max(SHORT, cycle.size() - 1) : longest;
            }
        }
    }

    /** Logs a cycle, and returns true, unless it belongs to the search of another graph. */
    private boolean add(List<Dependency> cycle, AnomalyLog log) {
        AnomalyKind kind = AnomalyKind.of(cycle);
        boolean weaker =
                Stream.of(ConsistencyLevel.values()).anyMatch(other -> !other.implies(level) && kind.rulesOut(other));
        if (weaker || (realTime && (log.has(kind) || DependencyKind.REALTIME.countIn(cycle) == 0))) {
            return false;
        }
        if (logged.add(cycle.stream().map(Dependency::from).sorted().toList())) {
            log.add(realTime ? kind.withRealTime() : kind, cycle);
        }
        return true;
    }

    /** Searches breadth first, where junctions add no length. Returns the edges from the given one on; none if the cycle is too long. */
    private List<Integer> shortestThrough(int first, int longest) {
        int goal = graph.from(first);
        Deque<Integer> queue = new ArrayDeque<>();
        reach(first, first, 1, queue);
        while (!queue.isEmpty() && reachedFor[goal] != first) {
            int node = queue.removeFirst();
            for (int i = 0; i < graph.degree(node); i++) {
                int edge = graph.edge(node, i);
                int next = graph.to(edge);
                int distance = distances[node] + (graph.leavesTransaction(edge) ? 1 : 0);
                if (components[next] == components[goal]
                        && distance <= longest
                        && (reachedFor[next] != first || distance < distances[next])) {
                    reach(first, edge, distance, queue);
                }
            }
        }
        List<Integer> path = new ArrayList<>();
        if (reachedFor[goal] == first) {
            for (int edge = reachedBy[goal]; edge != first; edge = reachedBy[graph.from(edge)]) {
                path.add(edge);
            }
            path.add(first);
        }
        return path.reversed();
    }

    private void reach(int first, int edge, int distance, Deque<Integer> queue) {
        int node = graph.to(edge);
        visits++;
        reachedFor[node] = first;
        reachedBy[node] = edge;
        distances[node] = distance;
        if (graph.leavesTransaction(edge)) {
            queue.addLast(node);
        } else {
            queue.addFirst(node);
        }
    }

    /** A path may pass a transaction's commit and later its snapshot. The part between them is a cycle by itself. */
    private static List<Dependency> firstLoop(List<Dependency> walk) {
        Map<Integer, Integer> leftAt = new HashMap<>();
        for (int i = 0; ; i++) {
            leftAt.put(walk.get(i).from(), i);
            Integer start = leftAt.get(walk.get(i).to());
            if (start != null) {
                return walk.subList(start, i + 1);
            }
        }
    }
}
