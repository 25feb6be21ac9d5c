package muster.engine.check;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import muster.checker.search.IndexSort;
import muster.checker.search.LongIntMap;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.check.register.ObservedValues;
import muster.engine.check.register.WrittenValues;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import muster.engine.history.RecoveredWrites;
import org.jspecify.annotations.Nullable;

/**
 * Compares the store's own order of the writes, etcd's revision or PostgreSQL's LSN, with real time. That finds what values alone cannot
 * show, such as a write that was acknowledged first and took effect last, and that nobody read. It trusts the store's positions, so it adds
 * to the check of the values and never replaces it.
 *
 * <p>Only positions of one term or timeline are compared, because a failover may reuse positions. A write that the store has lost has no
 * position. A store that reports no term, such as the Kubernetes API, promises no order of its versions.
 */
final class StoreOrder {
    private static final int NONE = LongIntMap.NONE;

    private final Evidence evidence;
    private final OperationList calls;
    /** For each call: the write whose value it wrote or read. A value that was written twice names none. */
    private final int[] writes;

    private final int[] bySending;
    private final int[] byReturn;

    private StoreOrder(Evidence evidence, OperationList calls) {
        this.evidence = evidence;
        this.calls = calls;
        writes = writes(calls);
        bySending = IndexSort.of(calls.size(), calls::sentNanos);
        byReturn = IndexSort.of(calls.size(), calls::returnNanos);
    }

    /** Returns the first call that the store ordered before one that had already returned when it was sent. */
    static Optional<Verdict> violation(Evidence evidence) {
        OperationList all = evidence.calls();
        OperationList calls = all.where(
                index -> all.kind(index).onRegister() && !all.kind(index).local() && !all.refused(index));
        StoreOrder order = new StoreOrder(evidence, calls);
        RecoveredWrites stored = evidence.state();
        Optional<Verdict> answered = order.sweep(
                "the answers",
                write -> calls.wrote(write) && (!evidence.readBack() || stored.has(calls, write))
                        ? ObservedValues.stamp(calls.get(write))
                        : null);
        return answered.or(() -> order.sweep("the read-back", write -> {
            int row = stored.indexOf(calls, write);
            return row < 0 ? null : stored.stamp(row);
        }));
    }

    private Optional<Verdict> sweep(String source, IntFunction<@Nullable LogPosition> stamps) {
        int[] epochs = new int[calls.size()];
        long[] positions = new long[calls.size()];
        for (int index = 0; index < calls.size(); index++) {
            LogPosition stamp = calls.mutates(index) ? stamps.apply(index) : null;
            epochs[index] = stamp == null ? 0 : Math.clamp(stamp.epoch(), 0, Integer.MAX_VALUE);
            positions[index] = stamp == null ? 0 : stamp.position();
        }
        // The returned call with the highest position: for each epoch, and for each register.
        LongIntMap newestOfEpoch = new LongIntMap(4);
        LongIntMap newestOfKey = new LongIntMap(16);
        int returned = 0;
        for (int call : bySending) {
            for (; calls.returnNanos(byReturn[returned]) < calls.sentNanos(call); returned++) {
                int earlier = byReturn[returned];
                int write = write(earlier);
                if (write != NONE && epochs[write] > 0) {
                    int ofEpoch = newestOfEpoch.get(epochs[write]);
                    if (ofEpoch == NONE || positions[write] > positions[write(ofEpoch)]) {
                        newestOfEpoch.put(epochs[write], earlier);
                    }
                    int ofKey = newestOfKey.get(calls.keyNumber(earlier));
                    if (ofKey == NONE
                            || epochs[write] != epochs[write(ofKey)]
                            || positions[write] > positions[write(ofKey)]) {
                        newestOfKey.put(calls.keyNumber(earlier), earlier);
                    }
                }
            }
            int write = write(call);
            if (write == NONE || epochs[write] == 0) {
                continue;
            }
            // A read returns the value of an old write with every right, unless its own register has a newer one.
            int newest = write == call ? newestOfEpoch.get(epochs[write]) : newestOfKey.get(calls.keyNumber(call));
            if (newest != NONE
                    && epochs[write(newest)] == epochs[write]
                    && positions[write(newest)] > positions[write]) {
                return Optional.of(broken(newest, call, positions, source));
            }
        }
        return Optional.empty();
    }

    private static int[] writes(OperationList calls) {
        WrittenValues values = new WrittenValues(calls);
        return IntStream.range(0, calls.size())
                .map(call -> calls.wrote(call) || (calls.mutates(call) && calls.unknown(call))
                        ? call
                        : values.repeated() ? NONE : values.write(call))
                .toArray();
    }

    private int write(int call) {
        return writes[call];
    }

    private Verdict broken(int earlier, int later, long[] positions, String source) {
        Operation first = calls.get(earlier);
        Operation second = calls.get(later);
        String firstValue = calls.get(write(earlier)).argument();
        String secondValue = calls.get(write(later)).argument();
        String why =
                "%s = %s was %s %s before client %d %s %s = %s, but took effect after it: at position %d of the store's log against %d, by %s."
                        .formatted(
                                first.key(),
                                firstValue,
                                write(earlier) == earlier ? "acknowledged" : "read",
                                Quantities.length(second.sentNanos() - first.returnNanos()),
                                second.client(),
                                write(later) == later ? "sent" : "began the read that returned",
                                second.key(),
                                secondValue,
                                positions[write(earlier)],
                                positions[write(later)],
                                source);
        List<Operation> witness = IntStream.of(write(earlier), earlier, write(later), later)
                .distinct()
                .mapToObj(calls::get)
                .toList();
        return Verdict.Broken.ofCalls(evidence, "order of register " + first.key(), why, witness);
    }
}
