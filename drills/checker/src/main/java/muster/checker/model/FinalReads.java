package muster.checker.model;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import muster.checker.history.CallTable;
import muster.checker.history.CallType;
import muster.checker.history.RecordedHistory;
import muster.checker.search.CheckerResult;
import muster.checker.search.SearchBudget;
import muster.checker.search.Violation;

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
        BitSet marked = new BitSet();
        for (int call = 0; call < calls.size(); call++) {
            marked.set(call, history.recorded().markedFinal(call) && calls.ok(call));
        }
        BitSet reads = marked.isEmpty() && grows ? lastReads(history.recorded(), calls) : marked;
        if (reads.isEmpty()) {
            return List.of();
        }
        if (violation.witness().stream().allMatch(call -> reads.get(call) || calls.type(call) != CallType.READ)) {
            return List.of();
        }
        return switch (history.decideFinal(calls.withReads(reads::get), budget)) {
            case CheckerResult.Holds _
            when coversAllKeys(calls, reads) ->
                List.of("The final reads are complete, which is all that an eventually consistent store promises.");
            case CheckerResult.Broken _
            when grows && !marked.isEmpty() ->
                List.of("The final reads are wrong too, so eventual consistency does not explain this.");
            default -> List.of();
        };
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
