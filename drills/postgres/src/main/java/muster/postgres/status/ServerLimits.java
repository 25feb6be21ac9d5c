package muster.postgres.status;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.command.ForeignText;

/**
 * What can stop a server's writes, now or later.
 *
 * @param connections its client connections
 * @param oldest the database with the oldest unfrozen transaction ID
 * @param archive its WAL archive
 * @param readOnlyDatabase the queried database, if it has a setting of its own that makes it read-only; otherwise empty
 * @param sizes its values of {@link #SHARED_SIZES}
 * @param fixed those of them that are arguments of the server, which {@code ALTER SYSTEM} cannot override
 */
record ServerLimits(
        Connections connections,
        TransactionAge oldest,
        Archive archive,
        String readOnlyDatabase,
        Map<String, Integer> sizes,
        List<String> fixed) {

    /** The settings that must be at least as high on a standby as on its primary, in the order of the control file. */
    static final List<String> SHARED_SIZES = List.of(
            "max_connections",
            "max_worker_processes",
            "max_wal_senders",
            "max_prepared_transactions",
            "max_locks_per_transaction");

    private static final String LIMITS = """
            SELECT (SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend') AS connected,
                current_setting('max_connections')::integer AS most,
                (SELECT sum(setting::integer) FROM pg_settings
                    WHERE name IN ('superuser_reserved_connections', 'reserved_connections')) AS reserved,
                d.datname, age(d.datfrozenxid) AS xid_age, current_setting('autovacuum_freeze_max_age')::bigint AS freeze_age,
                pg_size_bytes(current_setting('wal_segment_size')) AS segment_bytes,
                pg_size_bytes(current_setting('max_wal_size')) AS max_wal_bytes,
                (SELECT last_failed_time > coalesce(last_archived_time, '-infinity') FROM pg_stat_archiver)
                    OR (current_setting('archive_command') = '' AND coalesce(current_setting('archive_library', true), '') = '')
                    AS archive_fails,
                (SELECT current_database() FROM pg_settings
                    WHERE name = 'default_transaction_read_only' AND source = 'database' AND setting = 'on') AS read_only_database
            FROM pg_database d ORDER BY age(d.datfrozenxid) DESC LIMIT 1""";

    private static final String SIZES =
            "SELECT name, setting::integer, source = 'command line' FROM pg_settings WHERE name IN ('%s')"
                    .formatted(String.join("', '", SHARED_SIZES));

    /** Replaces line breaks in the database's name. */
    ServerLimits {
        readOnlyDatabase = ForeignText.line(readOnlyDatabase);
        sizes = Map.copyOf(sizes);
        fixed = List.copyOf(fixed);
    }

    /**
     * @param used the number of client sessions
     * @param ordinary how many may exist before only superusers get in
     * @param most {@code max_connections}
     */
    record Connections(int used, int ordinary, int most) {}

    /**
     * @param age the number of transactions since its oldest unfrozen one
     * @param freezeAge the age at which autovacuum freezes a table
     */
    record TransactionAge(String database, long age, long freezeAge) {
        /** Replaces line breaks in the name. */
        TransactionAge {
            database = ForeignText.line(database);
        }
    }

    /**
     * @param waitingBytes the WAL that waits to be archived; 0 if the role may not see it
     * @param usualBytes {@code max_wal_size}
     * @param fails true if the last attempt failed, or if nothing is set that could archive
     */
    record Archive(long waitingBytes, long usualBytes, boolean fails) {}

    /** @param unarchivedFiles the number of WAL files that wait to be archived */
    static ServerLimits ask(Statement statement, long unarchivedFiles) throws SQLException {
        Map<String, Integer> sizes = new HashMap<>();
        Map<String, Boolean> fixed = new HashMap<>();
        try (ResultSet row = statement.executeQuery(SIZES)) {
            while (row.next()) {
                sizes.put(row.getString(1), row.getInt(2));
                fixed.put(row.getString(1), row.getBoolean(3));
            }
        }
        try (ResultSet row = statement.executeQuery(LIMITS)) {
            row.next();
            int most = row.getInt("most");
            return new ServerLimits(
                    new Connections(row.getInt("connected"), most - row.getInt("reserved"), most),
                    new TransactionAge(row.getString("datname"), row.getLong("xid_age"), row.getLong("freeze_age")),
                    new Archive(
                            unarchivedFiles * row.getLong("segment_bytes"),
                            row.getLong("max_wal_bytes"),
                            row.getBoolean("archive_fails")),
                    Objects.requireNonNullElse(row.getString("read_only_database"), ""),
                    sizes,
                    SHARED_SIZES.stream()
                            .filter(name -> fixed.getOrDefault(name, false))
                            .toList());
        }
    }
}
