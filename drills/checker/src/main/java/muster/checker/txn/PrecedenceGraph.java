package muster.checker.txn;

import static muster.checker.search.Violation.ABSENT;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The dependencies that a level respects, as a graph that must have no cycle. Under snapshot isolation a transaction is two nodes, its
 * snapshot and its commit: a missed write only puts the reader's snapshot before the writer's commit, so two in a row form no path.
 */
final class PrecedenceGraph {
    private final DependencyTable dependencies;
    private final int transactions;
    /** What to add to a transaction to get the node of its snapshot; 0 if that is its commit. */
    private final int snapshotOffset;

    private final int nodes;
    private final IndexGroups outgoing;

    PrecedenceGraph(DependencyTable dependencies, ConsistencyLevel level, boolean realTime) {
        this.dependencies = dependencies;
        transactions = dependencies.transactions().size();
        int snapshots = level == ConsistencyLevel.SNAPSHOT_ISOLATION ? transactions : 0;
        snapshotOffset = snapshots == 0 ? 0 : dependencies.nodes();
        nodes = dependencies.nodes() + snapshots;
        outgoing = new IndexGroups(nodes, dependencies.edges() + snapshots, edge -> {
            boolean respected = isInner(edge)
                    || switch (dependencies.kind(edge)) {
                        case WW -> true;
                        case WR -> level.implies(ConsistencyLevel.READ_COMMITTED);
                        case RW -> level.implies(ConsistencyLevel.SNAPSHOT_ISOLATION);
                        case REALTIME -> realTime;
                    };
            return respected ? from(edge) : ABSENT;
        });
    }

    int nodes() {
        return nodes;
    }

    int degree(int node) {
        return outgoing.size(node);
    }

    int edge(int node, int place) {
        return outgoing.get(node, place);
    }

    /** True for the edge from a snapshot to its own commit. */
    private boolean isInner(int edge) {
        return edge >= dependencies.edges();
    }

    /** True if an edge is the first of a dependency, so that it counts for the length of a cycle. */
    boolean leavesTransaction(int edge) {
        return !isInner(edge) && dependencies.from(edge) < transactions;
    }

    int from(int edge) {
        return isInner(edge)
                ? snapshot(edge - dependencies.edges())
                : tail(dependencies.kind(edge), dependencies.from(edge));
    }

    int to(int edge) {
        return isInner(edge) ? edge - dependencies.edges() : head(dependencies.kind(edge), dependencies.to(edge));
    }

    /** The node at which a dependency leaves a transaction. */
    int tail(DependencyKind kind, int transaction) {
        return kind == DependencyKind.RW ? snapshot(transaction) : transaction;
    }

    /** The node at which a dependency reaches a transaction. */
    int head(DependencyKind kind, int transaction) {
        return kind == DependencyKind.RW ? transaction : snapshot(transaction);
    }

    int snapshot(int transaction) {
        return transaction < transactions ? transaction + snapshotOffset : transaction;
    }

    /** The transaction of a node; absent for a junction. */
    int transaction(int node) {
        if (node >= dependencies.nodes()) {
            return node - snapshotOffset;
        }
        return node < transactions ? node : ABSENT;
    }

    /** Returns the dependencies along a path from one transaction to another. */
    List<Dependency> along(Iterable<Integer> path) {
        List<Dependency> found = new ArrayList<>();
        int first = ABSENT;
        for (int edge : path) {
            first = leavesTransaction(edge) ? edge : first;
            if (!isInner(edge) && dependencies.to(edge) < transactions) {
                found.add(dependencies.joining(first, edge));
            }
        }
        return found;
    }

    /** Names each node's strongly connected component by one of its nodes: Tarjan's algorithm, without recursion. */
    int[] components() {
        int[] components = new int[nodes];
        Arrays.fill(components, ABSENT);
        int[] numbers = new int[nodes];
        int[] lowest = new int[nodes];
        int[] tried = new int[nodes];
        int[] path = new int[nodes];
        int[] open = new int[nodes];
        int visited = 0;
        int opened = 0;
        for (int root = 0; root < nodes; root++) {
            path[0] = root;
            for (int depth = numbers[root] == 0 ? 0 : -1; depth >= 0; ) {
                int node = path[depth];
                if (numbers[node] == 0) {
                    numbers[node] = ++visited;
                    lowest[node] = visited;
                    open[opened++] = node;
                }
                if (tried[node] == degree(node)) {
                    while (lowest[node] == numbers[node] && components[node] == ABSENT) {
                        components[open[--opened]] = node;
                    }
                    depth--;
                    continue;
                }
                int next = to(edge(node, tried[node]));
                if (numbers[next] == 0) {
                    path[++depth] = next;
                } else {
                    lowest[node] = components[next] == ABSENT ? Math.min(lowest[node], lowest[next]) : lowest[node];
                    tried[node]++;
                }
            }
        }
        return components;
    }
}
