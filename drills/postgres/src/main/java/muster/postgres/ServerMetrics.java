package muster.postgres;

import java.net.URI;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import muster.engine.member.Member;
import muster.engine.member.MetricScrape;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;

/**
 * Collects a server's metrics with the names and labels of {@code postgres_exporter}. The set is that of version 0.11 without locks and the
 * background writer, plus {@code pg_replication_*}, which version 0.13 added.
 */
final class ServerMetrics implements AutoCloseable {

    private static final String UP = "pg_up";
    private static final String ERROR = "pg_exporter_last_scrape_error";

    /**
     * A query whose first columns are labels. Each other column becomes the metric {@code prefix_column}.
     *
     * @param prefix the first part of the metrics' names
     * @param labels the number of label columns
     * @param server whether the series also have the label {@code server}
     * @param statement the SQL text
     */
    private record Collector(String prefix, int labels, boolean server, String statement) {}

    /** In {@code pg_stat_replication}, the label {@code slot_name} has the process ID, as in the exporter. */
    private static final List<Collector> COLLECTORS = List.of(
            new Collector("pg_replication", 0, false, """
                    SELECT CASE
                            WHEN NOT pg_is_in_recovery() OR pg_last_wal_receive_lsn() = pg_last_wal_replay_lsn() THEN 0
                            ELSE greatest(0, extract(epoch FROM now() - pg_last_xact_replay_timestamp()))
                        END AS lag_seconds,
                        pg_is_in_recovery()::int AS is_replica,
                        greatest(0, extract(epoch FROM now() - pg_last_xact_replay_timestamp())) AS last_replay_seconds"""),
            new Collector("pg_stat_replication", 4, true, """
                    SELECT application_name, host(client_addr) AS client_addr, state, pid::text AS slot_name,
                        pg_wal_lsn_diff(pg_current_wal_lsn(), '0/0') AS pg_current_wal_lsn_bytes,
                        pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn) AS pg_wal_lsn_diff, reply_time
                    FROM pg_stat_replication WHERE NOT pg_is_in_recovery()"""),
            new Collector("pg_replication_slots", 2, true, """
                    SELECT slot_name, database, active::int, pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn)
                    FROM pg_replication_slots WHERE NOT pg_is_in_recovery()"""),
            new Collector("pg_stat_activity", 2, true, """
                    SELECT d.datname, s.state, count(a.pid),
                        coalesce(max(extract(epoch FROM now() - a.xact_start)), 0) AS max_tx_duration
                    FROM pg_database d CROSS JOIN (VALUES ('active'), ('idle'), ('idle in transaction'),
                            ('idle in transaction (aborted)'), ('fastpath function call'), ('disabled')) s (state)
                        LEFT JOIN pg_stat_activity a ON a.datname = d.datname AND a.state = s.state
                    GROUP BY 1, 2"""),
            new Collector("pg_stat_archiver", 0, true, """
                    SELECT archived_count, failed_count, extract(epoch FROM now() - last_archived_time) AS last_archive_age
                    FROM pg_stat_archiver"""),
            new Collector(
                    "pg_database", 1, true, "SELECT datname, pg_database_size(oid) AS size_bytes FROM pg_database"),
            new Collector("pg_stat_database", 2, true, "SELECT * FROM pg_stat_database"),
            new Collector("pg_stat_database_conflicts", 2, true, "SELECT * FROM pg_stat_database_conflicts"));

    /** Each metric's name ends with its unit. The value -1 is not converted, because it has a special meaning in every unit. */
    private static final String SETTINGS = """
            SELECT replace(name, '.', '_') || CASE WHEN unit IS NULL THEN '' WHEN unit ~ 'B$' THEN '_bytes' ELSE '_seconds' END,
                CASE WHEN vartype = 'bool' THEN (setting = 'on')::int::float8
                    WHEN unit IS NULL OR setting = '-1' THEN setting::float8
                    WHEN unit = 'B' THEN setting::float8
                    WHEN unit ~ 'B$' THEN setting::float8 * pg_size_bytes(CASE WHEN unit ~ '^[0-9]' THEN unit ELSE '1' || unit END)
                    ELSE setting::float8 * extract(epoch FROM ('1 ' || unit)::interval)
                END
            FROM pg_settings WHERE vartype IN ('bool', 'integer', 'real')""";

