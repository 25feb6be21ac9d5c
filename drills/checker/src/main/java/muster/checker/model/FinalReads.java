package muster.checker.model;

import static muster.checker.search.Violation.ABSENT;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.RecordedHistory;
import muster.checker.history.ValueTable;
import muster.checker.search.CheckerResult;
import muster.checker.search.SearchBudget;
import muster.checker.search.Violation;
import org.jspecify.annotations.Nullable;

/**
 * Tells a store that converges from one that loses updates, in a history that is not linearizable. The final reads are those that the file
 * marks. In a set or a counter without marks, they are the last read of each process, if it began after the last add had ended.
 */
final class FinalReads {
    private FinalReads() {}

    /** Returns a sentence about the final reads; none if a key has no such read, or if they are not known to be complete or wrong. */
    static List<String> describe(ModelledHistory history, Violation violation, SearchBudget budget) {
        boolean grows = history.model() == ModelKind.SET || history.model() == ModelKind.COUNTER;
        boolean invented = switch (violation.type()) {
            case NEVER_WRITTEN, REFUSED_WRITE, DUPLICATE_ELEMENT -> true;
            case OUT_OF_BOUNDS -> violation.witness().size() == 1;
            default -> false;
        };
        if (invented || history.model() == ModelKind.BANK) {
            return List.of();
        }
        CallTable calls = history.calls();
        BitSet reads = of(history.recorded(), calls, grows);
        if (reads.isEmpty()) {
            return List.of();
        }
        if (violation.witness().stream().allMatch(call -> reads.get(call) || calls.type(call) != CallType.READ)) {
            return List.of();
        }
        return switch (history.decideFinal(calls.withReads(reads::get), budget)) {
            case CheckerResult.Holds _
            when coversAllKeys(calls, reads) ->
                List.of("The final reads are complete, which is all that an eventually consistent store promises."
                        + (grows ? " To judge only those: --final-reads" : ""));
            case CheckerResult.Broken _
            when grows && history.recorded().markedFinal(reads.nextSetBit(0)) ->
                List.of("The final reads are wrong too, so eventual consistency does not explain this.");
            default -> List.of();
        };
    }

    /** @param grows true for a set or a counter */
    static BitSet of(RecordedHistory recorded, CallTable calls, boolean grows) {
        BitSet marked = new BitSet();
        IntStream.range(0, calls.size()).filter(recorded::markedFinal).forEach(marked::set);
        if (marked.isEmpty() && grows) {
            return lastReads(recorded, calls);
        }
        IntStream.range(0, calls.size()).filter(call -> !calls.ok(call)).forEach(marked::clear);
        return marked;
    }

    /** Judges each read of a set or a counter by itself, as Jepsen does: it has all that was acknowledged, and only what may have been added. */
    static CheckerResult check(CallTable table, ValueTable values, int initial) {
        List<int[]> keys = table.byKey();
        for (int[] calls : keys) {
            for (int read : calls) {
                if (table.type(read) == CallType.READ && table.ok(read)) {
                    Violation violation = values.integer(initial).isPresent()
                            ? ofCounter(table, values, initial, calls, read)
                            : ofSet(table, values, initial, calls, read);
                    if (violation != null) {
                        return new CheckerResult.Broken(violation);
                    }
                }
            }
        }
        return new CheckerResult.Holds(
                IntStream.range(0, table.size()).filter(table::ok).count(), keys.size());
    }

    private static @Nullable Violation ofCounter(
            CallTable table, ValueTable values, int initial, int[] calls, int read) {
        CounterModel.CounterBounds bounds =
                CounterModel.bounds(table, values, values.integer(initial).orElseThrow(), read, calls);
        long sum = values.integer(table.value(read)).orElse(0);
        return sum < bounds.low() || sum > bounds.high()
                ? Violation.of(Violation.Type.OUT_OF_BOUNDS, ABSENT, read)
                : null;
    }

    private static @Nullable Violation ofSet(CallTable table, ValueTable values, int initial, int[] calls, int read) {
        Set<Integer> seen = values.elements(table.value(read)).boxed().collect(Collectors.toSet());
        if (!values.elements(initial).allMatch(seen::contains)) {
            return Violation.of(Violation.Type.MISSING_ELEMENT, ABSENT, read);
        }
        Set<Integer> unexplained = new TreeSet<>(seen);
        values.elements(initial).forEach(unexplained::remove);
        for (int add : calls) {
            if (table.type(add) == CallType.ADD && table.possible(add) && table.start(add) <= table.end(read)) {
                unexplained.remove(table.value(add));
                if (table.end(add) < table.start(read) && !seen.contains(table.value(add))) {
                    return Violation.of(Violation.Type.MISSING_ELEMENT, add, read);
                }
            }
        }
        return unexplained.isEmpty()
                ? null
                : StaleReadScan.unwritten(
                        table, calls, read, unexplained.iterator().next());
    }

    private static BitSet lastReads(RecordedHistory recorded, CallTable calls) {
        Map<Integer, Long> lastAdds = new HashMap<>();
        for (int call = 0; call < calls.size(); call++) {
            if (calls.type(call) == CallType.ADD) {
                lastAdds.merge(calls.key(call), calls.ok(call) ? calls.end(call) : calls.start(call), Math::max);
            }
        }
        Map<List<Integer>, Integer> last = new HashMap<>();
        for (int call = 0; call < calls.size(); call++) {
            if (calls.type(call) == CallType.READ
                    && calls.ok(call)
                    && calls.start(call) > lastAdds.getOrDefault(calls.key(call), Long.MIN_VALUE)) {
                last.put(List.of(calls.key(call), recorded.process(call)), call);
            }
        }
        BitSet reads = new BitSet();
        last.values().forEach(reads::set);
        return reads;
    }

    private static boolean coversAllKeys(CallTable calls, BitSet reads) {
        Set<Integer> keys = new HashSet<>();
        reads.stream().forEach(read -> keys.add(calls.key(read)));
        return keys.size() == calls.byKey().size();
    }
}
