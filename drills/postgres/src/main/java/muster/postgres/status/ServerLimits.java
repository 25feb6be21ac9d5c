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
 * @param archive its WAL archive
 * @param readOnlyDatabase the queried database, if it has a setting of its own that makes it read-only; otherwise empty
 * @param sizes its values of {@link #SHARED_SIZES}
 * @param fixed those of them that are arguments of the server, which {@code ALTER SYSTEM} cannot override
 */
record ServerLimits(
        Connections connections,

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

    /** The sessions of which nothing but the connection is lost if they end. */
    static final String IDLE =
            "state = 'idle' AND backend_type = 'client backend' AND pid NOT IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND pid > 0)";

    private static final String LIMITS = """
            SELECT (SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend') AS connected,
                (SELECT count(*) FROM pg_stat_activity WHERE %s) AS idle,
                current_setting('max_connections')::integer AS most,
                (SELECT sum(setting::integer) FROM pg_settings
                    WHERE name IN ('superuser_reserved_connections', 'reserved_connections')) AS reserved,
                pg_size_bytes(current_setting('wal_segment_size')) AS segment_bytes,
                pg_size_bytes(current_setting('max_wal_size')) AS max_wal_bytes,
                (SELECT last_failed_time > coalesce(last_archived_time, '-infinity') FROM pg_stat_archiver) AS archive_fails,
                (SELECT bool_and(setting = '') FROM pg_settings WHERE name IN ('archive_command', 'archive_library')) AS archive_unset,
                (SELECT current_database() FROM pg_settings
                    WHERE name = 'default_transaction_read_only' AND source = 'database' AND setting = 'on') AS read_only_database""".formatted(IDLE);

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
     * @param idle how many of them have neither a transaction nor an advisory lock
     * @param ordinary how many may exist before only superusers get in
     * @param most {@code max_connections}
     */
    record Connections(int used, int idle, int ordinary, int most) {}

    /**
     * @param waitingBytes the WAL that waits to be archived; 0 if the role may not see it
     * @param usualBytes {@code max_wal_size}
     * @param fails true if the last attempt failed
     * @param unset true if nothing is set that could archive
     */
    record Archive(long waitingBytes, long usualBytes, boolean fails, boolean unset) {}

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
                    new Connections(row.getInt("connected"), row.getInt("idle"), most - row.getInt("reserved"), most),
                    new Archive(
                            unarchivedFiles * row.getLong("segment_bytes"),
                            row.getLong("max_wal_bytes"),
                            row.getBoolean("archive_fails"),
                            row.getBoolean("archive_unset")),
                    Objects.requireNonNullElse(row.getString("read_only_database"), ""),
                    sizes,
                    SHARED_SIZES.stream()
                            .filter(name -> fixed.getOrDefault(name, false))
                            .toList());
        }
    }
}
