package muster.checker.model;

import static muster.checker.search.Violation.ABSENT;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.ValueTable;
import muster.checker.search.CheckerResult;
import muster.checker.search.Model;
import muster.checker.search.SearchBudget;
import muster.checker.search.Violation;
import org.jspecify.annotations.Nullable;

/** A number that calls add to and read. Reads are first compared with their bounds, as Jepsen does; the search then finds the rest. */
final class CounterModel implements Model<Long, CounterModel.CounterCall> {
    /** An addition of a number, or a read that returned it. */
    record CounterCall(boolean reads, long number) {}

    /** The lowest and the highest value that a read can have returned. */
    record CounterBounds(long low, long high) {}

    /** The sums and the latest calls among those that have ended. */
    private record Ended(long increases, long decreases, int lastAdd, int highestRead) {}

    private final CallTable table;
    private final ValueTable values;
    private final long initial;
    private final boolean grows;

    private CounterModel(CallTable table, ValueTable values, int[] calls, long initial) {
        this.table = table;
        this.values = values;
        this.initial = initial;
        grows = Arrays.stream(calls).noneMatch(call -> adds(call) && number(call) < 0);
    }

    static CheckerResult check(CallTable table, ValueTable values, long initial, SearchBudget budget) {
        List<int[]> counters = table.byKey();
        Violation violation = scan(table, values, counters, initial);
        if (violation != null) {
            return new CheckerResult.Broken(violation);
        }
        return TableSearch.check(
                table,
                counters,
                calls -> new CounterModel(table, values, calls, initial),
                call -> new CounterCall(
                        table.type(call) == CallType.READ,
                        values.integer(table.value(call)).orElse(0)),
                budget);
    }

    /** Compares the reads of some counters with their bounds and with each other; null if they fit. */
    private static @Nullable Violation scan(CallTable table, ValueTable values, List<int[]> counters, long initial) {
        for (int[] calls : counters) {
            Violation violation = new CounterModel(table, values, calls, initial).scan(calls);
            if (violation != null) {
                return violation;
            }
        }
        return null;
    }

    /** Returns the bounds of one read, from the additions to its key among some calls. */
    static CounterBounds bounds(CallTable table, ValueTable values, long initial, int read, int[] calls) {
        long low = initial;
        long high = initial;
        for (int call : calls) {
            if (table.key(call) == table.key(read)
                    && table.type(call) == CallType.ADD
                    && table.possible(call)
                    && table.start(call) <= table.end(read)) {
                long number = values.integer(table.value(call)).orElseThrow();
                boolean certain = table.end(call) < table.start(read);
                low += certain || number < 0 ? number : 0;
                high += certain || number > 0 ? number : 0;
            }
        }
        return new CounterBounds(low, high);
    }

    private boolean adds(int call) {
        return table.type(call) == CallType.ADD && table.possible(call);
    }

    private boolean reads(int call) {
        return table.type(call) == CallType.READ && table.ok(call);
    }

    private long number(int call) {
        return values.integer(table.value(call)).orElse(0);
    }

    /** Goes through all starts and ends in the order of time. */
    private @Nullable Violation scan(int[] calls) {
        Map<Integer, Ended> beforeRead = new HashMap<>();
        Ended ended = new Ended(0, 0, ABSENT, ABSENT);
        int[] byStart = table.byStart(calls);
        int next = 0;
        long startedIncreases = 0;
        long startedDecreases = 0;
        for (int call : table.byEnd(calls)) {
            for (; next < byStart.length && table.start(byStart[next]) <= table.end(call); next++) {
                if (adds(byStart[next])) {
                    startedIncreases += Math.max(0, number(byStart[next]));
                    startedDecreases += Math.min(0, number(byStart[next]));
                } else if (reads(byStart[next])) {
                    beforeRead.put(byStart[next], ended);
                }
            }
            long number = number(call);
            Ended before = beforeRead.remove(call);
            if (before != null) {
                boolean low = number < initial + before.increases() + startedDecreases;
                if (low || number > initial + before.decreases() + startedIncreases) {
                    // A read that is too high misses no addition.
                    boolean alone = !low && number > initial + startedIncreases;
                    return Violation.of(Violation.Type.OUT_OF_BOUNDS, alone ? ABSENT : before.lastAdd(), call);
                }
                if (grows && before.highestRead() != ABSENT && number < number(before.highestRead())) {
                    return Violation.of(Violation.Type.DECREASED, before.highestRead(), call);
                }
                if (ended.highestRead() == ABSENT || number >= number(ended.highestRead())) {
                    ended = new Ended(ended.increases(), ended.decreases(), ended.lastAdd(), call);
                }
            } else if (adds(call) && table.ok(call)) {
                ended = new Ended(
                        ended.increases() + Math.max(0, number),
                        ended.decreases() + Math.min(0, number),
                        call,
                        ended.highestRead());
            }
        }
        return null;
    }

    @Override
    public Long initial() {
        return initial;
    }

    @Override
    public @Nullable Long step(Long state, CounterCall call) {
        if (call.reads()) {
            return state == call.number() ? state : null;
        }
        return state + call.number();
    }

    @Override
    public boolean readOnly(CounterCall call) {
        return call.reads();
    }

    @Override
    public boolean commutes(CounterCall call) {
        return !call.reads();
    }

    @Override
    public boolean unreachable(Long state, CounterCall call) {
        return grows && state > call.number();
    }
}
