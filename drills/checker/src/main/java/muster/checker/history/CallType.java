package muster.checker.history;

import java.util.Locale;
import java.util.Optional;

/** What a call asks for. */
public enum CallType {
    READ,
    WRITE,
    COMPARE_AND_SET,
    APPEND,
    DELETE,
    /** Reads and writes of several registers in one atomic step, as in Knossos's multi-register. */
    MULTI_KEY,
    ACQUIRE,
    RELEASE,
    ADD,
    TRANSFER;

    /** The usual name of the function in a history. */
    public String id() {
        return this == COMPARE_AND_SET ? "cas" : this == MULTI_KEY ? "txn" : name().toLowerCase(Locale.ROOT);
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
                    default -> null;
                });
    }
}
