package muster.checker.model;

import muster.checker.txn.ConsistencyLevel;
import org.jspecify.annotations.Nullable;

/**
 * How to understand a history. What is null is taken from the history.
 *
 * @param initial the state before the first operation, as EDN or JSON
 * @param ignoreNilReads true if a read of nil says nothing about a register, as in Knossos; false if it says that the register is unset
 * @param negativeBalances true if an account may be overdrawn
 * @param consistency the level of transactions; null for the strongest
 * @param finalReads true to judge a set, a counter or a queue only by what it has in the end
 */
public record ModelOptions(
        @Nullable ModelKind model,
        @Nullable String initial,
        @Nullable Boolean ignoreNilReads,
        boolean negativeBalances,
        @Nullable ConsistencyLevel consistency,
        boolean finalReads) {
    /** Takes everything from the history. */
    public static final ModelOptions RECOGNIZED = new ModelOptions(null, null, null, false);

    /** Asks for the strongest promise of the model. */
    public ModelOptions(
            @Nullable ModelKind model,
            @Nullable String initial,
            @Nullable Boolean ignoreNilReads,
            boolean negativeBalances) {
        this(model, initial, ignoreNilReads, negativeBalances, null, false);
    }
}
