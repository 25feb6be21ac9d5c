package muster.engine.history;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import muster.checker.search.IndexSort;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import org.jspecify.annotations.Nullable;

/**
 * All or some calls of a run, stored compactly: millions fit into memory where as many objects would not. An {@link Operation} is created
 * only on request. Queries that run over every call, such as for its times, need no object. Indexes count from 0 in the order of this list.
 * Immutable.
 */
public final class OperationList extends AbstractList<Operation> implements RandomAccess {

    private final OperationTable table;

    /** The rows of the table; null for all rows in order. */
    private final int @Nullable [] rows;

    private final int size;

    OperationList(OperationTable table, int @Nullable [] rows, int size) {
        this.table = table;
        this.rows = rows;
        this.size = size;
    }

    /** Converts a list of calls; returns the same object if it already has this type. */
    public static OperationList of(List<Operation> ops) {
        if (ops instanceof OperationList list) {
            return list;
        }
        OperationTable table = new OperationTable(new TextDictionary(null));
        int row = 0;
        for (Operation op : ops) {
            table.put(row++, op);
        }
        return new OperationList(table, null, row);
    }

    private int row(int index) {
        return rows == null ? index : rows[index];
    }

    @Override
    public Operation get(int index) {
        if (index < 0 || index >= size) {
            throw new IndexOutOfBoundsException(index);
        }
        return table.get(row(index));
    }

    @Override
    public int size() {
        return size;
    }

    /** {@link Operation#id()}. */
    public long id(int index) {
        return table.id(row(index));
    }

    /** {@link Operation#client()}. */
    public int client(int index) {
        return table.asked(row(index)).client();
    }

    /** {@link Operation#process()}. */
    public long process(int index) {
        return table.process(row(index));
    }

    /** {@link Operation#kind()}. */
    public Operation.Kind kind(int index) {
        return table.asked(row(index)).kind();
    }

    /** {@link Operation#function()}. */
    public @Nullable String function(int index) {
        return table.asked(row(index)).function();
    }

    /** {@link Operation#mutates()}. */
    public boolean mutates(int index) {
        return kind(index).mutates();
    }

    /** {@link Operation#endpoint()}. */
    public String endpoint(int index) {
        return table.asked(row(index)).endpoint();
    }

    /** {@link Operation#dueNanos()}. */
    public long dueNanos(int index) {
        return table.dueNanos(row(index));
    }

    /** {@link Operation#sentNanos()}. */
    public long sentNanos(int index) {
        return table.sentNanos(row(index));
    }

    /** {@link Operation#doneNanos()}. */
    public long doneNanos(int index) {
        return table.doneNanos(row(index));
    }

    /** {@link Operation#returnNanos()}. */
    public long returnNanos(int index) {
        return table.returnNanos(row(index));
    }

    /** True if the call was acknowledged before its client stopped waiting: {@link Operation#outcome()}. */
    public boolean answered(int index) {
        return table.outcome(row(index)).acknowledged();
    }

    /** True if the call was refused before its client stopped waiting: {@link Operation#outcome()}. */
    public boolean denied(int index) {
        return table.outcome(row(index)) == OutcomeColumn.OutcomeKind.REFUSED;
    }

    /** True if the store acknowledged the call, including late responses: {@link Operation#settled()}. */
    public boolean acknowledged(int index) {
        return table.settled(row(index)).acknowledged();
    }

    /** True if the store acknowledged the call with the warning that its guarantee is weaker: {@code Outcome.AckedLocally}. */
    public boolean acknowledgedLocally(int index) {
        return table.settled(row(index)) == OutcomeColumn.OutcomeKind.ACKNOWLEDGED_LOCALLY;
    }

    /** True if the call was certainly not applied. */
    public boolean refused(int index) {
        return table.settled(row(index)) == OutcomeColumn.OutcomeKind.REFUSED;
    }

    /** True if it is unknown whether the call was applied. */
    public boolean unknown(int index) {
        return table.settled(row(index)) == OutcomeColumn.OutcomeKind.UNKNOWN;
    }

    /** True if a response arrived after the client had stopped waiting. */
    public boolean hasLateResponse(int index) {
        return table.hasLateResponse(row(index));
    }

    /** True if the call was acknowledged and wrote its value; false for a compare-and-set whose comparison failed. */
    public boolean wrote(int index) {
        int row = row(index);
        return mutates(index)
                && table.settled(row).acknowledged()
                && table.texts().same(table.value(row), table.argument(row));
    }