    private final StatusConnections connections;

    ServerMetrics(PostgresConnections connections) {
        this.connections = new StatusConnections(
                (server, silence) -> connections.open(server, PostgresConnections.Purpose.METRICS, silence));
    }

    /** Returns the value of each series; empty if the server did not answer in time. */
    Optional<Map<String, Double>> scrape(Member member, Duration deadline) throws InterruptedException {
        long until = System.nanoTime() + deadline.toNanos();
        try {
            return Optional.of(
                    connections.ask(member, deadline, connection -> scrape(connection, member.client(), until)));
        } catch (SQLException e) {
            return PostgresOutcomes.silent(e) ? Optional.empty() : Optional.of(Map.of(UP, 0.0, ERROR, 1.0));
        }
    }

    private static Map<String, Double> scrape(Connection connection, URI server, long untilNanos) throws SQLException {
        String address = "%s:%d".formatted(server.getHost(), server.getPort());
        Map<String, Double> series = new HashMap<>(Map.of(UP, 1.0, ERROR, 0.0));
        try (Statement statement = connection.createStatement()) {
            for (Collector collector : COLLECTORS) {
                PostgresConnections.setSilence(connection, Duration.ofNanos(untilNanos - System.nanoTime()));
                try (ResultSet rows = statement.executeQuery(collector.statement())) {
                    while (rows.next()) {
                        collect(collector, rows, address, series);
                    }
                } catch (SQLException e) {
                    // For example, the role may not read a view. The exporter also omits these metrics and reports an
                    // error.
                    if (!PostgresOutcomes.survives(e)) {
                        throw e;
                    }
                    series.put(ERROR, 1.0);
                }
            }
            PostgresConnections.setSilence(connection, Duration.ofNanos(untilNanos - System.nanoTime()));
            try (ResultSet rows = statement.executeQuery(SETTINGS)) {
                while (rows.next()) {
                    put(series, "pg_settings_" + rows.getString(1), labels(address), rows.getDouble(2));
                }
            }
        }
        return series;
    }

    private static void collect(Collector collector, ResultSet row, String address, Map<String, Double> series)
            throws SQLException {
        ResultSetMetaData columns = row.getMetaData();
        SortedMap<String, String> labels = collector.server() ? labels(address) : new TreeMap<>();
        for (int i = 1; i <= collector.labels(); i++) {
            String value = row.getString(i);
            labels.put(columns.getColumnLabel(i), value == null ? "" : value);
        }
        for (int i = collector.labels() + 1; i <= columns.getColumnCount(); i++) {
            double value = number(row, i, columns.getColumnType(i));
            if (!row.wasNull()) {
                put(series, collector.prefix() + '_' + columns.getColumnLabel(i), labels, value);
            }
        }
    }

    /** Converts a timestamp to seconds since 1970, and a boolean to 0 or 1. */
    private static double number(ResultSet row, int column, int type) throws SQLException {
        if (type != Types.TIMESTAMP && type != Types.TIMESTAMP_WITH_TIMEZONE) {
            return row.getDouble(column);
        }
        Timestamp time = row.getTimestamp(column);
        return time == null ? 0 : Math.floorDiv(time.getTime(), 1000L);
    }

    private static SortedMap<String, String> labels(String address) {
        return new TreeMap<>(Map.of("server", address));
    }

    private static void put(Map<String, Double> series, String name, SortedMap<String, String> labels, double value) {
        if (Double.isFinite(value)) {
            series.put(labels.isEmpty() ? name : "%s{%s}".formatted(name, MetricScrape.labels(labels)), value);
        }
    }

    @Override
    public void close() {
        connections.close();
    }
}
