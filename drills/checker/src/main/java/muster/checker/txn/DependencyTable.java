package muster.checker.txn;

import static muster.checker.search.Violation.ABSENT;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.checker.history.RecordedHistory;
import muster.checker.search.IndexSort;

/**
 * The dependencies that a history shows for certain, as numbered edges. The first nodes are the transactions. The others are junctions:
 * where many transactions precede many others, all edges pass through one, which keeps their number linear.
 */
final class DependencyTable {
    private final TransactionTable table;
    private final ReadScan reads;
    private final IndexGroups readers;
    private final IndexGroups unplaced;
    private DependencyKind[] kinds = new DependencyKind[64];
    /** Four for each edge: its two nodes, and their steps. */
    private int[] cells = new int[4 * kinds.length];

    private int edges;
    private int nodes;

    DependencyTable(TransactionTable table, ReadScan reads) {
        this.table = table;
        this.reads = reads;
        nodes = table.size();
        readers = new IndexGroups(
                table.steps(), table.steps(), step -> table.isExternalRead(step) ? reads.source(step) : ABSENT);
        unplaced = new IndexGroups(
                table.keys(),
                table.steps(),
                step -> table.writes(step) && table.nextWrite(step) == ABSENT && committed(step) && !reads.isRead(step)
                        ? table.key(step)
                        : ABSENT);
        for (int key = 0; key < table.keys(); key++) {
            if (!table.lists()) {
                addRegister(key);
            } else if (reads.isOrdered(key)) {
                addList(key);
            }
        }
        for (int step = 0; step < table.steps(); step++) {
            addBetween(DependencyKind.WR, reads.source(step), step);
        }
        if (table.history().hasInvocations()) {
            addRealTime();
        }
    }

    /** The longest read shows the order of a list's versions. What it lacks was appended after them all. */
    private void addList(int key) {
        int longest = table.longestRead(key);
        int last = ABSENT;
        int[] missing = initialReaders(key);
        for (int i = 0; longest != ABSENT && i < table.length(longest); i++) {
            int append = table.writer(key, table.element(longest, i));
            if (committed(append)) {
                addBetween(DependencyKind.WW, last, append);
                addMissed(missing, append);
                last = append;
                missing = table.nextWrite(append) == ABSENT ? readers.of(append) : new int[0];
            }
        }
        for (int append : unplaced.of(key)) {
            addBetween(DependencyKind.WW, last, append);
        }
        addMissed(missing, unplaced.of(key));
    }

    /** A register shows only that its initial value came first, and that a write follows what its transaction has read. */
    private void addRegister(int key) {
        int[] versions = unplaced.of(key);
        addMissed(initialReaders(key), versions);
        for (int version : versions) {
            int[] all = readers.of(version);
            int[] successors = new int[all.length];
            int count = 0;
            for (int read : all) {
                if (table.nextWrite(read) != ABSENT) {
                    successors[count++] = table.nextWrite(read);
                    addBetween(DependencyKind.WW, version, table.nextWrite(read));
                }
            }
            addMissed(all, Arrays.copyOf(successors, count));
        }
    }

    private int[] initialReaders(int key) {
        return Arrays.stream(table.stepsOn(key))
                .filter(step -> table.isExternalRead(step) && table.isInitial(step))
                .toArray();
    }

    /** Puts each of the reads of one version before each of some later writes. */
    private void addMissed(int[] missing, int... writes) {
        int junction = missing.length > 1 && writes.length > 1 ? nodes++ : ABSENT;
        int firstUpdate = ABSENT;
        for (int read : missing) {
            // Through the junction, a transaction that also writes would precede itself.
            if (junction != ABSENT && table.nextWrite(read) == ABSENT) {
                add(DependencyKind.RW, table.owner(read), junction, read, ABSENT);
            } else if (junction != ABSENT && firstUpdate != ABSENT) {
                // This is a lost update, which rules out all that its other edges could.
                addBetween(DependencyKind.RW, read, firstUpdate);
            } else {
                for (int write : writes) {
                    addBetween(DependencyKind.RW, read, write);
                    firstUpdate = table.owner(write) == table.owner(read) ? write : firstUpdate;
                }
            }
        }
        for (int i = 0; junction != ABSENT && i < writes.length; i++) {
            add(DependencyKind.RW, junction, table.owner(writes[i]), ABSENT, writes[i]);
        }
    }

