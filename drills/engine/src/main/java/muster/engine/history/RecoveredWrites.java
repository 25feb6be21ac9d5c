package muster.engine.history;

import java.util.AbstractList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;

/**
 * The writes that a store still had after recovery, stored compactly and indexed by the call that wrote them. Immutable after publication.
 */
public final class RecoveredWrites extends AbstractList<RecoveredWrite> implements RandomAccess {

    private final TextDictionary texts;
    private final OutcomeColumn stamps;
    private final LongColumn ops = new LongColumn();

    /** The XOR with the text that Muster's workloads write. It is 0 for most writes, and then takes no memory. */
    private final IntColumn values = new IntColumn();

    /** The number of copies beyond the first. */
    private final IntColumn moreCopies = new IntColumn();

    /** The row by the call's id, counted from 1. */
    private final IntColumn rows = new IntColumn();

    /** The earlier row with the same id, counted from 1. It is 0 unless the store has an id twice, and then takes no memory. */
    private final IntColumn earlierRows = new IntColumn();

    private int size;

    RecoveredWrites(TextDictionary texts) {
        this.texts = texts;
        stamps = new OutcomeColumn(texts);
    }

    /** Converts a list of writes; returns the same object if it already has this type. */
    public static RecoveredWrites of(List<RecoveredWrite> writes) {
        if (writes instanceof RecoveredWrites list) {
            return list;
        }
        Collector collector = new Collector();
        writes.forEach(collector::add);
        return collector.list();
    }

    /** Collects writes as they are read from a store. Not thread-safe. */
    public static final class Collector {

        private final TextDictionary texts = new TextDictionary(null);
        private final RecoveredWrites list = new RecoveredWrites(texts);

        /** Adds one write. */
        public void add(RecoveredWrite write) {
            LogPosition stamp = write.stamp();
            list.add(
                    write.op(),
                    texts.code(write.value()),
                    write.copies(),
                    stamp.member(),
                    stamp.epoch(),
                    stamp.position());
        }

        /** Returns all writes; no more may be added afterwards. */
        public RecoveredWrites list() {
            return list;
        }
    }

    /**
     * @param value the code of the value's text
     */
    void add(long op, int value, long copies, String member, long epoch, long position) {
        ops.set(size, op);
        moreCopies.set(size, Math.toIntExact(copies - 1));
        values.set(size, value ^ TextDictionary.numbered('v', op));
        stamps.acknowledged(size, OutcomeColumn.OutcomeKind.ACKNOWLEDGED, TextDictionary.NONE, member, epoch, position);
        earlierRows.set(size, lastRow(op));
        size++;
        if (isId(op)) {
            rows.set((int) op, size);
        }
    }

    /** A row that nobody wrote may have any number. */
    private static boolean isId(long op) {
        return op >= 0 && op <= Integer.MAX_VALUE;
    }

    private int lastRow(long op) {
        return isId(op) ? rows.get((int) op) : 0;
    }

    @Override
    public RecoveredWrite get(int index) {
        if (index < 0 || index >= size) {
            throw new IndexOutOfBoundsException(index);
        }
        return new RecoveredWrite(
                ops.get(index),
                Objects.requireNonNull(texts.text(value(index))),
                moreCopies.get(index) + 1L,
                stamp(index));
    }

    @Override
    public int size() {
        return size;
    }

    /**
     * The number of times that a write was applied, over all rows with its id.
     *
     * @return 0 if no write of that call was found
     */
    public long copies(long op) {
        long copies = 0;
        for (int row = lastRow(op); row != 0; row = earlierRows.get(row - 1)) {
            copies += moreCopies.get(row - 1) + 1L;
        }
        return copies;
    }

    /** True if this list has a write of the same call with the same value. */
    public boolean has(RecoveredWrite write) {
        int row = lastRow(write.op());
        while (row != 0 && !write.value().equals(texts.text(value(row - 1)))) {
            row = earlierRows.get(row - 1);
        }
        return row != 0;
    }

    /** True if this list has the write of a call, with the value that the call wrote. */
    public boolean has(OperationList calls, int index) {
        return indexOf(calls, index) >= 0;
    }

    /** Returns where this list has the write of a call, with the value that the call wrote; -1 if it does not. */
    public int indexOf(OperationList calls, int index) {
        int row = lastRow(calls.id(index));
        while (row != 0 && !calls.wroteText(index, texts, value(row - 1))) {
            row = earlierRows.get(row - 1);
        }
        return row - 1;
    }

    /** The place in the store's log of the write at an index. */
    public LogPosition stamp(int index) {
        return ((Outcome.Acked) stamps.get(index)).stamp();
    }

    /**
     * Returns the rows that no call wrote: their id is that of no write, or their value is not what that write sent.
     *
     * @param calls all calls of the run
     */
    public List<RecoveredWrite> unexpected(OperationList calls) {
        BitSet explained = new BitSet(size);
        for (int index = 0; index < calls.size(); index++) {
            for (int row = lastRow(calls.id(index)); row != 0; row = earlierRows.get(row - 1)) {
                explained.set(row - 1, calls.mutates(index) && calls.wroteText(index, texts, value(row - 1)));
            }
        }
        explained.flip(0, size);
        return explained.stream().mapToObj(this::get).toList();
    }

    private int value(int index) {
        return values.get(index) ^ TextDictionary.numbered('v', ops.get(index));
    }
}
