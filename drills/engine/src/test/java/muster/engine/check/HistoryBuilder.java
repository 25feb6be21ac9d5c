package muster.engine.check;

import java.util.ArrayList;
import java.util.List;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Builds histories of several clients, registers and members. Each operation has its own process. Times are in milliseconds, and an
 * operation takes 1 ms unless its end is given.
 */
public final class HistoryBuilder {

    private static final long MILLI = 1_000_000;

    private final List<Operation> ops = new ArrayList<>();

    /** The operations. The id of each is its index. */
    public List<Operation> list() {
        return List.copyOf(ops);
    }

    /** Adds a write that the primary acknowledges. */
    public HistoryBuilder write(int client, String key, String value, long at) {
        return add(client, Operation.Kind.WRITE, key, value, "p1", at, at + 1, acked(value, "p1"));
    }

    /** Adds a local read at a member. */
    public HistoryBuilder read(int client, String key, @Nullable String value, String member, long at) {
        return add(client, Operation.Kind.LOCAL_READ, key, null, member, at, at + 1, acked(value, member));
    }

    /** Adds a read through the primary. */
    public HistoryBuilder read(int client, String key, @Nullable String value, long at) {
        return add(client, Operation.Kind.READ, key, null, "p1", at, at + 1, acked(value, "p1"));
    }

    /** Adds an acknowledged insert. */
    public HistoryBuilder insert(int client, String key, String value, long at) {
        return add(client, Operation.Kind.INSERT, key, value, "p1", at, at + 1, acked(value, "p1"));
    }

    /** Adds an acknowledged transfer. */
    public HistoryBuilder transfer(String text, long at) {
        return add(0, Operation.Kind.TRANSFER, "bank", text, "p1", at, at + 1, acked(text, "p1"));
    }

    /** Adds a local snapshot of the accounts at p2. */
    public HistoryBuilder snapshot(@Nullable String text, long at) {
        return add(1, Operation.Kind.LOCAL_SNAPSHOT, "bank", null, "p2", at, at + 1, acked(text, "p2"));
    }

    /** Adds an operation. */
    public HistoryBuilder add(
            int client,
            Operation.Kind kind,
            String key,
            @Nullable String argument,
            String endpoint,
            long from,
            long to,
            Outcome outcome) {
        int id = ops.size();
        ops.add(new Operation(
                id,
                client,
                id,
                kind,
                key,
                argument,
                null,
                endpoint,
                from * MILLI,
                from * MILLI,
                to * MILLI,
                outcome,
                null));
        return this;
    }

    /** An acknowledgement by a member. */
    public static Outcome acked(@Nullable String value, String member) {
        return new Outcome.Acked(value, new LogPosition(member, 1, 1));
    }
}
