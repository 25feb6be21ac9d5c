package muster.engine.check.register;

import java.util.List;
import muster.engine.call.Operation;

/** The result of the linearizability check for a history of registers. */
public sealed interface LinearizabilityResult {

    /**
     * Every register is linearizable.
     *
     * @param calls the number of calls with information about a register
     * @param keys the number of registers
     */
    record Linearizable(long calls, int keys) implements LinearizabilityResult {}

    /**
     * A register is not linearizable.
     *
     * @param key the register
     * @param sentence what happened, in one sentence
     * @param witness the calls that together prove the violation; at most four if values are unique
     */
    record Violated(String key, String sentence, List<Operation> witness) implements LinearizabilityResult {
        public Violated {
            witness = List.copyOf(witness);
        }
    }

    /**
     * The history is not well-formed, or the search did not end within its budget.
     *
     * @param why the reason, in one sentence
     */
    record UnsupportedHistory(String why) implements LinearizabilityResult {}
}
