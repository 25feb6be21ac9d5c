package muster.postgres;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The SQL statements of the workload. Each call is one statement, so that it takes one round trip and is one transaction.
 *
 * <p>Parameters: 1 the key, 2 the value, 3 the write's operation id, 4 the expected value; 5 an account and 6 the amount added to it, 7 the
 * other account and 8 the amount added to that. Columns of a result row: the value, the LSN, the timeline of that LSN, and whether the
 * server is in recovery.
 */
final class RunStatements {

    /**
     * The timeline on which a primary inserts. After a promotion, the control file still has the old timeline, but the name of the current
     * WAL file has the new one.
     */
    private static final String OWN_TIMELINE =
            "('x' || substr(pg_walfile_name(pg_current_wal_insert_lsn()), 1, 8))::bit(32)::integer";

    private final Statement read;
    private final Statement write;
    private final Statement compareAndSet;
    private final Statement createIfAbsent;
    private final Statement insert;
    private final Statement transfer;
    private final Statement snapshot;

    /**
     * @param schema the run's schema
     * @param traceparent the trace context of the calls (W3C Trace Context), which each statement has as a comment. It is therefore in the
     *     server's log and in {@code pg_stat_activity}, and {@code pg_tracing} reads it
     */
    RunStatements(RunSchema schema, String traceparent) {
        String comment = " /*traceparent='%s'*/".formatted(traceparent);
        read = Statement.of(reading("SELECT value FROM %s.registers WHERE key = $1".formatted(schema.name())), comment);
        snapshot = Statement.of(
                reading("SELECT string_agg(name || '=' || balance, ' ' ORDER BY name COLLATE \"C\") FROM %s.accounts"
                        .formatted(schema.name())),
                comment);
        insert = Statement.of(logged(schema.name(), """
            INSERT INTO %1$s.registers AS r (key, value, op, version) VALUES ($1, $2, $3, 1)\
            """), comment);
        transfer = Statement.of(loggedTransfer(schema.name()), comment);
        write = Statement.of(logged(schema.name(), """
            INSERT INTO %1$s.registers AS r (key, value, op, version) VALUES ($1, $2, $3, 1)
            ON CONFLICT (key) DO UPDATE SET value = excluded.value, op = excluded.op, version = r.version + 1\
            """), comment);
        compareAndSet = Statement.of(logged(schema.name(), """
            UPDATE %1$s.registers AS r
            SET value = CASE WHEN r.value = $4 THEN $2 ELSE r.value END,
                op = CASE WHEN r.value = $4 THEN $3 ELSE r.op END,
                version = CASE WHEN r.value = $4 THEN r.version + 1 ELSE r.version END
            WHERE r.key = $1\
            """), comment);
        createIfAbsent = Statement.of(logged(schema.name(), """
            INSERT INTO %1$s.registers AS r (key, value, op, version) VALUES ($1, $2, $3, 1)
            ON CONFLICT (key) DO UPDATE SET value = r.value\
            """), comment);
    }

    /**
     * Selects the value, or null. On a standby, the LSN is the replay position, and the timeline is the one that it streams or has
     * recovered.
     */
    Statement read() {
        return read;
    }

    /** Sets the register and adds the write's row to {@code writes}. */
    Statement write() {
        return write;
    }

    /**
     * Sets the register if it has the expected value. The result is the value afterwards, or no row if the register does not exist. The
     * statement locks the row and compares its latest value, regardless of the snapshot. A failed comparison is also a commit, and waits
     * for the same synchronous standbys.
     */
    Statement compareAndSet() {
        return compareAndSet;
    }

    /** Like {@link #compareAndSet}, but expects that the register does not exist. */
    Statement createIfAbsent() {
        return createIfAbsent;
    }

    /** Creates a register and adds the write's row to {@code writes}. Fails with a constraint violation if the register exists. */
    Statement insert() {
        return insert;
    }

    /** Adds amounts to two accounts and adds the write's row to {@code writes}. It locks the accounts' rows in the given order. */
    Statement transfer() {
        return transfer;
    }

    /** Like {@link #read}, but selects every account with its balance, or null if there are no accounts. */
    Statement snapshot() {
        return snapshot;
    }

    /** Like {@link #logged}, but for two rows. The LSN is read after the second row was written. */
    private static String loggedTransfer(String schema) {
        return """
            WITH moved AS (
                INSERT INTO %1$s.accounts AS a (name, balance) VALUES ($5, $6), ($7, $8)
                ON CONFLICT (name) DO UPDATE SET balance = a.balance + excluded.balance
                RETURNING pg_current_wal_insert_lsn() AS lsn, %2$s AS timeline),
            once AS (SELECT max(lsn) AS lsn, max(timeline) AS timeline FROM moved),
            kept AS (
                INSERT INTO %1$s.writes AS w (op, key, value, lsn, timeline)
                SELECT $3, $1, $2, lsn, timeline FROM once
                ON CONFLICT (op) DO UPDATE SET copies = w.copies + 1)
            SELECT $2, lsn, timeline, false FROM once\
            """.formatted(schema, OWN_TIMELINE);
    }

    /**
     * Wraps a change so that it also adds a row to {@code writes}. It reads the LSN after the register's row was locked and written, and
     * before the commit record. The LSNs of one register's writes therefore increase in the order in which the writes took effect.
     */
    private static String logged(String schema, String change) {
        return """
            WITH changed AS (%2$s
                RETURNING r.value, pg_current_wal_insert_lsn() AS lsn, %3$s AS timeline),
            kept AS (
                INSERT INTO %1$s.writes AS w (op, key, value, lsn, timeline)
                SELECT $3, $1, value, lsn, timeline FROM changed WHERE value = $2
                ON CONFLICT (op) DO UPDATE SET copies = w.copies + 1)
            SELECT value, lsn, timeline, false FROM changed\
            """.formatted(schema, change.formatted(schema), OWN_TIMELINE);
    }

    private static String reading(String question) {
        return """
            SELECT (%1$s),
                CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_insert_lsn() END,
                CASE WHEN pg_is_in_recovery() THEN coalesce(
                    (SELECT received_tli FROM pg_stat_wal_receiver),
                    (SELECT nullif(min_recovery_end_timeline, 0) FROM pg_control_recovery()),
                    (SELECT timeline_id FROM pg_control_checkpoint()))
                ELSE %2$s END,
                pg_is_in_recovery()\
            """.formatted(question, OWN_TIMELINE);
    }

    /**
     * A statement in JDBC's notation.
     *
     * @param sql the text, with a question mark for each parameter
     * @param parameters the parameter number for each question mark
     */
    record Statement(String sql, List<Integer> parameters) {

        private static final Pattern NUMBERED = Pattern.compile("\\$([1-9])");

        /**
         * @param numbered the text, with numbered parameters
         * @param comment is appended to the text
         */
        static Statement of(String numbered, String comment) {
            List<Integer> parameters = NUMBERED.matcher(numbered)
                    .results()
                    .map(found -> Integer.valueOf(found.group(1)))
                    .toList();
            return new Statement(NUMBERED.matcher(numbered).replaceAll("?") + comment, parameters);
        }
    }
}
