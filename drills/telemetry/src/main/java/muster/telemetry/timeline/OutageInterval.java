package muster.telemetry.timeline;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * A period without an acknowledged write that is longer than ordinary jitter. Muster's own delays are subtracted, because a response that
 * this process read late had arrived earlier.
 *
 * @param at the interval from the last acknowledgement before the outage to the first one after it, since the start of the run
 * @param attempts the number of writes that were sent during the outage
 * @param over false if no later write was acknowledged; the interval then ends with the last write that was sent
 */
public record OutageInterval(Interval at, long attempts, boolean over) {

    /** Returns the outages of one store in chronological order. */
    public static List<OutageInterval> of(Evidence evidence) {
        OperationList calls = evidence.calls();
        long from = evidence.stepsBeginNanos();
        OperationList writes = calls.where(index -> calls.mutates(index) && calls.sentNanos(index) >= from);
        if (writes.isEmpty()) {
            return List.of();
        }
        long[] sent = sorted(IntStream.range(0, writes.size()).mapToLong(writes::sentNanos));
        long[] acknowledged = sorted(
                IntStream.range(0, writes.size()).filter(writes::acknowledged).mapToLong(writes::returnNanos));
        long shortest = evidence.facts().prediction().shortestOutage().toNanos();
        List<OutageInterval> outages = new ArrayList<>();
        long last = sent[0];
        for (long next : acknowledged) {
            if (next - last > shortest && next - last - evidence.stallNanosAt(next) > shortest) {
                outages.add(new OutageInterval(new Interval(last, next), between(sent, last, next), true));
            }
            last = next;
        }
        long end = sent[sent.length - 1];
        if (end - last > shortest) {
            outages.add(new OutageInterval(new Interval(last, end), between(sent, last, end), false));
        }
        return outages;
    }

    private static long[] sorted(LongStream moments) {
        return moments.sorted().toArray();
    }

    private static long between(long[] sent, long from, long to) {
        return Arrays.stream(sent).filter(nanos -> nanos > from && nanos <= to).count();
    }
}
