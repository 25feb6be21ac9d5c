package muster.engine.check.register;

import java.util.List;
import muster.engine.history.Operation;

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
     * @param witness at most four calls that together prove the violation
     */
    record Violated(String key, String sentence, List<Operation> witness) implements LinearizabilityResult {
        public Violated {
            witness = List.copyOf(witness);
        }
    }

    /**
     * The history violates the assumptions of the algorithm.
     *
     * @param why the reason, in one sentence
     */
    record UnsupportedHistory(String why) implements LinearizabilityResult {}
}
