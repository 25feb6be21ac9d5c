package muster.checker.history;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a call asks for. */
public enum CallType {
    READ,
    WRITE,
    COMPARE_AND_SET,
    APPEND,
    DELETE,
    /** Reads and writes of several registers in one atomic step, as in Knossos's multi-register; or a transaction. */
    MULTI_KEY,
    ACQUIRE,
    RELEASE,
    ADD,
    TRANSFER,
    ENQUEUE,
    DEQUEUE,
    /** Dequeues until the queue is empty. */
    DRAIN;

    /** The usual name of the function in a history. */
    public String id() {
        return this == COMPARE_AND_SET ? "cas" : this == MULTI_KEY ? "txn" : name().toLowerCase(Locale.ROOT);
    }

    /** True if its completion has a value that its invocation lacks. */
    public boolean returnsValue() {
        return this == READ || this == MULTI_KEY || this == DEQUEUE || this == DRAIN;
    }

    /** Returns the type of one step of a transaction; null if there is no such step. */
    public static @Nullable CallType ofStep(String function) {
        return switch (function) {
            case "r", ":r", "read" -> READ;
            case "w", ":w", "write" -> WRITE;
            case "append", ":append" -> APPEND;
            default -> null;
        };
    }

    /** Returns the type of a function as histories name it, in any case; empty if no model knows it. */
    public static Optional<CallType> of(String function) {
        return Optional.ofNullable(
                switch (function.toLowerCase(Locale.ROOT)) {
                    case "read", "get", "final-read" -> READ;
                    case "write", "put" -> WRITE;
                    case "cas", "compare-and-set" -> COMPARE_AND_SET;
                    case "append" -> APPEND;
                    case "delete" -> DELETE;
                    case "txn" -> MULTI_KEY;
                    case "acquire", "lock" -> ACQUIRE;
                    case "release", "unlock" -> RELEASE;
                    case "add", "broadcast" -> ADD;
                    case "transfer" -> TRANSFER;
                    case "enqueue" -> ENQUEUE;
                    case "dequeue" -> DEQUEUE;
                    case "drain" -> DRAIN;
                    default -> null;
                });
    }
}
