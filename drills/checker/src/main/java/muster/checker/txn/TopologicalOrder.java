package muster.checker.txn;

import static muster.checker.search.Violation.ABSENT;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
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
        Queue<Long> ready = new PriorityQueue<>();
        IntConsumer release = node -> ready.add((long) rank.applyAsInt(node) << 32 | node);
        IntStream.range(0, nodes.length).filter(node -> waiting[node] == 0).forEach(release);
        for (int position = 0; position < nodes.length; position++) {
            int node = ready.remove().intValue();
            place(node, position);
            for (int i = 0; i < graph.degree(node); i++) {
                if (--waiting[successor(node, i)] == 0) {
                    release.accept(successor(node, i));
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
            int count = search(head, tail);
            if (parents[tail] != ABSENT) {
                List<Reasoned<R>> cycle = path(head, tail);
                cycle.add(edge);
                Arrays.stream(reached, 0, count).forEach(node -> parents[node] = ABSENT);
                return cycle;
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

    /** Marks what follows from one node up to the position of another, breadth first, and returns the number of those nodes. */
    private int search(int start, int goal) {
        int count = 0;
        reached[count++] = start;
        parents[start] = start;
        for (int at = 0; at < count && parents[goal] == ABSENT; at++) {
            int node = reached[at];
            for (int i = 0; i < graph.degree(node) + added.get(node).size(); i++) {
                int next = successor(node, i);
                work++;
                if (parents[next] == ABSENT && positions[next] <= positions[goal]) {
                    parents[next] = node;
                    parentEdges[next] = i;
                    reached[count++] = next;
                }
            }
        }
        return count;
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
        int count = 0;
        for (int position = from; position <= to; position++) {
            if (parents[nodes[position]] == ABSENT) {
                place(nodes[position], position - count);
            } else {
                reached[count++] = nodes[position];
            }
        }
        for (int i = 0; i < count; i++) {
            place(reached[i], to - count + 1 + i);
            parents[reached[i]] = ABSENT;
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
