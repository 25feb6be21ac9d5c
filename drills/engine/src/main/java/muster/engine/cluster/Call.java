package muster.engine.cluster;

import muster.engine.call.Operation;
import org.jspecify.annotations.Nullable;

/**
 * One operation that a client sends to the store.
 *
 * @param op {@link Operation#id()}. The store saves this id with the write, so that the write can be found after recovery
 * @param kind the kind of operation
 * @param key the register or the element; {@link #ALL_ACCOUNTS} for transfers and snapshots. For a function, its scope: a name of lowercase
 *     letters, digits and hyphens. Functions of different scopes share no keys or tables
 * @param argument the value to write, or the text of a {@link muster.engine.call.Transfer}; unique within the run; null for reads
 * @param expected for a compare-and-set, the value that the register must have; null otherwise
 * @param request for a function, what to send; null otherwise
 */
public record Call(
        long op,
        Operation.Kind kind,
        String key,
        @Nullable String argument,
        @Nullable String expected,
        @Nullable Request request) {

    /** The key that stands for all bank accounts together. */
    public static final String ALL_ACCOUNTS = "bank";

    /** Creates a read or a write. */
    public Call(long op, Operation.Kind kind, String key, @Nullable String argument, @Nullable String expected) {
        this(op, kind, key, argument, expected, null);
    }

    /** Creates the call of a function. */
    public static Call of(long op, String scope, Request request) {
        return new Call(op, Operation.Kind.FUNCTION, scope, null, null, request);
    }
}
