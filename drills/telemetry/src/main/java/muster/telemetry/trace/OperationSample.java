package muster.telemetry.trace;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import muster.engine.call.Operation;
import muster.engine.check.register.StaleReads;
import muster.engine.check.register.Staleness;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * A sample of calls for the trace. It includes failed calls, calls with an unknown outcome, slow calls, and stale local reads with the
 * writes that they missed. The rest are ordinary calls. If a kind has too many calls, the sample is spread evenly over them.
 *
 * @param calls the calls, in the order in which they were sent
 * @param missed for each stale local read, the ID of the write that it missed; {@code calls} contains both
 * @param notable the number of all failed, unknown and slow calls, including those that are not in the sample
 */
record OperationSample(List<Operation> calls, Map<Long, Long> missed, int notable) {

    /**
     * Selects the sample from the calls to one store.
     *
     * @param evidence the evidence for the store
     * @param limit the maximum size of the sample
     */
    static OperationSample of(Evidence evidence, int limit) {
        OperationList calls = evidence.calls();
        long slow = evidence.facts().prediction().shortestOutage().toNanos();
        int[] notable = IntStream.range(0, calls.size())
                .filter(index -> !calls.answered(index) || calls.doneNanos(index) - calls.dueNanos(index) > slow)
                .toArray();
        TreeSet<Long> chosen = new TreeSet<>();
        Map<Long, Long> missed = new HashMap<>();
        StaleReads reads = Staleness.each(calls, Operation.Kind.LOCAL_READ);
        int[] stale = IntStream.range(0, reads.size())
                .filter(index -> reads.get(index).newer() != null)
                .toArray();
        for (int index : spread(stale, limit / 10)) {
            Staleness.Stale read = reads.get(index);
            Operation write = read.newer();
            if (write != null) {
                missed.put(read.read().id(), write.id());
                chosen.add(read.read().id());
                chosen.add(write.id());
            }
        }
        for (int index : spread(notable, limit / 2)) {
            chosen.add(calls.id(index));
        }
        int[] all = IntStream.range(0, calls.size()).toArray();
        for (int index : spread(all, limit - chosen.size())) {
            chosen.add(calls.id(index));
        }
        List<Operation> sample = new ArrayList<>();
        chosen.forEach(id -> calls.find(id).ifPresent(sample::add));
        return new OperationSample(sample, missed, notable.length);
    }

    /** Returns at most {@code most} elements, spread evenly and including the first one. */
    private static int[] spread(int[] places, int most) {
        int count = Math.clamp(most, 0, places.length);
        return IntStream.range(0, count)
                .map(i -> places[(int) ((long) i * places.length / count)])
                .toArray();
    }
}
