package muster.workloads.node;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.check.Quantities;
import muster.engine.check.node.FaultPeriod;
import muster.engine.evidence.Evidence;

/**
 * How long the elements of a set took from their request until every node had them. Only reads show that, so each time lies between the
 * last read that missed the element, which is Maelstrom's stable latency, and the first one on each node that had it.
 *
 * @param medianNanos the time of the median element, as an interval
 * @param longestNanos the time of the slowest element, as an interval
 */
record ElementSpread(Interval medianNanos, Interval longestNanos) {
    String median() {
        return Quantities.between(medianNanos.fromNanos(), medianNanos.toNanos());
    }

    String longest() {
        return Quantities.between(longestNanos.fromNanos(), longestNanos.toNanos());
    }

    private record Read(Operation call, BitSet elements) {
        /** Large enough for any run, and small enough for a bit each. */
        private static final int MOST_ELEMENTS = 10_000_000;

        /** The reads of 25 nodes have a million elements, too many to keep as texts. Another check refuses what is no integer. */
        static Read of(Operation call) {
            BitSet elements = new BitSet();
            int number = -1;
            for (char next : call.result().orElse("").toCharArray()) {
                if (next >= '0' && next <= '9') {
                    number = Math.min(MOST_ELEMENTS, Math.max(0, number) * 10 + next - '0');
                } else if (number >= 0) {
                    elements.set(number, number < MOST_ELEMENTS);
                    number = -1;
                }
            }
            return new Read(call, elements);
        }
    }

    /** Measures a run. If it delays all links, only the elements that spread under that delay count. */
    static Optional<ElementSpread> of(Evidence evidence, String adds) {
        Interval time = allDelayed(evidence).orElseGet(() -> new Interval(0, Long.MAX_VALUE));
        return of(
                NodeWorkload.calls(evidence, adds).stream()
                        .filter(add -> time.fromNanos() <= add.sentNanos() && add.sentNanos() <= time.toNanos())
                        .toList(),
                NodeSet.reads(evidence));
    }

    /** The time in which the messages of every node were delayed, if the run has that fault and no other. */
    static Optional<Interval> allDelayed(Evidence evidence) {
        List<FaultPeriod> faults = FaultPeriod.of(evidence);
        if (faults.size() != 1
                || !faults.getFirst().fault().equals("delay")
                || faults.getFirst().members().size()
                        < evidence.facts().members().size()) {
            return Optional.empty();
        }
        long from = evidence.faults().stream()
                .flatMap(fault -> Stream.ofNullable(fault.injected()))
                .mapToLong(Interval::toNanos)
                .max()
                .orElseThrow();
        return Optional.of(new Interval(from, faults.getFirst().untilNanos()));
    }

    /**
     * Measures the acknowledged elements that every node had in the end; empty if there are none.
     *
     * @param reads the answered reads, in the order of sending
     */
    static Optional<ElementSpread> of(List<Operation> added, List<Operation> reads) {
        Collection<List<Read>> byNode = reads.stream()
                .map(Read::of)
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
        return Optional.of(
                new ElementSpread(new Interval(least[middle], most[middle]), new Interval(least[last], most[last])));
    }

    private static Optional<Interval> untilEverywhere(Operation add, Collection<List<Read>> byNode) {
        int element = Integer.parseInt(Objects.requireNonNull(add.argument()));
        long missed = add.sentNanos();
        long had = add.sentNanos();
        for (List<Read> reads : byNode) {
            int first = reads.size();
            while (first > 0 && reads.get(first - 1).elements().get(element)) {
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
