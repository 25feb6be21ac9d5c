package muster.engine.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.Evidence.FaultRecord;
import muster.engine.history.OperationList;

/**
 * How long acknowledged writes took in a time in which no fault began or ended, from when they were due.
 *
 * @param faults those in force, such as "delay of m2"; empty if there were none
 * @param writes how many, at least {@link #NEEDED}
 */
record LatencyPeriod(String faults, int writes, long medianNanos, long p99Nanos) {

    /** Fewer say more about the load than about the store. */
    static final int NEEDED = 10;

    /** In their order. A period with too few writes is left out. */
    static List<LatencyPeriod> of(Evidence evidence) {
        List<FaultRecord> faults = evidence.faults().stream()
                .filter(fault -> fault.injected() != null)
                .toList();
        List<Interval> changes = faults.stream()
                .flatMap(fault -> Stream.of(beginning(fault), ending(fault)))
                .sorted(Comparator.comparingLong(Interval::fromNanos))
                .toList();
        List<LatencyPeriod> periods = new ArrayList<>();
        long since = evidence.stepsBeginNanos();
        for (Interval change : changes) {
            add(periods, evidence, faults, since, change.fromNanos());
            since = Math.max(since, change.toNanos());
        }
        add(periods, evidence, faults, since, evidence.stepsEndNanos());
        return periods;
    }

    private static Interval beginning(FaultRecord fault) {
        Interval command = Objects.requireNonNull(fault.injected());
        Interval proof = fault.verified();
        return proof == null ? command : new Interval(command.fromNanos(), proof.toNanos());
    }

    private static Interval ending(FaultRecord fault) {
        return Objects.requireNonNullElse(fault.recovered(), new Interval(Long.MAX_VALUE, Long.MAX_VALUE));
    }

    private static void add(
            List<LatencyPeriod> periods, Evidence evidence, List<FaultRecord> faults, long from, long to) {
        OperationList calls = evidence.calls();
        long[] latencies = IntStream.range(0, calls.size())
                .filter(index -> calls.mutates(index) && calls.acknowledged(index))
                .filter(index -> calls.sentNanos(index) >= from && calls.doneNanos(index) <= to)
                .mapToLong(index -> calls.doneNanos(index) - calls.dueNanos(index))
                .sorted()
                .toArray();
        if (latencies.length >= NEEDED) {
            String inForce = faults.stream()
                    .filter(fault ->
                            beginning(fault).toNanos() <= from && ending(fault).fromNanos() >= to)
                    .map(fault -> "%s of %s".formatted(fault.fault(), fault.member()))
                    .collect(Collectors.joining(", "));
            periods.add(new LatencyPeriod(
                    inForce,
                    latencies.length,
                    latencies[(latencies.length - 1) / 2],
                    latencies[(latencies.length - 1) * 99 / 100]));
        }
    }
}
