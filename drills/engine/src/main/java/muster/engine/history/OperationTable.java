package muster.engine.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.call.Operation;
import org.jspecify.annotations.Nullable;

/** Calls stored in columns. A call takes about fifty bytes; an {@link Operation} with its parts takes two hundred. Not thread-safe. */
final class OperationTable {

    /** The fields that many calls have in common. */
    record CallHeader(
            int client,
            Operation.Kind kind,
            String endpoint,
            @Nullable String function) {}

    private final TextDictionary texts;
    private final List<CallHeader> common = new ArrayList<>();
    private final Map<CallHeader, Integer> codes = new HashMap<>();

    /** The index in {@link #common}, counted from 1; 0 for a row without a call. */
    private final IntColumn asked = new IntColumn();

    /** The difference between the call's id and its row. */
    private final IntColumn shift = new IntColumn();

    private final LongColumn process = new LongColumn();
    private final IntColumn key = new IntColumn();

    /** The XOR with {@link #usualArgument}. It is 0 for most rows, and then takes no memory. */
    private final IntColumn argument = new IntColumn();

    private final IntColumn expected = new IntColumn();

    /** The id of the parent plus 1; 0 if there is none. */
    private final IntColumn parent = new IntColumn();

    private final LongColumn due = new LongColumn();
    private final LongColumn sent = new LongColumn();
    private final LongColumn done = new LongColumn();
    private final OutcomeColumn outcome;

    /** The row of the late response, counted from 1; 0 if there is none. */
    private final IntColumn late = new IntColumn();

    private final LongColumn lateDone = new LongColumn();
    private final OutcomeColumn lateOutcome;
    private int lateResponses;

    OperationTable(TextDictionary texts) {
        this.texts = texts;
        outcome = new OutcomeColumn(texts);
        lateOutcome = new OutcomeColumn(texts);
    }

    TextDictionary texts() {
        return texts;
    }

    void put(int row, Operation op) {
        sent(
                row,
                op.id(),
                common(op.client(), op.kind(), op.endpoint(), op.function()),
                op.process(),
                op.dueNanos(),
                op.sentNanos());
        texts(row, texts.code(op.key()), texts.code(op.argument()), texts.code(op.expected()));
        Long whole = op.parent();
        if (whole != null) {
            parent(row, whole);
        }
        done.set(row, op.doneNanos());
        outcome.set(row, op.outcome());
        Operation.Late answer = op.late();
        if (answer != null) {
            late(row, answer.doneNanos()).set(lateResponses - 1, answer.outcome());
        }
    }

    /** The code of the fields that many calls have in common. */
    int common(int client, Operation.Kind kind, String endpoint, @Nullable String function) {
        return codes.computeIfAbsent(new CallHeader(client, kind, endpoint, function), fresh -> {
            common.add(fresh);
            return common.size();
        });
    }

    void sent(int row, long number, int sharing, long by, long dueNanos, long sentNanos) {
        shift.set(row, Math.toIntExact(number - row));
        asked.set(row, sharing);
        process.set(row, by);
        due.set(row, dueNanos);
        sent.set(row, sentNanos);
    }

    /** Sets the key, the argument and the expected value, each as a code of the dictionary. */
    void texts(int row, int register, int wrote, int wanted) {
        key.set(row, register);
        argument.set(row, wrote ^ usualArgument(row));
        expected.set(row, wanted);
    }

    void parent(int row, long id) {
        parent.set(row, Math.toIntExact(id + 1));
    }

    /** The code of the argument that Muster's workloads write: the letter v and the call's id. */
    private int usualArgument(int row) {
        return asked(row).kind().mutates() ? TextDictionary.numbered('v', id(row)) : TextDictionary.NONE;
    }

    /** Sets when a call ended, and returns the column for its outcome. The caller must set the same row there. */
    OutcomeColumn done(int row, long atNanos) {
        done.set(row, atNanos);
        return outcome;
    }

    /** Sets when a late response arrived, and returns the column for its outcome. The caller must set the row {@link #lateResponses} - 1 there. */
    OutcomeColumn late(int row, long atNanos) {
        lateDone.set(lateResponses, atNanos);
        lateResponses++;
        late.set(row, lateResponses);
        return lateOutcome;
    }

    int lateResponses() {
        return lateResponses;
    }

    boolean present(int row) {
        return asked.get(row) != 0;
    }

    CallHeader asked(int row) {
        return common.get(asked.get(row) - 1);
    }

    long id(int row) {
        return row + (long) shift.get(row);
    }

    long process(int row) {
        return process.get(row);
    }

    /** The code of the key's text. */
    int key(int row) {
        return key.get(row);
    }

    /** The code of the argument's text. */
    int argument(int row) {
        return argument.get(row) ^ usualArgument(row);
    }

    /** The code of the expected value's text. */
    int expected(int row) {
        return expected.get(row);
    }

    long dueNanos(int row) {
        return due.get(row);
    }

    long sentNanos(int row) {
        return sent.get(row);
    }

    long doneNanos(int row) {
        return done.get(row);
    }

    OutcomeColumn.OutcomeKind outcome(int row) {
        return outcome.ending(row);
    }

    OutcomeColumn.OutcomeKind settled(int row) {
        int answer = late.get(row);
        return answer == 0 ? outcome.ending(row) : lateOutcome.ending(answer - 1);
    }

    /** The code of the value that an acknowledged call read or wrote. */
    int value(int row) {
        int answer = late.get(row);
        return answer == 0 ? outcome.value(row) : lateOutcome.value(answer - 1);
    }

    String server(int row) {
        int answer = late.get(row);
        return answer == 0 ? outcome.member(row) : lateOutcome.member(answer - 1);
    }

    /** The term of the acknowledgement; -1 if there is none. */
    long epoch(int row) {
        int answer = late.get(row);
        return answer == 0 ? outcome.epoch(row) : lateOutcome.epoch(answer - 1);
    }

    boolean hasLateResponse(int row) {
        return late.get(row) != 0;
    }

    /** The same as {@link Operation#returnNanos()}. */
    long returnNanos(int row) {
        int answer = late.get(row);
        if (answer == 0) {
            return outcome.ending(row) == OutcomeColumn.OutcomeKind.UNKNOWN ? Long.MAX_VALUE : done.get(row);
        }
        return lateOutcome.ending(answer - 1) == OutcomeColumn.OutcomeKind.UNKNOWN
                ? Long.MAX_VALUE
                : lateDone.get(answer - 1);
    }

    Operation get(int row) {
        CallHeader header = asked(row);
        int answer = late.get(row);
        return new Operation(
                id(row),
                header.client(),
                process.get(row),
                header.kind(),
                Objects.requireNonNull(texts.text(key.get(row))),
                texts.text(argument(row)),
                texts.text(expected.get(row)),
                header.endpoint(),
                due.get(row),
                sent.get(row),
                done.get(row),
                outcome.get(row),
                answer == 0 ? null : new Operation.Late(lateDone.get(answer - 1), lateOutcome.get(answer - 1)),
                header.function(),
                parent.get(row) == 0 ? null : Long.valueOf(parent.get(row) - 1L));
    }
}
