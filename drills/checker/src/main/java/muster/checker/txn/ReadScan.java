package muster.checker.txn;

import static muster.checker.search.Violation.ABSENT;

import java.util.Arrays;
import java.util.BitSet;
import muster.checker.search.LongIntMap;

/** Traces each read to its write, and finds the anomalies that need no cycle. */
final class ReadScan {
    private static final int NEVER = Integer.MAX_VALUE;

    private final TransactionTable table;
    private final AnomalyLog log;
    private final int[] sources;
    private final int[] committedBy;
    private final BitSet unordered = new BitSet();
    /** For each append: the read that was last found to have its element, and where. */
    private final int[] seenIn;

    private final int[] places;

    ReadScan(TransactionTable table, AnomalyLog log) {
        this.table = table;
        this.log = log;
        sources = new int[table.steps()];
        Arrays.fill(sources, ABSENT);
        seenIn = sources.clone();
        places = sources.clone();
        committedBy = new int[table.size()];
        Arrays.setAll(
                committedBy, each -> table.succeeded(each) ? table.history().end(each) : NEVER);
        for (int key = 0; key < table.keys(); key++) {
            scanKey(key);
        }
    }

    private void scanKey(int key) {
        int longest = table.lists() ? table.longestRead(key) : ABSENT;
        if (longest != ABSENT) {
            scanElements(longest);
        }
        LongIntMap updaters = new LongIntMap(4);
        for (int step : table.stepsOn(key)) {
            if (table.writes(step)) {
                continue;
            }
            if (table.lists()) {
                scanList(step, longest);
            } else {
                scanRegister(step);
            }
            int source = sources[step];
            if (source != ABSENT && table.owner(source) != table.owner(step) && table.nextWrite(source) != ABSENT) {
                log.add(AnomalyKind.G1B, step, source);
            }
            if (table.isExternalRead(step) && table.nextWrite(step) != ABSENT) {
                int rival = updaters.put(table.value(step), step);
                if (rival != LongIntMap.NONE && table.owner(rival) != table.owner(step)) {
                    log.add(AnomalyKind.LOST_UPDATE, rival, step);
                }
            }
        }
    }

    private void scanRegister(int read) {
        int before = table.previous(read);
        if (before != ABSENT && table.value(before) != table.value(read)) {
            log.add(AnomalyKind.INTERNAL, read, before);
        }
        if (!table.isInitial(read)) {
            sources[read] = trace(read, table.value(read));
            if (sources[read] > read && table.owner(sources[read]) == table.owner(read)) {
                log.add(AnomalyKind.FUTURE_READ, read, sources[read]);
            }
        }
    }

    private void scanList(int read, int longest) {
        int length = table.length(read);
        if (!startsWith(longest, read)) {
            log.add(AnomalyKind.INCOMPATIBLE_ORDER, read, longest);
            unordered.set(table.key(read));
            scanElements(read);
        }
        if (length > 0) {
            sources[read] = table.writer(table.key(read), table.element(read, length - 1));
        }
        int later = table.nextWrite(read);
        if (later != ABSENT
                && isRead(later)
                && places[later] < length
                && table.element(read, places[later]) == table.value(later)) {
            log.add(AnomalyKind.FUTURE_READ, read, later);
        }
        // The list must be that of the transaction's last read, if there is one, followed by its appends since.
        int before = table.previous(read);
        while (before != ABSENT
                && table.writes(before)
                && length > 0
                && table.element(read, length - 1) == table.value(before)) {
            length--;
            before = table.previous(before);
        }
        if (before != ABSENT && (table.writes(before) || table.length(before) != length || !startsWith(read, before))) {
            log.add(AnomalyKind.INTERNAL, read, before);
        }
    }

    private boolean startsWith(int read, int shorter) {
        for (int i = table.length(shorter) - 1; i >= 0; i--) {
            if (table.element(read, i) != table.element(shorter, i)) {
                return false;
            }
        }
        return true;
    }

    private void scanElements(int read) {
        for (int i = 0; i < table.length(read); i++) {
            int append = trace(read, table.element(read, i));
            if (append == ABSENT) {
                continue;
            }
            int earlier = table.previous(append);
            while (earlier != ABSENT && !table.writes(earlier)) {
                earlier = table.previous(earlier);
            }
            if (seenIn[append] == read) {
                log.add(AnomalyKind.DUPLICATE_ELEMENTS, read, append);
                unordered.set(table.key(read));
            } else if (earlier != ABSENT && seenIn[earlier] != read) {
                log.add(AnomalyKind.INCOMPATIBLE_ORDER, read, earlier);
                unordered.set(table.key(read));
            }
            seenIn[append] = read;
            places[append] = i;
        }
    }

    private int trace(int read, int value) {
        int write = table.writer(table.key(read), value);
        if (write == ABSENT) {
            log.add(AnomalyKind.GARBAGE_READ, read, read);
        } else if (table.failed(table.owner(write))) {
            log.add(AnomalyKind.G1A, read, write);
        } else {
            int writer = table.owner(write);
            committedBy[writer] = Math.min(committedBy[writer], table.history().end(table.owner(read)));
        }
        return write;
    }

    /** The write whose value a read returned, or the append of its last element; absent if there is none. */
    int source(int read) {
        return sources[read];
    }

    /** True if a transaction succeeded, or if its outcome is unknown and a read saw one of its writes. */
    boolean committed(int transaction) {
        return committedBy[transaction] != NEVER;
    }

    /** The number of an event at which a transaction was known to have committed. */
    int committedBy(int transaction) {
        return committedBy[transaction];
    }

    /** True if the reads of a list agree on one order of its elements. */
    boolean isOrdered(int key) {
        return !unordered.get(key);
    }

    /** True if a read has the element of an append. */
    boolean isRead(int append) {
        return seenIn[append] != ABSENT;
    }
}
