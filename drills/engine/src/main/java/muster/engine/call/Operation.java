package muster.engine.call;

import java.util.Optional;
import muster.engine.json.StoredNames;
import org.jspecify.annotations.Nullable;

/**
 * One call of one client, with its start and end. Times are nanoseconds since the run's time zero on one monotonic clock.
 *
 * @param id unique and consecutive within a run, in the order of sending
 * @param client the client that sent it, from 0
 * @param process the client's process number, as in Jepsen: a client continues under a new number after every unknown outcome
 * @param kind the kind of call
 * @param key the register, the element or the set of accounts that was read or written
 * @param argument the value to write, or the text of a {@link Transfer}; null for reads. Unique within a run
 * @param expected for a compare-and-set, the value that the register must have; null otherwise
 * @param endpoint the name of the member that the call was sent to
 * @param dueNanos when the open-loop schedule planned to send it; latency counts from here
 * @param sentNanos when it was sent
 * @param doneNanos when its client stopped waiting: at the response, the error, or the deadline
 * @param outcome the outcome at {@code doneNanos}
 * @param late the response that arrived after the deadline; null if none did
 * @param function for {@link Kind#FUNCTION}, the function's name; null otherwise
 * @param parent the id of the operation that this one is a part of, such as the transfer of an attempt; null if there is none
 */
public record Operation(
        long id,
        int client,
        long process,
        Kind kind,
        String key,
        @Nullable String argument,
        @Nullable String expected,
        String endpoint,
        long dueNanos,
        long sentNanos,
        long doneNanos,
        Outcome outcome,
        @Nullable Late late,
        @Nullable String function,
        @Nullable Long parent) {

    /** Creates a call of any kind but {@link Kind#FUNCTION}. */
    public Operation(
            long id,
            int client,
            long process,
            Kind kind,
            String key,
            @Nullable String argument,
            @Nullable String expected,
            String endpoint,
            long dueNanos,
            long sentNanos,
            long doneNanos,
            Outcome outcome,
            @Nullable Late late) {
        this(
                id, client, process, kind, key, argument, expected, endpoint, dueNanos, sentNanos, doneNanos, outcome,
                late, null, null);
    }

    /** The kind of a call. */
    public enum Kind {
        /** A linearizable read. */
        READ,
        /** A write without a condition. */
        WRITE,
        /** A write on condition that the register has the expected value. */
        COMPARE_AND_SET,
        /** A read of the member's local state, which may be stale (etcd's serializable read). Never part of a linearizability check. */
        LOCAL_READ,
        /** An insert of a new element under an unused key: a register that is written once. */
        INSERT,
        /** An atomic {@link Transfer} between two accounts. */
        TRANSFER,
        /** A linearizable read of the {@link Balances} of all accounts, consistent as of one moment. */
        SNAPSHOT,
        /**
         * A read of the {@link Balances} of all accounts from the member's local state, consistent as of one moment that may be in the
         * past.
         */
        LOCAL_SNAPSHOT,
        /**
         * A function of a workload's own client program. Its key is the name of the variant, and its argument has the function's values,
         * separated by spaces. Only that workload's checks know what it means, so it counts as neither a read nor a write.
         */
        FUNCTION;

        /** True if the call may change the store. */
        public boolean mutates() {
            return switch (this) {
                case WRITE, COMPARE_AND_SET, INSERT, TRANSFER -> true;
                case READ, LOCAL_READ, SNAPSHOT, LOCAL_SNAPSHOT, FUNCTION -> false;
            };
        }

        /** True if the member answers from its local state. */
        public boolean local() {
            return switch (this) {
                case LOCAL_READ, LOCAL_SNAPSHOT -> true;
                case READ, WRITE, COMPARE_AND_SET, INSERT, TRANSFER, SNAPSHOT, FUNCTION -> false;
            };
        }

        /** True if the call reads or writes a single register. */
        public boolean onRegister() {
            return switch (this) {
                case READ, WRITE, COMPARE_AND_SET, LOCAL_READ, INSERT -> true;
                case TRANSFER, SNAPSHOT, LOCAL_SNAPSHOT, FUNCTION -> false;
            };
        }
    }

    /**
     * A response that arrived after its client had stopped waiting.
     *
     * @param doneNanos when it arrived
     * @param outcome the outcome that it reports
     */
    public record Late(long doneNanos, Outcome outcome) {}

    /**
     * Returns a copy with its end.
     *
     * @param atNanos when its client stopped waiting
     */
    public Operation ended(long atNanos, Outcome ending) {
        return new Operation(
                id, client, process, kind, key, argument, expected, endpoint, dueNanos, sentNanos, atNanos, ending,
                late, function, parent);
    }

    /** True if the call may change the store. */
    public boolean mutates() {
        return kind.mutates();
    }

    /** True if its client got no acknowledgement. A refusal because another client was faster is no failure, nor one of a function. */
    public boolean failed() {
        return switch (outcome) {
            case Outcome.Acked _, Outcome.AckedLocally _ -> false;
            case Outcome.Refused _ -> function == null && kind != Kind.COMPARE_AND_SET && kind != Kind.TRANSFER;
            case Outcome.Unknown _ -> true;
        };
    }

    /** The final outcome: that of the late response if there is one, else the one at the deadline. */
    public Outcome settled() {
        return late == null ? outcome : late.outcome();
    }

    /**
     * The end of the interval in which the call took effect: when its final outcome arrived, or {@link Long#MAX_VALUE} if that outcome is
     * unknown.
     */
    public long returnNanos() {
        if (settled() instanceof Outcome.Unknown) {
            return Long.MAX_VALUE;
        }
        return late == null ? doneNanos : late.doneNanos();
    }

    /** Nanoseconds from the planned time of sending until its client stopped waiting. */
    public long latencyNanos() {
        return doneNanos - dueNanos;
    }

    /** Returns the value that the store acknowledged before the client stopped waiting; empty if it did not, or gave no value. */
    public Optional<String> result() {
        return switch (outcome) {
            case Outcome.Acked acked -> Optional.ofNullable(acked.value());
            case Outcome.AckedLocally acked -> Optional.ofNullable(acked.value());
            case Outcome.Refused _, Outcome.Unknown _ -> Optional.empty();
        };
    }

    /** True if the store refused the call for this reason. */
    public boolean refused(RefusalCode code) {
        return outcome instanceof Outcome.Refused refused && refused.code() == code;
    }

    /**
     * Returns a function's call as a read or a write, for the checks of those. It keeps its function's name.
     *
     * @param result the outcome; a write's has its argument as its value
     */
    public Operation as(Kind other, String register, @Nullable String value, @Nullable String wanted, Outcome result) {
        return new Operation(
                id, client, process, other, register, value, wanted, endpoint, dueNanos, sentNanos, doneNanos, result,
                null, function, parent);
    }

    /** Returns the name of the function, or of the kind, such as {@code compare-and-set}. */
    public String name() {
        return function == null ? StoredNames.kebab(kind.name()) : function;
    }
}
