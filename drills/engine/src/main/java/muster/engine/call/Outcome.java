package muster.engine.call;

import java.util.Optional;
import muster.engine.command.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one call, as its client saw it. Only the client of a store classifies errors, once for each kind of error.
 *
 * <p>{@link Refused} and {@link Unknown} correspond to Jepsen's {@code :fail} and {@code :info}: only a call that certainly was not applied
 * counts as refused.
 */
public sealed interface Outcome {

    /**
     * The store acknowledged the call.
     *
     * @param value the value that a read returned, or that a write wrote. For a compare-and-set, the register's value afterwards, which
     *     differs from the proposed one if the comparison failed. Null if a read found no value
     * @param stamp the position in the store's log
     */
    record Acked(@Nullable String value, LogPosition stamp) implements Outcome {}

    /**
     * The store acknowledged the call, with a warning that the guarantee is weaker than requested: PostgreSQL's commit after a cancelled
     * wait for a synchronous standby (SQLSTATE 01000).
     *
     * @param value as for {@link Acked}
     * @param stamp as for {@link Acked}
     * @param warning the store's own message
     */
    record AckedLocally(@Nullable String value, LogPosition stamp, String warning) implements Outcome {

        /** Joins the lines of the warning. */
        public AckedLocally {
            warning = ForeignText.line(warning);
        }
    }

    /**
     * The call was certainly not applied.
     *
     * @param code the reason, as far as a workload or a check can act on it
     * @param why the error on one line, for people
     */
    record Refused(RefusalCode code, String why) implements Outcome {

        /** Joins the lines of the error. */
        public Refused {
            why = ForeignText.line(why);
        }

        /** Creates a refusal for which no code fits. */
        public Refused(String why) {
            this(RefusalCode.OTHER, why);
        }

        /** Creates the refusal of a call that never left its client. */
        public static Refused notSent(String why) {
            return new Refused(RefusalCode.NOT_SENT, "not sent: " + why);
        }
    }

    /**
     * The call may have been applied, or may still be: a timeout, a lost connection, a leader change.
     *
     * @param why the error on one line
     */
    record Unknown(String why) implements Outcome {

        /** Joins the lines of the error. */
        public Unknown {
            why = ForeignText.line(why);
        }
    }

    /** True if the store acknowledged the call, with its full guarantee or a weaker one. */
    default boolean acknowledged() {
        return switch (this) {
            case Acked acked -> true;
            case AckedLocally acked -> true;
            case Refused refused -> false;
            case Unknown unknown -> false;
        };
    }

    /** Returns the error; empty if the call was acknowledged. */
    default Optional<String> error() {
        return switch (this) {
            case Acked _, AckedLocally _ -> Optional.empty();
            case Refused refused -> Optional.of(refused.why());
            case Unknown unknown -> Optional.of(unknown.why());
        };
    }
}
