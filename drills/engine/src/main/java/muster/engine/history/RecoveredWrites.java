package muster.engine.history;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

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

    private int size;

    RecoveredWrites(TextDictionary texts) {
        this.texts = texts;
        stamps = new OutcomeColumn(texts);
    }

    /**
     * Converts a list of writes; returns the same object if it already has this type. If two writes have the same call, the index refers to
     * the later one.
     */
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
        size++;
        rows.set(Math.toIntExact(op), size);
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
                ((Outcome.Acked) stamps.get(index)).stamp());
    }

    @Override
    public int size() {
        return size;
    }

    /**
     * The number of times that a write was applied.
     *
     * @return 0 if no write of that call was found
     */
    public long copies(long op) {
        int row = rows.get(Math.toIntExact(op));
        return row == 0 ? 0 : moreCopies.get(row - 1) + 1L;
    }

    /** True if this list has a write of the same call with the same value. */
    public boolean has(RecoveredWrite write) {
        int row = rows.get(Math.toIntExact(write.op()));
        return row != 0 && write.value().equals(texts.text(value(row - 1)));
    }

    /** True if this list has the write of a call, with the value that the call wrote. */
    public boolean has(OperationList calls, int index) {
        int row = rows.get(Math.toIntExact(calls.id(index)));
        return row != 0 && calls.wroteText(index, texts, value(row - 1));
    }

    private int value(int index) {
        return values.get(index) ^ TextDictionary.numbered('v', ops.get(index));
    }
}
