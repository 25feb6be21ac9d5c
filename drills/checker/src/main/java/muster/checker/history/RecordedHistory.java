package muster.checker.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a file as it has them, each invocation joined with its completion, before a model gives them a meaning. Processes, keys
 * and values are codes of {@link #values}. Not thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // Ordinals pack constants into columns, and never leave the process.
public final class RecordedHistory {
    /** The most operations that a history may have. */
    public static final int MOST_OPERATIONS = 50_000_000;

    private static final CallType[] TYPES = CallType.values();
    private static final CallStatus[] STATUSES = CallStatus.values();
    /** Rows are kept in blocks, so that a growing history is never copied. */
    private static final int BLOCK_BITS = 10;

    private static final int KIND = 0;
    private static final int PROCESS = 1;
    private static final int KEY = 2;
    private static final int ARGUMENT = 3;
    private static final int RESULT = 4;
    private static final int LINE = 5;
    private static final int END_LINE = 6;
    private static final int START = 7;
    private static final int END = 8;
    private static final int CELLS = 9;

    private final HistoryFormat format;
    private final ValueTable values = new ValueTable();
    private final List<String> notes = new ArrayList<>();
    private int[][] blocks = new int[4][];
    private int size;
    private int events;
    private int nemesisEvents;
    private int otherLines;
    private boolean sharedLines;
    private boolean invocations = true;
    private final BitSet finalReads = new BitSet();
    private final BitSet withoutValue = new BitSet();

    public RecordedHistory(HistoryFormat format) {
        this.format = format;
    }

    /**
     * Adds an invocation. Invocations and completions must be added in the order in which they happened.
     *
     * @param key nil if the operation names none
     * @return the index of the operation, whose outcome is unknown until it is completed
     * @throws HistoryException if there are too many
     */
    public int invoke(int process, CallType type, int key, int argument, int line) {
        if (size == MOST_OPERATIONS) {
            throw HistoryProblem.TOO_MANY.at(line, MOST_OPERATIONS);
        }
        int block = size >>> BLOCK_BITS;
        if (block == blocks.length) {
            blocks = Arrays.copyOf(blocks, block * 2);
        }
        if (blocks[block] == null) {
            blocks[block] = new int[CELLS << BLOCK_BITS];
        }
        set(size, KIND, type.ordinal() << 8 | CallStatus.UNKNOWN.ordinal());
        set(size, PROCESS, process);
        set(size, KEY, key);
        set(size, ARGUMENT, argument);
        set(size, LINE, line);
        set(size, START, events++);
        return size++;
    }

    /** Adds the completion of an operation. */
    public void complete(int operation, CallStatus status, int result, int line) {
        set(operation, KIND, type(operation).ordinal() << 8 | status.ordinal());
        set(operation, RESULT, result);
        set(operation, END_LINE, line);
        set(operation, END, events++);
    }

    /** Adds a transaction of a history that has only completions, and so says nothing about real time. */
    public void addCompleted(int process, CallStatus status, int key, int value, int line) {
        int operation = invoke(process, CallType.MULTI_KEY, key, value, line);
        events--;
        complete(operation, status, value, line);
        invocations = false;
    }

    /** False if the history has only completions. */
    public boolean hasInvocations() {
        return invocations;
    }

    /** Counts an event of the nemesis, in its place among the others. */
    public void skipNemesis() {
        nemesisEvents++;
        events++;
    }

    /** Counts lines that are no events. */
    public void skipLines(int count) {
        otherLines += count;
    }

    /** Records that two events start in one line, so that a line does not name an event. */
    public void shareLines() {
        sharedLines = true;
    }

    /** Records that the test made a read after its faults had ended. */
    public void markFinal(int operation) {
        finalReads.set(operation);
    }

    /** Records that an invocation lacks the field for its value, which is not the same as nil. */
    public void markWithoutValue(int operation) {
        withoutValue.set(operation);
    }

    /** Adds a sentence about what was left out of the history. */
    public void note(String sentence) {
        notes.add(sentence);
    }

    private void set(int operation, int cell, int value) {
        blocks[operation >>> BLOCK_BITS][(operation & ((1 << BLOCK_BITS) - 1)) * CELLS + cell] = value;
    }

    private int get(int operation, int cell) {
        return blocks[operation >>> BLOCK_BITS][(operation & ((1 << BLOCK_BITS) - 1)) * CELLS + cell];
    }

    public HistoryFormat format() {
        return format;
    }

    public ValueTable values() {
        return values;
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    public EventCounts counts() {
        return new EventCounts(events - nemesisEvents, nemesisEvents, 0, otherLines);
    }

    public boolean sharedLines() {
        return sharedLines;
    }

    public boolean markedFinal(int operation) {
        return finalReads.get(operation);
    }

    public boolean withoutValue(int operation) {
        return withoutValue.get(operation);
    }

    /** Names the invocation: "line 17", or "event 17" where events share lines. */
    public String place(int operation) {
        return sharedLines ? "event " + (start(operation) + 1) : "line " + line(operation);
    }

    /** Names the completion in the same way. */
    public String endPlace(int operation) {
        return sharedLines ? "event " + (end(operation) + 1) : "line " + endLine(operation);
    }

    /** Creates an error at the completion of an operation, or else at its invocation. */
    public HistoryException refusal(
            HistoryProblem problem, int operation, boolean completion, @Nullable Object... arguments) {
        HistoryException error = problem.at(completion ? endLine(operation) : line(operation), arguments);
        return sharedLines ? error.inEvent((completion ? end(operation) : start(operation)) + 1) : error;
    }

    public int size() {
        return size;
    }

    public CallType type(int operation) {
        return TYPES[get(operation, KIND) >>> 8];
    }

    public CallStatus status(int operation) {
        return STATUSES[get(operation, KIND) & 0xFF];
    }

    public int process(int operation) {
        return get(operation, PROCESS);
    }

    public int key(int operation) {
        return get(operation, KEY);
    }

    /** The value of the invocation. */
    public int argument(int operation) {
        return get(operation, ARGUMENT);
    }

    /** The value of the completion; nil if there is none. */
    public int result(int operation) {
        return get(operation, RESULT);
    }

    /** The line of the invocation. */
    public int line(int operation) {
        return get(operation, LINE);
    }

    /** The line of the completion; 0 if there is none. */
    public int endLine(int operation) {
        return get(operation, END_LINE);
    }

    /** The number of events before the invocation. */
    public int start(int operation) {
        return get(operation, START);
    }

    /** The number of events before the completion; 0 if there is none. */
    public int end(int operation) {
        return get(operation, END);
    }
}
