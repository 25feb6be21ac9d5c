package muster.checker.search;

import java.util.Arrays;
import java.util.List;

/**
 * Why a history is not linearizable.
 *
 * @param calls indexes into the history, in the roles that the type lists; {@link #ABSENT} for a role that no call has
 */
public record Violation(Type type, List<Integer> calls) {
    /** Stands for the initial state where a role would name a write. */
    public static final int ABSENT = -1;

    public Violation {
        calls = List.copyOf(calls);
    }

    /** The kind of a violation. Each constant lists the roles of its calls. */
    public enum Type {
        /** Calls that contradict each other, whichever of the remaining calls took effect. The last one ended last. */
        NO_ORDER,
        /** The calls around the last one, which fits no order. The proof needs earlier calls too. */
        NO_ORDER_NEARBY,
        /** A call that saw a value which no call had written by then. */
        NEVER_WRITTEN,
        /** A refused write; a call that saw its value. */
        REFUSED_WRITE,
        /** Two compare-and-sets that replaced the same unique value. */
        REPLACED_TWICE,
        /** Compare-and-sets that replaced each other's values. */
        CYCLE,
        /** A call that ended before the second one started, although it needs the effect of the second. */
        REVERSED,
        /** The first call with a value, or absent; two calls with a newer value, which may be one; a later call with the old value. */
        STALE,
        /** A call that added or saw an element, or absent; a later read without it. */
        MISSING_ELEMENT,
        /** An add; a later add; a read with the element of the second, and without that of the first. */
        SKIPPED_ELEMENT,
        /** A read that contains an element twice. */
        DUPLICATE_ELEMENT,
        /** Two reads, each with an element that the other lacks. */
        DIVERGED,
        /** The last addition before a read of a counter, or absent; the read, whose value no choice of additions reaches. */
        OUT_OF_BOUNDS,
        /** A read of a counter that only grows; a later read with a lower value. */
        DECREASED,
        /** A read with the right total, or absent; a read with another total. */
        WRONG_TOTAL,
        /** A read with a negative balance. */
        NEGATIVE_BALANCE,
        /** A read that returned nil, for all balances or for one. */
        NIL_BALANCE,
        /** The first read, or absent if the accounts were given; a read with an account that the bank does not have. */
        UNKNOWN_ACCOUNT,
        /** An enqueue; two calls that both returned its element, which may be one drain. */
        DEQUEUED_TWICE,
        /** An enqueue; a later enqueue; a call that returned the second element while the first was still there. */
        OVERTAKEN,
        /** Enqueues, of whose elements at least one was there at any moment of the last call, which found the queue empty. */
        NOT_EMPTY
    }

    /** Returns a violation with the calls in the roles that the type lists. */
    public static Violation of(Type type, int... calls) {
        return new Violation(type, Arrays.stream(calls).boxed().toList());
    }

    /** The calls that show the violation, each once. */
    public List<Integer> witness() {
        return calls.stream().filter(call -> call != ABSENT).distinct().toList();
    }
}
