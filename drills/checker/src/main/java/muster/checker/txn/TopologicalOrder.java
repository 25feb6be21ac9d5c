package muster.checker.txn;

import static muster.checker.search.Violation.ABSENT;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import muster.checker.search.IndexSort;
import org.jspecify.annotations.Nullable;

/**
 * An order of a graph's nodes that stays topological while dependencies are added and removed. An addition moves only nodes between its
 * two ends (Marchetti-Spaccamela, Nanni and Rohnert, 1996).
 *
 * @param <R> the reason for an added dependency
 */
final class TopologicalOrder<R> {
    /** A dependency on a cycle, with its reason if it was added. */
    record Reasoned<R>(Dependency dependency, @Nullable R reason) {}

    private final PrecedenceGraph graph;
    private final IntConsumer moved;
    private final int[] positions;
    private final int[] nodes;
    private final List<List<Reasoned<R>>> added;
    /** For each node that the current search has reached: the node before it, and which of that node's edges leads here. */
    private final int[] parents;

    private final int[] parentEdges;
    private final int[] reached;
    /** How many nodes the last search has reached. */
    private int count;

    private long work;

    /**
     * @param graph without a cycle
     * @param rank of two nodes that may come next, the one with the lower rank does
     * @param moved is told each node that an addition has put behind others
     */
    TopologicalOrder(PrecedenceGraph graph, IntUnaryOperator rank, IntConsumer moved) {
        this.graph = graph;
        this.moved = moved;
        positions = new int[graph.nodes()];
        nodes = new int[graph.nodes()];
        added = new ArrayList<>(Collections.nCopies(graph.nodes(), List.of()));
        parents = new int[graph.nodes()];
        Arrays.fill(parents, ABSENT);
        parentEdges = new int[graph.nodes()];
        reached = new int[graph.nodes()];
        sort(rank);
    }

    private void sort(IntUnaryOperator rank) {
        int[] waiting = new int[nodes.length];
        for (int node = 0; node < nodes.length; node++) {
            for (int i = 0; i < graph.degree(node); i++) {
                waiting[successor(node, i)]++;
            }
        }
        // Only the nodes that had to wait beyond their turn pass through the heap.
        Queue<Integer> ready = new PriorityQueue<>(Comparator.comparingInt(rank::applyAsInt));
        BitSet due = new BitSet();
        int position = 0;
        for (int turn : IndexSort.of(nodes.length, rank::applyAsInt)) {
            due.set(turn);
            if (waiting[turn] == 0) {
                ready.add(turn);
            }
            while (!ready.isEmpty()) {
                int node = ready.remove();
                place(node, position++);
                for (int i = 0; i < graph.degree(node); i++) {
                    int next = successor(node, i);
                    if (--waiting[next] == 0 && due.get(next)) {
                        ready.add(next);
                    }
                }
            }
        }
    }

    int position(int node) {
        return positions[node];
    }

    /** How many nodes all additions have looked at. */
    long work() {
        return work;
    }

    /** Adds a dependency and returns nothing, or else returns the cycle that it would close. */
    List<Reasoned<R>> add(Dependency dependency, R reason) {
        int tail = tail(dependency);
        int head = head(dependency);
        Reasoned<R> edge = new Reasoned<>(dependency, reason);
        if (positions[head] < positions[tail]) {
            List<Reasoned<R>> cycle = search(head, tail, true);
            if (!cycle.isEmpty()) {
                // A path without added dependencies blames none of them by chance.
                List<Reasoned<R>> certain = search(head, tail, false);
                return Stream.concat((certain.isEmpty() ? cycle : certain).stream(), Stream.of(edge))
                        .toList();
            }
            moveReachedBack(positions[head], positions[tail]);
        }
        if (added.get(tail).isEmpty()) {
            added.set(tail, new ArrayList<>(2));
        }
        added.get(tail).add(edge);
        return List.of();
    }

    /** Removes a dependency if it was added for this reason. */
    void remove(Dependency dependency, R reason) {
        List<Reasoned<R>> edges = added.get(tail(dependency));
        if (!edges.isEmpty()) {
            edges.removeIf(edge -> reason.equals(edge.reason()));
        }
    }

    /** Marks what follows from one node up to the position of another, breadth first, and returns the path if there is one. */
    private List<Reasoned<R>> search(int start, int goal, boolean overAdded) {
        while (count > 0) {
            parents[reached[--count]] = ABSENT;
        }
        reached[count++] = start;
        parents[start] = start;
        for (int at = 0; at < count && parents[goal] == ABSENT; at++) {
            int node = reached[at];
            for (int i = 0;
                    i < graph.degree(node) + (overAdded ? added.get(node).size() : 0);
                    i++) {
                int next = successor(node, i);
                work++;
                if (parents[next] == ABSENT && positions[next] <= positions[goal]) {
                    parents[next] = node;
                    parentEdges[next] = i;
                    reached[count++] = next;
                }
            }
        }
        return parents[goal] == ABSENT ? List.of() : path(start, goal);
    }

    private List<Reasoned<R>> path(int start, int goal) {
        List<Reasoned<R>> backwards = new ArrayList<>();
        Deque<Integer> edges = new ArrayDeque<>();
        for (int node = goal; node != start; node = parents[node]) {
            int parent = parents[node];
            if (parentEdges[node] >= graph.degree(parent)) {
                backwards.add(added.get(parent).get(parentEdges[node] - graph.degree(parent)));
                continue;
            }
            edges.addFirst(graph.edge(parent, parentEdges[node]));
            if (graph.transaction(parent) != ABSENT) {
                graph.along(edges).forEach(dependency -> backwards.add(new Reasoned<>(dependency, null)));
                edges.clear();
            }
        }
        return backwards.reversed();
    }

    private void moveReachedBack(int from, int to) {
        count = 0;
        for (int position = from; position <= to; position++) {
            if (parents[nodes[position]] == ABSENT) {
                place(nodes[position], position - count);
            } else {
                reached[count++] = nodes[position];
            }
        }
        for (int i = 0; i < count; i++) {
            place(reached[i], to - count + 1 + i);

            moved.accept(reached[i]);
        }
        work += to - from;
    }

    private void place(int node, int position) {
        nodes[position] = node;
        positions[node] = position;
    }

    private int successor(int node, int index) {
        int own = graph.degree(node);
        return index < own
                ? graph.to(graph.edge(node, index))
                : head(added.get(node).get(index - own).dependency());
    }

    private int tail(Dependency dependency) {
        return graph.tail(dependency.kind(), dependency.from());
    }

    private int head(Dependency dependency) {
        return graph.head(dependency.kind(), dependency.to());
    }
}
