package muster.checker.txn;

import static muster.checker.search.Violation.ABSENT;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntUnaryOperator;
import muster.checker.history.CallStatus;
import muster.checker.history.CallType;
import muster.checker.history.HistoryProblem;
import muster.checker.history.RecordedHistory;
import muster.checker.history.ValueTable;
import muster.checker.search.LongIntMap;

/**
 * The reads and writes of a history's transactions, called steps, in columns. A transaction has the index of its operation. Only one that
 * succeeded has reads. Keys are numbered from 0; values are codes of the history, with nil for an empty list.
 */
public final class TransactionTable {
    private final RecordedHistory history;
    private final ValueTable values;
    private final boolean lists;
    private final IntUnaryOperator initial;
    private final int[] firstSteps;
    private final int[] owners;
    private final int[] keys;
    private final int[] keyCodes;
    private final int[] stepValues;
    private final int[] previous;
    private final int[] nextWrites;
    private final BitSet writing = new BitSet();
    private final BitSet afterWrite = new BitSet();
    private final LongIntMap keyNumbers = new LongIntMap(16);
    private final LongIntMap writers;
    private final IndexGroups byKey;
    private int steps;

    /**
     * @param lists true for list-append, false for rw-register
     * @param initial the value of a register before its first write, by the code of its key
     * @param ignoreNil true to leave out the reads of nil
     * @throws muster.checker.history.HistoryException if a value is no such transaction, or two writes to a key have the same value
     */
    public TransactionTable(RecordedHistory history, boolean lists, IntUnaryOperator initial, boolean ignoreNil) {
        this.history = history;
        this.lists = lists;
        this.initial = initial;
        values = history.values();
        int most = 0;
        for (int transaction = 0; transaction < size(); transaction++) {
            int body = body(transaction);
            require(values.shape(body) == ValueTable.Shape.VECTOR, transaction, body);
            most += values.size(body);
        }
        firstSteps = new int[size() + 1];
        owners = new int[most];
        keys = new int[most];
        keyCodes = new int[most];
        stepValues = new int[most];
        previous = new int[most];
        nextWrites = new int[most];
        writers = new LongIntMap(most / 2);
        for (int transaction = 0; transaction < size(); transaction++) {
            int body = body(transaction);
            for (int i = 0; i < values.size(body); i++) {
                add(transaction, values.element(body, i), ignoreNil);
            }
            requireAsInvoked(transaction);
            firstSteps[transaction + 1] = steps;
        }
        byKey = new IndexGroups(keys(), steps, step -> keys[step]);
        linkSteps();
    }

    private int body(int transaction) {
        return succeeded(transaction) ? history.result(transaction) : history.argument(transaction);
    }

    private void add(int transaction, int step, boolean ignoreNil) {
        require(values.isVector(step, 3), transaction, step);
        CallType type = CallType.ofStep(values.name(values.element(step, 0)));
        boolean writes = type != CallType.READ;
        require(!writes || type == (lists ? CallType.APPEND : CallType.WRITE), transaction, step);
        int value = values.element(step, 2);
        if (!writes && (!succeeded(transaction) || (ignoreNil && value == ValueTable.NIL))) {
            return;
        }
        if (!writes && lists && value != ValueTable.NIL) {
            require(values.shape(value) == ValueTable.Shape.VECTOR, transaction, step);
            value = values.size(value) == 0 ? ValueTable.NIL : value;
        }
        int scope = history.key(transaction);
        int keyCode = scope == ValueTable.NIL ? values.element(step, 1) : values.vector(scope, values.element(step, 1));
        owners[steps] = transaction;
        keys[steps] = keyNumbers.number(keyCode);
        keyCodes[keys[steps]] = keyCode;
        stepValues[steps] = value;
        if (writes) {
            addWrite(steps);
        }
        steps++;
    }

    /** A client may repeat a transaction that failed. Any other second write of a value hides whose write a read saw. */
    private void addWrite(int step) {
        writing.set(step);
        int other = writer(keys[step], stepValues[step]);
        boolean repeats = other != ABSENT && !failed(owners[other]);
        if (!repeats && (lists || !isInitial(step))) {
            writers.put((long) keys[step] << 32 | stepValues[step], step);
        } else if (!failed(owners[step])) {
            throw history.refusal(
                    lists ? HistoryProblem.ELEMENT_REPEATED : HistoryProblem.VALUE_REPEATED,
                    owners[step],
                    false,
                    "key " + values.text(keyCode(step)),
                    values.text(stepValues[step]),
                    repeats ? history.place(owners[other]) : "the start");
        }
    }

