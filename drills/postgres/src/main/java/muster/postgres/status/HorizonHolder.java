package muster.postgres.status;

import java.util.List;

/**
 * Something that keeps vacuum from freezing or removing rows.
 *
 * @param type what it is
 * @param name the slot's name, the prepared transaction's ID, or the process
 * @param database its database; empty if it has none
 * @param age the age of the oldest transaction ID that it needs
 * @param seconds the duration of its transaction; 0 if it has none
 * @param idleWithLock true for a session that does nothing, and holds a lock that keeps writers from a table
 */
record HorizonHolder(Type type, String name, String database, long age, double seconds, boolean idleWithLock) {

    /** The kinds of holders. */
    enum Type {
        /** A replication slot that is not in use. */
        SLOT,
        /** A standby with {@code hot_standby_feedback}, or a consumer of a logical slot. */
        RECEIVER,
        PREPARED,
        SESSION
    }

    /** Every snapshot is as old as the oldest open transaction, so that among equals the owner of that transaction comes first. */
    private static final String HOLDERS = """
            SELECT * FROM (
                SELECT CASE WHEN active THEN 'RECEIVER' ELSE 'SLOT' END AS type,
                    coalesce(active_pid::text, slot_name::text) AS name, database::text,
                    greatest(age(xmin), age(catalog_xmin)) AS age, 0 AS seconds, false AS locks, false AS owns
                FROM pg_replication_slots
                UNION ALL SELECT 'PREPARED', gid, database::text, age(transaction), extract(epoch FROM now() - prepared), false, true
                FROM pg_prepared_xacts
                UNION ALL SELECT CASE backend_type WHEN 'walsender' THEN 'RECEIVER' ELSE 'SESSION' END, pid::text, datname::text,
                    greatest(age(backend_xid), age(backend_xmin), 0), coalesce(extract(epoch FROM now() - xact_start), 0),
                    state = 'idle in transaction' AND state_change < now() - interval '10 s' AND pid IN (SELECT pid FROM pg_locks
                        WHERE granted AND locktype = 'relation'
                            AND mode IN ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')),
                    coalesce(age(backend_xid) >= coalesce(age(backend_xmin), 0), false)
                FROM pg_stat_activity
                WHERE backend_type IN ('client backend', 'walsender') AND pid <> pg_backend_pid() AND query !~* '^\\s*vacuum'
                    AND (backend_xid IS NOT NULL OR backend_xmin IS NOT NULL OR state = 'idle in transaction')) holders
            WHERE age IS NOT NULL ORDER BY age DESC, owns DESC, seconds DESC""";

    /** Returns the holders, the oldest first. */
    static List<HorizonHolder> ask(OptionalQueries queries) {
        return queries.rows(
                "old transactions",
                HOLDERS,
                row -> new HorizonHolder(
                        Type.valueOf(OptionalQueries.text(row, "type")),
                        OptionalQueries.text(row, "name"),
                        OptionalQueries.text(row, "database"),
                        row.getLong("age"),
                        row.getDouble("seconds"),
                        row.getBoolean("locks")));
    }

    String describe() {
        return switch (type) {
            case SLOT -> "the unused slot " + name;
            case RECEIVER -> "the standby or subscriber that process %s streams to".formatted(name);
            case PREPARED -> "the prepared transaction " + name;
            case SESSION -> "the transaction of process " + name;
        };
    }
}
