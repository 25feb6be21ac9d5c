package muster.workloads.node;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.check.Quantities;

/**
 * How long the elements of a set took from their request until every node had them. Only reads show that, so each time lies between the
 * last read that missed the element, which is Maelstrom's stable latency, and the first one on each node that had it.
 *
 * @param median the time of the median element, as an interval
 * @param longest the time of the slowest element, as an interval
 */
record ElementSpread(String median, String longest) {

    private record Read(Operation call, Set<String> elements) {}

    /**
     * Measures the acknowledged elements that every node had in the end; empty if there are none.
     *
     * @param reads the answered reads, in the order of sending
     */
    static Optional<ElementSpread> of(List<Operation> added, List<Operation> reads) {
        Collection<List<Read>> byNode = reads.stream()
                .map(read -> new Read(read, NodeSet.elements(read)))
                .collect(Collectors.groupingBy(read -> read.call().endpoint()))
                .values();
        List<Interval> times = added.stream()
                .filter(add -> add.outcome().acknowledged() && !byNode.isEmpty())
                .flatMap(add -> untilEverywhere(add, byNode).stream())
                .toList();
        if (times.isEmpty()) {
            return Optional.empty();
        }
        long[] least = times.stream().mapToLong(Interval::fromNanos).sorted().toArray();
        long[] most = times.stream().mapToLong(Interval::toNanos).sorted().toArray();
        int middle = times.size() / 2;
        int last = times.size() - 1;
        return Optional.of(new ElementSpread(
                Quantities.between(least[middle], most[middle]), Quantities.between(least[last], most[last])));
    }

    private static Optional<Interval> untilEverywhere(Operation add, Collection<List<Read>> byNode) {
        long missed = add.sentNanos();
        long had = add.sentNanos();
        for (List<Read> reads : byNode) {
            int first = reads.size();
            while (first > 0 && reads.get(first - 1).elements().contains(add.argument())) {
                first--;
            }
            if (first == reads.size()) {
                return Optional.empty();
            }
            had = Math.max(had, reads.get(first).call().doneNanos());
            missed = first == 0
                    ? missed
                    : Math.max(missed, reads.get(first - 1).call().sentNanos());
        }
        return Optional.of(new Interval(missed - add.sentNanos(), had - add.sentNanos()));
    }
}
