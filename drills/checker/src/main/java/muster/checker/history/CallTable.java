package muster.checker.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import muster.checker.search.IndexSort;
import muster.checker.search.LongIntMap;
import muster.checker.search.TimedCall;

/**
 * The calls that a model judges, in columns. Keys and values are codes, equal exactly if what they stand for is, such as those of a
 * {@link ValueTable}. Not thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // Ordinals pack constants into columns, and never leave the process.
public final class CallTable {
    private static final CallType[] TYPES = CallType.values();
    private static final CallStatus[] STATUSES = CallStatus.values();

    private final byte[] types;
    private final byte[] statuses;
    private final int[] keys;
    private final int[] values;
    private final int[] expected;
    private final long[] starts;
    private final long[] ends;
    private int size;

    /**
     * @param capacity the most calls that will be added
     */
    public CallTable(int capacity) {
        types = new byte[capacity];
        statuses = new byte[capacity];
        keys = new int[capacity];
        values = new int[capacity];
        expected = new int[capacity];
        starts = new long[capacity];
        ends = new long[capacity];
    }

    /** Shares all but the outcomes with another table. */
    private CallTable(CallTable whole, int size) {
        types = whole.types;
        statuses = Arrays.copyOf(whole.statuses, size);
        keys = whole.keys;
        values = whole.values;
        expected = whole.expected;
        starts = whole.starts;
        ends = Arrays.copyOf(whole.ends, size);
        this.size = size;
    }

    /**
     * Returns the calls as they stood at a time, with the same indexes: what was answered later is unknown. A violation in that table is
     * one in this table too.
     *
     * @param later true to keep the calls that start later, as unknown ones
     */
    public CallTable until(long time, boolean later) {
        int kept = size;
        while (!later && kept > 0 && starts[kept - 1] > time) {
            kept--;
        }
        CallTable prefix = new CallTable(this, kept);
        for (int call = 0; call < kept; call++) {
            if (ends[call] > time && ok(call)) {
                prefix.statuses[call] = (byte) CallStatus.UNKNOWN.ordinal();
                prefix.ends[call] = TimedCall.NEVER;
            } else if (ends[call] > time && status(call) == CallStatus.MISMATCH) {
                prefix.statuses[call] = (byte) CallStatus.FAILED.ordinal();
            }
        }
        return prefix;
    }

    /** Returns the same calls, of whose reads only some are judged. */
    public CallTable withReads(IntPredicate judged) {
        CallTable fewer = new CallTable(this, size);
        for (int call = 0; call < size; call++) {
            if (type(call) == CallType.READ && !judged.test(call)) {
                fewer.statuses[call] = (byte) CallStatus.IGNORED.ordinal();
            }
        }
        return fewer;
    }

    /**
     * Adds a call.
     *
     * @param value what a read returned, or what another call writes, adds or appends
     * @param expectedValue the condition of a compare-and-set
     * @param end not before the start; ignored if the status is unknown
     */
    public void add(CallType type, CallStatus status, int key, int value, int expectedValue, long start, long end) {
        types[size] = (byte) type.ordinal();
        statuses[size] = (byte) status.ordinal();
        keys[size] = key;
        values[size] = value;
        expected[size] = expectedValue;
        starts[size] = start;
        ends[size++] = status == CallStatus.UNKNOWN ? TimedCall.NEVER : end;
    }

    public int size() {
        return size;
    }

    public CallType type(int call) {
        return TYPES[types[call]];
    }

    public CallStatus status(int call) {
        return STATUSES[statuses[call]];
    }

    /** True if the call certainly took effect. */
    public boolean ok(int call) {
        return status(call) == CallStatus.OK;
    }

    /** True if the call has a result that every order must explain. */
    public boolean answered(int call) {
        return ok(call) || status(call) == CallStatus.MISMATCH;
    }

    /** True if the call took effect, or may have. An unknown read has no effect. */
    public boolean possible(int call) {
        return ok(call) || (status(call) == CallStatus.UNKNOWN && type(call) != CallType.READ);
    }

    public int key(int call) {
        return keys[call];
    }

    public int value(int call) {
        return values[call];
    }

    public int expected(int call) {
        return expected[call];
    }

    public long start(int call) {
        return starts[call];
    }

    /** The end of a call; {@link TimedCall#NEVER} if its outcome is unknown. */
    public long end(int call) {
        return ends[call];
    }

    /** Returns some calls in the order of their starts. */
    public int[] byStart(int[] calls) {
        return IndexSort.sort(calls.clone(), starts);
    }

    /** Returns some calls in the order of their ends. */
    public int[] byEnd(int[] calls) {
        return IndexSort.sort(calls.clone(), ends);
    }

    /** Returns the calls of each key, with keys and calls in the order of the table. */
    public List<int[]> byKey() {
        LongIntMap numbers = new LongIntMap(16);
        int[] groups = new int[size];
        for (int call = 0; call < size; call++) {
            groups[call] = call > 0 && keys[call] == keys[call - 1] ? groups[call - 1] : numbers.number(keys[call]);
        }
        int[] counts = new int[numbers.size()];
        for (int group : groups) {
            counts[group]++;
        }
        List<int[]> partitions = new ArrayList<>(counts.length);
        for (int count : counts) {
            partitions.add(new int[count]);
        }
        for (int call = size - 1; call >= 0; call--) {
            partitions.get(groups[call])[--counts[groups[call]]] = call;
        }
        return partitions;
    }
}
