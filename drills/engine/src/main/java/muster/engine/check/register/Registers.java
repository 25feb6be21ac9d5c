package muster.engine.check.register;

import java.util.List;
import muster.engine.history.Operation;
import muster.engine.history.OperationList;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether calls on registers are linearizable. Each register is checked separately, because linearizability is local (Herlihy &
 * Wing 1990).
 *
 * <p>The zone algorithm (Gibbons & Korach 1997; Golab, Li & Shah 2011) requires unique values, which Muster's workload guarantees. As an
 * extension of our own, each chain of compare-and-sets forms one block; the tests compare the results with a brute-force search. A register
 * has the value {@code null} before its first write. Local reads, transfers and snapshots are not included.
 */
public final class Registers {

    private Registers() {}

    /** Decides whether a history is linearizable. */
    public static LinearizabilityResult decide(List<Operation> history) {
        OperationList all = OperationList.of(history);
        OperationList calls = all.where(
                index -> all.kind(index).onRegister() && !all.kind(index).local());
        String unsupported = notApplicable(calls);
        if (unsupported != null) {
            return new LinearizabilityResult.UnsupportedHistory(unsupported);
        }
        long judged = 0;
        int registers = 0;
        for (OperationList register : calls.byKey()) {
            LinearizabilityResult decision = new Register(register).decide();
            if (!(decision instanceof LinearizabilityResult.Linearizable linearizable)) {
                return decision;
            }
            judged += linearizable.calls();
            registers++;
        }
        return new LinearizabilityResult.Linearizable(judged, registers);
    }

    private static @Nullable String notApplicable(OperationList calls) {
        for (int index = 0; index < calls.size(); index++) {
            if (calls.returnNanos(index) < calls.sentNanos(index)) {
                return "call %d returned before it was sent".formatted(calls.id(index));
            }
            if (calls.mutates(index) && calls.argumentNumber(index) == 0) {
                return "call %d writes nothing".formatted(calls.id(index));
            }
        }
        return overlapping(calls);
    }

    /** Describes two overlapping calls of one process; null if there are none. */
    private static @Nullable String overlapping(OperationList calls) {
        OperationList bySending = calls.sorted(calls::sentNanos);
        OperationList ordered = bySending.sorted(bySending::process);
        for (int i = 1; i < ordered.size(); i++) {
            if (ordered.process(i) == ordered.process(i - 1) && ordered.sentNanos(i) < ordered.doneNanos(i - 1)) {
                return "process %d sent call %d while call %d was under way"
                        .formatted(ordered.process(i), ordered.id(i), ordered.id(i - 1));
            }
        }
        return null;
    }
}
