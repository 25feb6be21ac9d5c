package muster.checker.model;

import static muster.checker.history.CallType.ACQUIRE;
import static muster.checker.history.CallType.ADD;
import static muster.checker.history.CallType.APPEND;
import static muster.checker.history.CallType.COMPARE_AND_SET;
import static muster.checker.history.CallType.DELETE;
import static muster.checker.history.CallType.MULTI_KEY;
import static muster.checker.history.CallType.READ;
import static muster.checker.history.CallType.RELEASE;
import static muster.checker.history.CallType.TRANSFER;
import static muster.checker.history.CallType.WRITE;

import java.util.Locale;
import muster.checker.history.CallType;

/** The built-in models. */
public enum ModelKind {
    REGISTER,
    KV,
    MUTEX,
    SET,
    COUNTER,
    BANK,
    QUEUE,
    LIST_APPEND,
    RW_REGISTER;

    /** The model's name on the command line. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** True if it is judged at a consistency level, by the dependencies between its transactions. */
    public boolean transactional() {
        return this == LIST_APPEND || this == RW_REGISTER;
    }

    /** True if the model has this function. */
    boolean has(CallType type) {
        return switch (this) {
            case REGISTER -> type == READ || type == WRITE || type == COMPARE_AND_SET;
            case KV -> REGISTER.has(type) || type == APPEND || type == DELETE || type == MULTI_KEY;
            case MUTEX -> type == ACQUIRE || type == RELEASE;
            case SET, COUNTER -> type == READ || type == ADD;
            case BANK -> type == READ || type == TRANSFER;
            case QUEUE -> type == CallType.ENQUEUE || type == CallType.DEQUEUE || type == CallType.DRAIN;
            case LIST_APPEND, RW_REGISTER -> type == MULTI_KEY;
        };
    }
}
