package muster.checker.model;

import static muster.checker.search.Violation.ABSENT;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import muster.checker.history.CallStatus;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.HistoryProblem;
import muster.checker.history.RecordedHistory;
import muster.checker.history.ValueTable;
import muster.checker.search.CheckerResult;
import muster.checker.search.LongIntMap;
import muster.checker.search.SearchBudget;
import muster.checker.search.TimedCall;
import muster.checker.search.Violation;
import org.jspecify.annotations.Nullable;

/**
 * Decides a queue with unique elements, without a search. It is linearizable unless an element comes from nowhere, comes out twice or
 * overtakes another, or a call finds it empty while it cannot be (Henzinger, Sezgin and Vafeiadis, 2013).
 */
final class QueueCheck {
    private final CallTable table;
    private final ValueTable values;
    private final int[] calls;
    private final LongIntMap enqueues = new LongIntMap(16);
    /** For each enqueue: the call that returned its element, or the unanswered one that may have taken it. */
    private final LongIntMap takers = new LongIntMap(16);

    private int repeated = ABSENT;

    private QueueCheck(CallTable table, ValueTable values, int[] calls) {
        this.table = table;
        this.values = values;
        this.calls = calls;
        for (int call : calls) {
            if (table.type(call) == CallType.ENQUEUE && table.possible(call) && repeated == ABSENT) {
                if (enqueues.get(table.value(call)) == LongIntMap.NONE) {
                    enqueues.put(table.value(call), call);
                } else {
                    repeated = call;
                }
            }
        }
    }

    /** A drain is many dequeues, which the search cannot tell apart. */
    static void requireUniqueIfDrained(CallTable table, RecordedHistory history) {
        for (int[] calls : table.byKey()) {
            QueueCheck queue = new QueueCheck(table, history.values(), calls);
            if (queue.repeated != ABSENT && Arrays.stream(calls).anyMatch(call -> table.type(call) == CallType.DRAIN)) {
                int element = table.value(queue.repeated);
                throw history.refusal(
                        HistoryProblem.ELEMENT_REPEATED,
                        queue.repeated,
                        false,
                        "a queue with a drain",
                        history.values().text(element),
                        history.place(queue.enqueues.get(element)));
            }
        }
    }

    /** @param ordered false to ask only that no element is invented, and that none is left after the last drain */
    static CheckerResult check(CallTable table, ValueTable values, boolean ordered, SearchBudget budget) {
        List<int[]> queues = table.byKey();
        List<int[]> searched = new ArrayList<>();
        for (int[] calls : queues) {
            QueueCheck queue = new QueueCheck(table, values, calls);
            Violation violation = queue.repeated == ABSENT ? queue.violation(ordered) : null;
            if (violation != null) {
                return new CheckerResult.Broken(violation);
            }
            if (queue.repeated != ABSENT && ordered) {
                searched.add(calls);
            }
        }
        CheckerResult holds = new CheckerResult.Holds(
                IntStream.range(0, table.size()).filter(table::ok).count(), queues.size());
        CheckerResult rest = searched.isEmpty() ? holds : QueueModel.check(table, searched, budget);
        return rest instanceof CheckerResult.Holds ? holds : rest;
    }

    /** The elements that a call returned. */
    static int[] taken(CallTable table, ValueTable values, int call) {
        int value = table.value(call);
        if (table.type(call) == CallType.ENQUEUE || !table.ok(call) || value == ValueTable.NIL) {
            return new int[0];
        }
        return table.type(call) == CallType.DEQUEUE
                ? new int[] {value}
                : values.elements(value).toArray();
    }

