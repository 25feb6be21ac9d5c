package muster.checker.model;

import static muster.checker.search.Violation.ABSENT;

import java.util.Arrays;
import java.util.stream.IntStream;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.search.IndexSort;
import muster.checker.search.LongIntMap;
import muster.checker.search.Violation;
import org.jspecify.annotations.Nullable;

/**
 * Decides one register whose written values are unique, in O(n log n): the zone algorithm (Gibbons and Korach 1997; Golab, Li and Shah
 * 2011).
 *
 * <p>A <i>cluster</i> is the write of a value with its reads. As an extension of our own, clusters that compare-and-sets chain together form
 * one <i>block</i>. The <i>zone</i> of a block lies between the earliest end and the latest start of its calls; it is <i>forward</i> if that
 * end comes first. The register is linearizable exactly if no two forward zones overlap, and no other zone lies inside a forward one.
 */
final class ZoneCheck {
    private static final int INITIAL = 0;

    private final CallTable table;
    private final int[] calls;
    private final LongIntMap clusters;
    private final int[] writes;
    private int size = 1;
    private int[] firstRead = {};
    private int[] lastRead = {};
    private int[] next = {};
    /** True for each value that the register certainly had. */
    private boolean[] observed = {};

    private int[] earliest = {};
    private int[] latest = {};
    private int[] blockOfCluster = {};
    private int blocks;
    private long judged;

    private ZoneCheck(CallTable table, int[] calls, int initial, int writeCount) {
        this.table = table;
        this.calls = calls;
        clusters = new LongIntMap(writeCount + 1);
        clusters.put(initial, INITIAL);
        writes = new int[writeCount + 1];
        writes[INITIAL] = ABSENT;
    }

    /** Prepares the check of one register; null if a value may have been written twice. Mismatches are not judged. */
    static @Nullable ZoneCheck of(CallTable table, int[] calls, int initial) {
        int writeCount = 0;
        for (int call : calls) {
            writeCount += table.type(call) != CallType.READ && table.possible(call) ? 1 : 0;
        }
        ZoneCheck check = new ZoneCheck(table, calls, initial, writeCount);
        for (int call : calls) {
            if (table.type(call) != CallType.READ && table.possible(call)) {
                if (check.clusters.put(table.value(call), check.size) != LongIntMap.NONE) {
                    return null;
                }
                check.writes[check.size++] = call;
            }
        }
        return check;
    }

    /** The number of calls that certainly took effect, once {@link #violation} has found none. */
    long judged() {
        return judged;
    }

    /** Decides the register; null if it is linearizable. */
    @Nullable
    Violation violation() {
        firstRead = absent();
        lastRead = absent();
        next = absent();
        observed = new boolean[size];
        Violation violation = gatherReads();
        violation = violation == null ? chain() : violation;
        violation = violation == null ? formBlocks() : violation;
        return violation == null ? conflict() : violation;
    }

    private int[] absent() {
        int[] array = new int[size];
        Arrays.fill(array, ABSENT);
        return array;
    }

    private @Nullable Violation gatherReads() {
        for (int call : calls) {
            if (table.type(call) != CallType.READ || !table.ok(call)) {
                continue;
            }
            judged++;
            int cluster = clusters.get(table.value(call));
            if (cluster == LongIntMap.NONE) {
                return StaleReadScan.unwritten(table, calls, call, table.value(call));
            }
            observed[cluster] = true;
            if (firstRead[cluster] == ABSENT || table.end(call) < table.end(firstRead[cluster])) {
                firstRead[cluster] = call;
            }
            if (lastRead[cluster] == ABSENT || table.start(call) > table.start(lastRead[cluster])) {
                lastRead[cluster] = call;
            }
        }
        return null;
    }

    /** Links each compare-and-set that took effect to the value that it replaced, which the register therefore had too. */
    private @Nullable Violation chain() {
        int[] swaps = new int[size];
        int count = 0;
        for (int cluster = 1; cluster < size; cluster++) {
            observed[cluster] |= table.ok(writes[cluster]);
            if (observed[cluster] && swapped(cluster)) {
                swaps[count++] = cluster;
            }
        }
        for (int i = 0; i < count; i++) {
            int swap = writes[swaps[i]];
            int old = clusters.get(table.expected(swap));
            if (old == LongIntMap.NONE) {
                return StaleReadScan.unwritten(table, calls, swap, table.expected(swap));
            }
            if (next[old] != ABSENT) {
                return Violation.of(Violation.Type.REPLACED_TWICE, writes[next[old]], swap);
            }
            next[old] = swaps[i];
            if (!observed[old] && swapped(old)) {
                swaps[count++] = old;
            }
            observed[old] = true;
        }
        return null;
    }

