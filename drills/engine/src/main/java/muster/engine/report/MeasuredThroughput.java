package muster.engine.report;

import java.util.Optional;
import java.util.stream.IntStream;
import muster.engine.check.Quantities;
import muster.engine.drill.LoadSettings;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * How many writes a store acknowledged in a closed loop, without the warm-up. Muster's clients need processor time too, so the store's own
 * limit is higher where both share a machine.
 *
 * @param clients the number of clients, each with one write in flight
 * @param writes the acknowledged writes
 * @param nanos the time from the first write to the end of the last one, whatever their outcomes; positive
 */
public record MeasuredThroughput(int clients, long writes, long nanos) {

    /** Returns the throughput; empty for a load with a fixed rate, or if no write ended. */
    static Optional<MeasuredThroughput> of(LoadSettings workload, Evidence evidence) {
        if (!workload.closedLoop()) {
            return Optional.empty();
        }
        OperationList calls = evidence.stepCalls();
        OperationList writes =
                calls.where(index -> calls.kind(index).mutates() && calls.doneNanos(index) < Long.MAX_VALUE);
        long from = IntStream.range(0, writes.size())
                .mapToLong(writes::dueNanos)
                .min()
                .orElse(0);
        long to = IntStream.range(0, writes.size())
                .mapToLong(writes::doneNanos)
                .max()
                .orElse(0);
        return to > from
                ? Optional.of(new MeasuredThroughput(
                        workload.clients(), writes.where(writes::acknowledged).size(), to - from))
                : Optional.empty();
    }

    /** Returns the acknowledged writes per second. */
    public long perSecond() {
        return Math.round(writes * 1e9 / nanos);
    }

    String sentence() {
        return "Throughput: at least %s per second, with %d clients."
                .formatted(Quantities.count(perSecond(), "write"), clients);
    }
}