    private @Nullable Violation violation(boolean ordered) {
        for (int call : calls) {
            Violation violation = match(call, ordered);
            if (violation != null) {
                return violation;
            }
        }
        int[] certain = table.byEnd(where(call -> table.type(call) == CallType.ENQUEUE && table.ok(call)));
        // The oldest elements that nobody returned have most need of the earliest unanswered dequeues.
        int[] unanswered = table.byStart(
                where(call -> table.type(call) != CallType.ENQUEUE && table.status(call) == CallStatus.UNKNOWN));
        int next = 0;
        for (int enqueue : certain) {
            if (takers.get(enqueue) == LongIntMap.NONE && next < unanswered.length) {
                takers.put(enqueue, unanswered[next]);
                next += table.type(unanswered[next]) == CallType.DRAIN ? 0 : 1;
            }
        }
        return ordered ? outOfOrder(certain) : lost(certain);
    }

    private @Nullable Violation match(int call, boolean ordered) {
        int latest = ABSENT;
        for (int element : taken(table, values, call)) {
            int enqueue = enqueues.get(element);
            if (enqueue == LongIntMap.NONE) {
                int[] refused = where(other -> table.type(other) == CallType.ENQUEUE
                        && table.value(other) == element
                        && table.start(other) <= table.end(call));
                return refused.length == 0
                        ? Violation.of(Violation.Type.NEVER_WRITTEN, call)
                        : Violation.of(Violation.Type.REFUSED_WRITE, refused[0], call);
            }
            if (table.end(call) < table.start(enqueue)) {
                return Violation.of(Violation.Type.REVERSED, call, enqueue);
            }
            int earlier = takers.put(enqueue, call);
            if (ordered && earlier != LongIntMap.NONE) {
                return Violation.of(Violation.Type.DEQUEUED_TWICE, enqueue, earlier, call);
            }
            if (ordered
                    && latest != ABSENT
                    && table.end(enqueue) < table.start(latest)
                    && values.shape(table.value(call)) == ValueTable.Shape.VECTOR) {
                return Violation.of(Violation.Type.OVERTAKEN, enqueue, latest, call);
            }
            latest = latest == ABSENT || table.start(enqueue) > table.start(latest) ? enqueue : latest;
        }
        return null;
    }

    private @Nullable Violation outOfOrder(int[] certain) {
        // From each time on: of the elements that are enqueued by then, the one that stays longest.
        NavigableMap<Long, Integer> staying = new TreeMap<>();
        for (int enqueue : certain) {
            if (staying.isEmpty()
                    || staysUntil(enqueue) > staysUntil(staying.lastEntry().getValue())) {
                staying.put(table.end(enqueue), enqueue);
            }
        }
        for (int call : calls) {
            Map.Entry<Long, Integer> ahead = staying.lowerEntry(table.start(call));
            int taker = takers.get(call);
            if (ahead != null && taker != LongIntMap.NONE && table.end(taker) < staysUntil(ahead.getValue())) {
                return Violation.of(Violation.Type.OVERTAKEN, ahead.getValue(), call, taker);
            }
            boolean empty =
                    table.ok(call) && (table.type(call) == CallType.DRAIN || table.value(call) == ValueTable.NIL);
            List<Integer> present = new ArrayList<>();
            for (long time = table.start(call);
                    empty && ahead != null && staysUntil(ahead.getValue()) > time;
                    ahead = staying.lowerEntry(time)) {
                present.add(ahead.getValue());
                time = staysUntil(ahead.getValue());
                if (time > table.end(call)) {
                    present.add(call);
                    return new Violation(Violation.Type.NOT_EMPTY, present);
                }
            }
        }
        return null;
    }

    private @Nullable Violation lost(int[] certain) {
        int[] drains = table.byStart(where(call -> table.type(call) == CallType.DRAIN && table.ok(call)));
        for (int i = 0; drains.length > 0 && i < certain.length; i++) {
            int last = drains[drains.length - 1];
            if (takers.get(certain[i]) == LongIntMap.NONE && table.end(certain[i]) < table.start(last)) {
                return Violation.of(Violation.Type.NOT_EMPTY, certain[i], last);
            }
        }
        return null;
    }

    private long staysUntil(int enqueue) {
        return takers.get(enqueue) == LongIntMap.NONE ? TimedCall.NEVER : table.start(takers.get(enqueue));
    }

    private int[] where(IntPredicate condition) {
        return Arrays.stream(calls).filter(condition).toArray();
    }
}