    private boolean swapped(int cluster) {
        return cluster != INITIAL && table.type(writes[cluster]) == CallType.COMPARE_AND_SET;
    }

    private @Nullable Violation formBlocks() {
        earliest = absent();
        latest = absent();
        blockOfCluster = absent();
        for (int head = 0; head < size; head++) {
            if (head != INITIAL && (!observed[head] || swapped(head))) {
                continue;
            }
            for (int cluster = head; cluster != ABSENT; cluster = next[cluster]) {
                blockOfCluster[cluster] = blocks;
                judged += cluster == INITIAL ? 0 : 1;
                Violation reversal = append(writes[cluster], writes[cluster]);
                reversal = reversal == null ? append(firstRead[cluster], lastRead[cluster]) : reversal;
                if (reversal != null) {
                    return reversal;
                }
            }
            blocks++;
        }
        for (int cluster = 1; cluster < size; cluster++) {
            if (observed[cluster] && blockOfCluster[cluster] == ABSENT) {
                int first = cluster;
                IntStream others = IntStream.iterate(next[first], each -> each != first, each -> next[each]);
                return Violation.of(
                        Violation.Type.CYCLE,
                        IntStream.concat(IntStream.of(first), others.limit(3))
                                .map(each -> writes[each])
                                .toArray());
            }
        }
        return null;
    }

    /** Adds calls to the current block, given by the one that ends first and the one that starts last. */
    private @Nullable Violation append(int endsFirst, int startsLast) {
        if (endsFirst == ABSENT) {
            return null;
        }
        if (latest[blocks] != ABSENT && table.end(endsFirst) < table.start(latest[blocks])) {
            return Violation.of(Violation.Type.REVERSED, endsFirst, latest[blocks]);
        }
        if (earliest[blocks] == ABSENT || table.end(endsFirst) < table.end(earliest[blocks])) {
            earliest[blocks] = endsFirst;
        }
        if (latest[blocks] == ABSENT || table.start(startsLast) > table.start(latest[blocks])) {
            latest[blocks] = startsLast;
        }
        return null;
    }

    private @Nullable Violation conflict() {
        long[] firstEnds = new long[blocks];
        long[] lastStarts = new long[blocks];
        int[] forward = new int[blocks];
        int count = 0;
        for (int block = 0; block < blocks; block++) {
            firstEnds[block] = block == INITIAL ? Long.MIN_VALUE : table.end(earliest[block]);
            lastStarts[block] = latest[block] == ABSENT ? Long.MIN_VALUE : table.start(latest[block]);
            if (firstEnds[block] < lastStarts[block]) {
                forward[count++] = block;
            }
        }
        forward = IndexSort.sort(Arrays.copyOf(forward, count), firstEnds);
        long[] forwardEnds = new long[count];
        for (int i = 0; i < count; i++) {
            forwardEnds[i] = firstEnds[forward[i]];
            if (i > 0 && forwardEnds[i] < lastStarts[forward[i - 1]]) {
                // Each of the two makes the other stale; the shorter proof is told.
                boolean swap = forward[i - 1] != INITIAL
                        && callWithin(forward[i - 1]) == ABSENT
                        && callWithin(forward[i]) != ABSENT;
                return swap ? stale(forward[i], forward[i - 1]) : stale(forward[i - 1], forward[i]);
            }
        }
        for (int block = 1; block < blocks; block++) {
            if (firstEnds[block] >= lastStarts[block]) {
                // Forward zones do not overlap, so only the last one that begins earlier can contain this one.
                int around = countBelow(forwardEnds, lastStarts[block]) - 1;
                if (around >= 0 && firstEnds[block] < lastStarts[forward[around]]) {
                    return stale(forward[around], block);
                }
            }
        }
        return null;
    }

    private static int countBelow(long[] sorted, long limit) {
        int low = 0;
        int high = sorted.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted[middle] < limit) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private Violation stale(int old, int newer) {
        int first = old == INITIAL ? ABSENT : earliest[old];
        int within = callWithin(old);
        return within == ABSENT
                ? Violation.of(Violation.Type.STALE, first, latest[newer], earliest[newer], latest[old])
                : Violation.of(Violation.Type.STALE, first, within, within, latest[old]);
    }

    /** The first call of another block that lies within the zone of a block, and so proves as much as two; absent if none does. */
    private int callWithin(int block) {
        long from = block == INITIAL ? Long.MIN_VALUE : table.end(earliest[block]);
        for (int call : calls) {
            if (table.start(call) > from
                    && table.end(call) < table.start(latest[block])
                    && table.ok(call)
                    && blockOf(call) != block
                    && blockOf(call) != INITIAL) {
                return call;
            }
        }
        return ABSENT;
    }

    private int blockOf(int call) {
        return blockOfCluster[clusters.get(table.value(call))];
    }
}
