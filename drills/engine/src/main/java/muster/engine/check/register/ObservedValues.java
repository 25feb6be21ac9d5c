package muster.engine.check.register;

import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import org.jspecify.annotations.Nullable;

/** Extracts the values that clients observed. */
public final class ObservedValues {

    private ObservedValues() {}

    /** Returns the value that an acknowledged call wrote or read; null if there was no value, or no acknowledgement. */
    public static @Nullable String value(Operation op) {
        return switch (op.settled()) {
            case Outcome.Acked acked -> acked.value();
            case Outcome.AckedLocally acked -> acked.value();
            case Outcome.Refused refused -> null;
            case Outcome.Unknown unknown -> null;
        };
    }

    /** Returns the log position of an acknowledged call; null if it was not acknowledged. */
    public static @Nullable LogPosition stamp(Operation op) {
        return switch (op.settled()) {
            case Outcome.Acked acked -> acked.stamp();
            case Outcome.AckedLocally acked -> acked.stamp();
            case Outcome.Refused refused -> null;
            case Outcome.Unknown unknown -> null;
        };
    }
}
