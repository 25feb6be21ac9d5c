package muster.checker.model;

import static muster.checker.search.Violation.ABSENT;

import java.util.List;
import java.util.stream.Stream;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.ValueTable;
import muster.checker.search.CheckerResult;
import muster.checker.search.Model;
import muster.checker.search.SearchBudget;
import org.jspecify.annotations.Nullable;

/** A first-in, first-out queue for the search. Only a queue whose elements repeat needs it; {@link QueueCheck} decides the others. */
final class QueueModel implements Model<List<Integer>, QueueModel.QueueCall> {
    /** @param element nil if a dequeue found the queue empty; absent if its result is unknown */
    record QueueCall(boolean enqueues, int element) {}

    static CheckerResult check(CallTable table, List<int[]> queues, SearchBudget budget) {
        return TableSearch.check(
                table,
                queues,
                _ -> new QueueModel(),
                call -> {
                    boolean enqueues = table.type(call) == CallType.ENQUEUE;
                    return new QueueCall(enqueues, enqueues || table.ok(call) ? table.value(call) : ABSENT);
                },
                budget);
    }

    @Override
    public List<Integer> initial() {
        return List.of();
    }

    @Override
    public @Nullable List<Integer> step(List<Integer> state, QueueCall call) {
        if (call.enqueues()) {
            return Stream.concat(state.stream(), Stream.of(call.element())).toList();
        }
        if (state.isEmpty()) {
            return call.element() == ValueTable.NIL ? state : null;
        }
        return call.element() == ABSENT || call.element() == state.getFirst()
                ? List.copyOf(state.subList(1, state.size()))
                : null;
    }

    @Override
    public boolean readOnly(QueueCall call) {
        return call.element() == ValueTable.NIL;
    }
}
