package muster.checker.model;

import static muster.checker.search.Violation.ABSENT;

import java.util.ArrayList;
import java.util.List;
import muster.checker.history.CallStatus;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.ValueTable;
import muster.checker.search.LongIntMap;
import muster.checker.txn.TransactionTable;
import org.jspecify.annotations.Nullable;

/**
 * The results in a history that could have broken it. A history without any is linearizable whatever the store does, so it is no pass.
 *
 * <p>A read or a comparison is evidence if there was something on its key to contradict: a successful update that began before it ended,
 * or a state that the user gave with {@code --initial}. It is evidence too if it shows that an unanswered update took effect.
 */
public final class HistoryEvidence {
    /** What is known about one key. */
    private static final class KeyEvidence {
        final int key;
        /** The successful update that began first. */
        int firstUpdate = ABSENT;

        boolean tested;

        KeyEvidence(int key) {
            this.key = key;
        }
    }

    /** Receives each read, comparison and update of a call. */
    private interface AccessVisitor {
        void visit(int call, KeyEvidence key, boolean updates, int seen);
    }

    private final ModelledHistory history;
    private final CallTable calls;
    private final ValueTable values;
    private final LongIntMap numbers = new LongIntMap(16);
    private final List<KeyEvidence> keys = new ArrayList<>();
    private boolean succeeded;
    private boolean observed;
    private int results;
    private int lastCounted = ABSENT;

    /** Gathers the evidence of a history that is not broken. */
    public HistoryEvidence(ModelledHistory history) {
        this.history = history;
        calls = history.calls();
        values = history.recorded().values();
        forEachAccess((call, key, updates, _) -> {
            succeeded |= calls.answered(call) || calls.status(call) == CallStatus.IGNORED;
            if (updates
                    && calls.ok(call)
                    && (key.firstUpdate == ABSENT || calls.start(call) < calls.start(key.firstUpdate))) {
                key.firstUpdate = call;
            }
        });
        forEachAccess((call, key, _, seen) -> {
            observed |= seen != ABSENT;
            if (seen != ABSENT && tests(call, key, seen)) {
                key.tested = true;
                results += call == lastCounted ? 0 : 1;
                lastCounted = call;
            }
        });
    }

    private void forEachAccess(AccessVisitor visitor) {
        for (int call = 0; call < calls.size(); call++) {
            CallType type = calls.type(call);
            if (history.model().transactional()) {
                TransactionTable table = history.transactions();
                for (int step = table.firstStep(call); step < table.firstStep(call + 1); step++) {
                    visitor.visit(
                            call,
                            key(table.keyCode(step)),
                            table.writes(step),
                            table.writes(step) ? ABSENT : table.value(step));
                }
                continue;
            }
            if (type == CallType.MULTI_KEY) {
                for (MultiKeyModel.KeyAccess access :
                        MultiKeyModel.accesses(calls, values, call, history.ignoresNil())) {
                    visitor.visit(call, key(access.key()), access.writes(), access.writes() ? ABSENT : access.value());
                }
                succeeded |= calls.ok(call);
                continue;
            }
            // A refused acquire is a result too: the lock could have been granted twice.
            boolean observes = switch (type) {
                case READ, COMPARE_AND_SET, DRAIN -> calls.answered(call);
                case DEQUEUE -> calls.ok(call) && !history.options().finalReads();
                case ACQUIRE -> calls.status(call) != CallStatus.UNKNOWN;
                case RELEASE -> calls.ok(call) && history.initialGiven();
                case WRITE, APPEND, DELETE, MULTI_KEY, ADD, TRANSFER, ENQUEUE -> false;
            };
            visitor.visit(
                    call,
                    key(calls.key(call)),
                    !type.returnsValue(),
                    observes ? RegisterCheck.seen(calls, call) : ABSENT);
        }
    }

    private KeyEvidence key(int code) {
        int number = numbers.number(code);
        if (number == keys.size()) {
            keys.add(new KeyEvidence(code));
        }
        return keys.get(number);
    }

    private boolean tests(int call, KeyEvidence key, int seen) {
        boolean updated =
                key.firstUpdate != ABSENT && key.firstUpdate != call && calls.start(key.firstUpdate) <= calls.end(call);
        boolean given = history.initialGiven() && calls.ok(call);
        return switch (history.model()) {
            case REGISTER, KV, COUNTER, LIST_APPEND, RW_REGISTER ->
                updated || given || (calls.ok(call) && seen != ValueTable.NIL && seen != history.initial(key.key));
            case MUTEX -> updated || given;
            case QUEUE -> updated || QueueCheck.taken(calls, values, call).length > 0;
            case SET -> updated || given || (seen != ValueTable.NIL && values.size(seen) > 0);
            case BANK -> {
                if (history.initial() != ValueTable.NIL) {
                    yield updated || given || seen != history.initial();
                }
                // The first read sets the balances, so nothing can contradict it.
                int first = history.accounts().firstRead(call);
                yield call != first && (updated || seen != calls.value(first));
            }
        };
    }

    /** The number of operations whose result could have broken the history. */
    public int results() {
        return results;
    }

    /** The keys without such a result, as text, in the order of the file; empty if the operations name no keys. */
    public List<String> untestedKeys() {
        return keys.stream()
                .filter(key -> !key.tested && key.key != ValueTable.NIL)
                .map(key -> values.text(key.key))
                .toList();
    }

    /** Says what the history lacks; null if it has evidence. */
    public @Nullable String lack() {
        if (results > 0) {
            return null;
        }
        String sameKey = keys.size() > 1 ? " of the same key" : "";
        if (!succeeded) {
            return "no operation succeeded";
        }
        if (history.model() == ModelKind.MUTEX) {
            return "no acquire was answered after a successful one" + sameKey;
        }
        if (history.model() == ModelKind.QUEUE) {
            return "no %s follows a successful enqueue%s"
                    .formatted(history.options().finalReads() ? "drain" : "dequeue", sameKey);
        }
        if (!observed && history.options().finalReads()) {
            return "no final read returned a value after the last add";
        }
        if (!observed) {
            return "no read returned a value";
        }
        return history.model() == ModelKind.BANK && history.initial() == ValueTable.NIL
                ? "the first read sets the balances, and no other read follows a successful transfer" + sameKey
                : "no read follows a successful update" + sameKey;
    }
}
