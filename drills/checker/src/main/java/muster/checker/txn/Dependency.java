package muster.checker.txn;

import java.util.List;

/**
 * One transaction that must come before another.
 *
 * @param fromStep the step of the first that shows it; absent for real time
 * @param toStep the same for the second
 * @param otherwise if it rests on an order of two writes that no read shows: the cycle that the other order leads to
 */
record Dependency(DependencyKind kind, int from, int to, int fromStep, int toStep, List<Dependency> otherwise) {
    Dependency orElse(List<Dependency> cycle) {
        return new Dependency(kind, from, to, fromStep, toStep, cycle);
    }
}
