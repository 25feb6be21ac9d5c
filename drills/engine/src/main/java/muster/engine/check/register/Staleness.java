package muster.engine.check.register;

import java.util.List;
import java.util.function.IntPredicate;
import muster.engine.call.Operation;
import muster.engine.history.OperationList;
import org.jspecify.annotations.Nullable;

/**
 * The staleness of the reads of one kind. The staleness of a read is the time from the earliest return of a certainly newer write to the
 * sending of the read. A write is certainly newer if it was sent after the returned value was known to exist.
 *
 * @param reads the number of reads that returned a value
 * @param stale the number of stale reads
 * @param p99Nanos the staleness at the 99th percentile of all reads
 * @param mostNanos the highest staleness
 */
public record Staleness(long reads, long stale, long p99Nanos, long mostNanos) {

    /**
     * The staleness of one read.
     *
     * @param newer the certainly newer write that returned first; null if the read was not stale
     * @param nanos the staleness; 0 if the read was not stale
     */
    public record Stale(Operation read, @Nullable Operation newer, long nanos) {}

    /** Returns the staleness of the reads of one kind in a history. */
    public static Staleness of(List<Operation> history, Operation.Kind kind) {
        return of(each(history, kind));
    }

    /** Summarizes the staleness of several reads. */
    public static Staleness of(StaleReads reads) {
        long[] stale = reads.sortedNanos();
        if (stale.length == 0) {
            return new Staleness(0, 0, 0, 0);
        }
        int fresh = 0;
        while (fresh < stale.length && stale[fresh] == 0) {
            fresh++;
        }
        return new Staleness(
                stale.length,
                stale.length - fresh,
                stale[(int) Math.ceil(stale.length * 0.99) - 1],
                stale[stale.length - 1]);
    }

    /** Returns the staleness of each read of one kind that returned a value. */
    public static StaleReads each(List<Operation> history, Operation.Kind kind) {
        OperationList all = OperationList.of(history);
        OperationList onRegisters = all.where(index -> all.kind(index).onRegister());
        OperationList calls = onRegisters.sorted(onRegisters::keyNumber);
        IntPredicate wanted = index -> calls.kind(index) == kind && calls.acknowledged(index);
        OperationList reads = calls.where(wanted);
        long[] newer = new long[reads.size()];
        long[] nanos = new long[newer.length];
        int next = 0;
        for (OperationList register : calls.byKey()) {
            next = each(register, kind, newer, nanos, next);
        }
        return new StaleReads(all, reads, newer, nanos);
    }

    /**
     * @return the index of the first read of the next register
     */
    private static int each(OperationList ops, Operation.Kind kind, long[] newer, long[] nanos, int first) {
        WrittenValues values = new WrittenValues(ops);
        OperationList wrote = ops.where(ops::wrote);
        OperationList writes = wrote.sorted(wrote::sentNanos);
        int[] earliest = earliestReturns(writes);
        int next = first;
        for (int index = 0; index < ops.size(); index++) {
            if (ops.kind(index) != kind || !ops.acknowledged(index)) {
                continue;
            }
            int after = firstAfter(writes, values.visibleSinceNanos(index));
            int write = after == writes.size() ? -1 : earliest[after];
            boolean stale = write >= 0 && writes.returnNanos(write) < ops.sentNanos(index);
            newer[next] = stale ? writes.id(write) : -1;
            nanos[next] = stale ? ops.sentNanos(index) - writes.returnNanos(write) : 0;
            next++;
        }
        return next;
    }

    /** For each index, returns the write that returned first among those from that index on. */
    private static int[] earliestReturns(OperationList writes) {
        int[] earliest = new int[writes.size()];
        for (int i = earliest.length - 1; i >= 0; i--) {
            boolean later = i + 1 < earliest.length && writes.returnNanos(earliest[i + 1]) < writes.returnNanos(i);
            earliest[i] = later ? earliest[i + 1] : i;
        }
        return earliest;
    }

    private static int firstAfter(OperationList writes, long nanos) {
        int low = 0;
        int high = writes.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (writes.sentNanos(middle) > nanos) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