    private void requireAsInvoked(int transaction) {
        int invoked = history.argument(transaction);
        int body = body(transaction);
        if (invoked == body || invoked == ValueTable.NIL) {
            return;
        }
        boolean same = values.isVector(invoked, values.size(body));
        for (int i = 0; same && i < values.size(body); i++) {
            same = answers(values.element(body, i), values.element(invoked, i));
        }
        if (!same) {
            throw history.refusal(
                    HistoryProblem.OTHER_ARGUMENT,
                    transaction,
                    true,
                    values.text(body),
                    history.place(transaction),
                    values.text(invoked));
        }
    }

    private boolean answers(int step, int asked) {
        return step == asked
                || (values.isVector(asked, 3)
                        && values.element(asked, 0) == values.element(step, 0)
                        && values.element(asked, 1) == values.element(step, 1)
                        && (values.element(asked, 2) == ValueTable.NIL
                                || CallType.ofStep(values.name(values.element(step, 0))) == CallType.READ));
    }

    private void require(boolean valid, int transaction, int value) {
        if (!valid) {
            String needed = lists
                    ? "a vector of [:r key list] and [:append key element]"
                    : "a vector of [:r key value] and [:w key value]";
            throw history.refusal(
                    HistoryProblem.WRONG_VALUE, transaction, succeeded(transaction), "txn", needed, values.text(value));
        }
    }

    private void linkSteps() {
        int[] latest = new int[keys()];
        Arrays.fill(latest, ABSENT);
        Arrays.fill(nextWrites, ABSENT);
        for (int step = 0; step < steps; step++) {
            int before = latest[keys[step]] >= firstSteps[owners[step]] ? latest[keys[step]] : ABSENT;
            previous[step] = before;
            if (before != ABSENT && (writes(before) || afterWrite.get(before))) {
                afterWrite.set(step);
            }
            latest[keys[step]] = step;
        }
        for (int step = steps - 1; step >= 0; step--) {
            if (previous[step] != ABSENT) {
                nextWrites[previous[step]] = writes(step) ? step : nextWrites[step];
            }
        }
    }

    RecordedHistory history() {
        return history;
    }

    boolean lists() {
        return lists;
    }

    /** The number of transactions. */
    int size() {
        return history.size();
    }

    public int steps() {
        return steps;
    }

    public int keys() {
        return keyNumbers.size();
    }

    boolean succeeded(int transaction) {
        return history.status(transaction) == CallStatus.OK;
    }

    boolean failed(int transaction) {
        return history.status(transaction) == CallStatus.FAILED;
    }

    boolean endedBefore(int first, int second) {
        return succeeded(first) && history.end(first) < history.start(second);
    }

    /** The steps of a transaction end before the first one of the next. */
    public int firstStep(int transaction) {
        return firstSteps[transaction];
    }

    int owner(int step) {
        return owners[step];
    }

    int key(int step) {
        return keys[step];
    }

    /** The key of a step as a value of the history. */
    public int keyCode(int step) {
        return keyCodes[keys[step]];
    }

    public int value(int step) {
        return stepValues[step];
    }

    public boolean writes(int step) {
        return writing.get(step);
    }

    boolean isInitial(int step) {
        return stepValues[step] == initial.applyAsInt(keyCode(step));
    }

    /** True for a read before any write of its transaction to that key, unless it repeats the read before it. */
    boolean isExternalRead(int step) {
        return !writes(step)
                && !afterWrite.get(step)
                && (previous[step] == ABSENT || stepValues[previous[step]] != stepValues[step]);
    }

    /** The step before this one in its transaction and on its key, or absent. */
    int previous(int step) {
        return previous[step];
    }

    /** The next write in the transaction and on the key of this step, or absent. */
    int nextWrite(int step) {
        return nextWrites[step];
    }

    /** The step that writes or appends a value, or absent. */
    int writer(int key, int value) {
        return writers.get((long) key << 32 | value);
    }

    int[] stepsOn(int key) {
        return byKey.of(key);
    }

    /** The length of the list that a read returned. */
    int length(int read) {
        return stepValues[read] == ValueTable.NIL ? 0 : values.size(stepValues[read]);
    }

    int element(int read, int index) {
        return values.element(stepValues[read], index);
    }

    /** The first of the longest reads of a list, or absent. */
    int longestRead(int key) {
        int longest = ABSENT;
        for (int step : stepsOn(key)) {
            longest = !writes(step) && (longest == ABSENT || length(step) > length(longest)) ? step : longest;
        }
        return longest;
    }
}