    /** A number that represents {@link Operation#key()}. Within the calls of one table, two numbers are equal exactly if the texts are. */
    public int keyNumber(int index) {
        return table.texts().identity(table.key(row(index)));
    }

    /** A number that represents {@link Operation#argument()}, as in {@link #keyNumber}; 0 for null. */
    public int argumentNumber(int index) {
        return table.texts().identity(table.argument(row(index)));
    }

    /** A number that represents {@link Operation#expected()}, as in {@link #keyNumber}; 0 for null. */
    public int expectedNumber(int index) {
        return table.texts().identity(table.expected(row(index)));
    }

    /** A number that represents the value that an acknowledged call wrote or read, as in {@link #keyNumber}; 0 for null. */
    public int valueNumber(int index) {
        return table.texts().identity(table.value(row(index)));
    }

    /** True if the call's argument is the text of this code, which may belong to another dictionary. */
    boolean wroteText(int index, TextDictionary texts, int code) {
        int argument = table.argument(row(index));
        return texts == table.texts()
                ? texts.same(argument, code)
                : Objects.equals(table.texts().text(argument), texts.text(code));
    }

    /**
     * The member that acknowledged a call. It may differ from the member that the call was sent to.
     *
     * @throws IllegalStateException if the call was not acknowledged
     */
    public String server(int index) {
        return table.server(row(index));
    }

    /** The term or timeline of the acknowledgement; -1 if there is none, or if it has a warning. */
    public long epoch(int index) {
        return table.epoch(row(index));
    }

    /** The ids of these calls. */
    public BitSet ids() {
        BitSet ids = new BitSet();
        for (int index = 0; index < size; index++) {
            ids.set(Math.toIntExact(id(index)));
        }
        return ids;
    }

    /**
     * Returns the union of these calls and those of another list.
     *
     * @param others a list of calls from the same table
     */
    public OperationList and(OperationList others) {
        if (others.table != table) {
            throw new IllegalArgumentException("calls of another run");
        }
        int[] all = new int[size + others.size];
        for (int i = 0; i < all.length; i++) {
            all[i] = i < size ? row(i) : others.row(i - size);
        }
        return new OperationList(table, all, all.length);
    }

    /** Finds a call by its id; empty if it is not in this list. */
    public Optional<Operation> find(long id) {
        if (id >= 0 && id < size && id((int) id) == id) {
            return Optional.of(get((int) id));
        }
        return where(index -> id(index) == id).stream().findFirst();
    }

    /** Returns the calls whose index matches the predicate, in this order. */
    public OperationList where(IntPredicate wanted) {
        Selection selection = select();
        for (int index = 0; index < size; index++) {
            if (wanted.test(index)) {
                selection.add(index);
            }
        }
        return selection.list();
    }

    /** Returns the acknowledged writes that were sent and answered within a period. */
    public OperationList writesWithin(Interval period) {
        return where(index -> mutates(index)
                && answered(index)
                && sentNanos(index) >= period.fromNanos()
                && doneNanos(index) <= period.toNanos());
    }

    /** Returns the calls sorted by ascending key. The sort is stable. */
    public OperationList sorted(IntToLongFunction number) {
        int[] order = IndexSort.of(size, number);
        for (int index = 0; index < size; index++) {
            order[index] = row(order[index]);
        }
        return new OperationList(table, order, size);
    }

    /** Returns one list per {@link Operation#key()}, each in this order. */
    public Iterable<OperationList> byKey() {
        OperationList sorted = sorted(this::keyNumber);
        return () -> new KeyPartitions(sorted);
    }

    /** Returns the calls from one index up to, but not including, another. */
    @Override
    public OperationList subList(int from, int to) {
        int[] some = new int[to - from];
        for (int i = 0; i < some.length; i++) {
            some[i] = row(from + i);
        }
        return new OperationList(table, some, some.length);
    }

    /** Starts a selection of some of these calls. */
    public Selection select() {
        return new Selection(this);
    }

    /** Collects some calls of a list. Not thread-safe. */
    public static final class Selection {

        private final OperationList from;
        private int[] chosen = new int[16];
        private int count;

        private Selection(OperationList from) {
            this.from = from;
        }

        /** Adds the call at an index. */
        public void add(int index) {
            add(from, index);
        }

        /** Adds the call at an index of another list of the same table. */
        public void add(OperationList list, int index) {
            if (count == chosen.length) {
                chosen = Arrays.copyOf(chosen, count * 2);
            }
            chosen[count++] = list.row(index);
        }

        /** Returns the calls added so far, in that order. */
        public OperationList list() {
            return new OperationList(from.table, Arrays.copyOf(chosen, count), count);
        }
    }
}