    /** A chain of junctions stands for the moments at which a transaction began after others had ended. */
    private void addRealTime() {
        RecordedHistory history = table.history();
        int[] byEnd = IndexSort.of(table.size(), history::end);
        int ended = 0;
        int moment = ABSENT;
        for (int transaction = 0; transaction < table.size(); transaction++) {
            int earlier = moment;
            for (; ended < byEnd.length && history.end(byEnd[ended]) < history.start(transaction); ended++) {
                if (table.succeeded(byEnd[ended])) {
                    moment = moment == earlier ? nodes++ : moment;
                    add(DependencyKind.REALTIME, byEnd[ended], moment, ABSENT, ABSENT);
                }
            }
            if (earlier != ABSENT && earlier != moment) {
                add(DependencyKind.REALTIME, earlier, moment, ABSENT, ABSENT);
            }
            if (moment != ABSENT && reads.committed(transaction)) {
                add(DependencyKind.REALTIME, moment, transaction, ABSENT, ABSENT);
            }
        }
    }

    private boolean committed(int step) {
        return step != ABSENT && reads.committed(table.owner(step));
    }

    private void addBetween(DependencyKind kind, int fromStep, int toStep) {
        if (committed(fromStep) && table.owner(fromStep) != table.owner(toStep)) {
            add(kind, table.owner(fromStep), table.owner(toStep), fromStep, toStep);
        }
    }

    private void add(DependencyKind kind, int from, int to, int fromStep, int toStep) {
        if (edges == kinds.length) {
            kinds = Arrays.copyOf(kinds, 2 * edges);
            cells = Arrays.copyOf(cells, 4 * kinds.length);
        }
        cells[4 * edges] = from;
        cells[4 * edges + 1] = to;
        cells[4 * edges + 2] = fromStep;
        cells[4 * edges + 3] = toStep;
        kinds[edges++] = kind;
    }

    TransactionTable transactions() {
        return table;
    }

    int nodes() {
        return nodes;
    }

    int edges() {
        return edges;
    }

    DependencyKind kind(int edge) {
        return kinds[edge];
    }

    int from(int edge) {
        return cells[4 * edge];
    }

    int to(int edge) {
        return cells[4 * edge + 1];
    }

    /** Returns the dependency that leaves a transaction by one edge and reaches the next by another, or by the same. */
    Dependency joining(int first, int last) {
        return new Dependency(
                kinds[first], from(first), to(last), cells[4 * first + 2], cells[4 * last + 3], List.of());
    }

    /** Returns the shortest part of a cycle that one edge of real time closes; the whole cycle if it needs no real time. */
    List<Dependency> tightened(List<Dependency> cycle) {
        int size = DependencyKind.REALTIME.countIn(cycle) == 0 ? 0 : cycle.size();
        for (int length = 1; length < size; length++) {
            for (int start = 0; start < size; start++) {
                int first = cycle.get(start).from();
                int last = cycle.get((start + length) % size).from();
                if (table.endedBefore(last, first)) {
                    return Stream.concat(
                                    IntStream.range(start, start + length).mapToObj(i -> cycle.get(i % size)),
                                    Stream.of(new Dependency(
                                            DependencyKind.REALTIME, last, first, ABSENT, ABSENT, List.of())))
                            .toList();
                }
            }
        }
        return cycle;
    }

    /** The reads of a write by other transactions. */
    int[] readers(int write) {
        return readers.of(write);
    }

    /** The last write of each committed transaction to a key, unless a read of a list shows its place among the others. */
    int[] unplacedWrites(int key) {
        return unplaced.of(key);
    }
}
