package muster.postgres.status;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import muster.postgres.connection.ServerNames;
import muster.postgres.wal.Lsn;
import muster.postgres.wal.TimelineHistory;
import org.jspecify.annotations.Nullable;

/** Queries one server's status on a connection to a WAL sender. */
final class ServerQuery {

    /** The SQLSTATE for insufficient privileges. Some queries need a member of {@code pg_monitor}. */
    private static final String NOT_ALLOWED = "42501";

    /** {@code pg_settings} omits settings that the role may not read, while {@code current_setting} fails for them. */
    private static final String STATE = """
            SELECT current_setting('server_version') AS version, r.recovering,
                CASE WHEN r.recovering
                    THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) ELSE pg_current_wal_lsn() END AS written,
                CASE WHEN r.recovering THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END AS replayed,
                w.status, w.sender_host, w.sender_port, w.received_tli,
                a.waiters, a.longest, a.clients,
                current_setting('synchronous_standby_names') AS synchronous_names,
                current_setting('synchronous_commit') AS commit_level, current_setting('fsync') = 'on' AS flushes,
                current_setting('wal_log_hints') = 'on' AS hints_logged,
                current_setting('data_checksums') = 'on' AS checksums,
                current_setting('full_page_writes') = 'on' AS full_page_writes,
                (SELECT setting::bigint FROM pg_settings WHERE name = 'wal_segment_size') AS segment_bytes,
                (SELECT reset_val = 'on' AND source NOT IN ('user', 'database user') FROM pg_settings
                    WHERE name = 'default_transaction_read_only') AS read_only,
                (SELECT string_agg(subslotname, ' ') FROM pg_subscription) AS subscriptions,
                pg_has_role('pg_read_all_stats', 'USAGE') AS monitors,
                (extract(epoch FROM pg_postmaster_start_time()) * 1000000)::bigint AS started,
                current_setting('port')::integer AS port,
                (SELECT setting FROM pg_settings WHERE name = 'data_directory') AS folder,
                current_setting('cluster_name') AS cluster_name,
                CASE WHEN current_setting('is_superuser') = 'on' THEN current_user ELSE pg_get_userbyid(10) END AS superuser
            FROM (SELECT pg_is_in_recovery() AS recovering) r LEFT JOIN pg_stat_wal_receiver w ON true,
                (SELECT count(*) FILTER (WHERE wait_event = 'SyncRep') AS waiters,
                    coalesce(extract(epoch FROM max(clock_timestamp() - query_start)
                        FILTER (WHERE wait_event = 'SyncRep')), 0) AS longest,
                    count(*) FILTER (WHERE backend_type = 'client backend'
                        AND application_name !~ '^muster (scout|look|admin)$') AS clients
                FROM pg_stat_activity) a""";

    /** A program that only stores WAL reports what it has written, and never what it has replayed. */
    private static final String STANDBYS = """
            SELECT r.application_name, host(r.client_addr) AS address, s.slot_name, r.sync_state,
                extract(epoch FROM r.replay_lag) AS lag, extract(epoch FROM now() - r.reply_time) AS reply_age,
                CASE WHEN s.slot_type = 'logical' THEN 'SUBSCRIBER'
                    WHEN r.application_name IN ('pg_receivewal', 'barman_receive_wal', 'pg_basebackup')
                        OR (r.replay_lsn IS NULL AND r.write_lsn IS NOT NULL) THEN 'ARCHIVER'
                    ELSE 'STANDBY' END AS kind
            FROM pg_stat_replication r LEFT JOIN pg_replication_slots s ON s.active_pid = r.pid
            WHERE r.state IN ('streaming', 'catchup')
            ORDER BY r.application_name, r.pid""";

    /** Without the slot, the server keeps {@code wal_keep_size}, and the segment that it writes. */
    private static final String SLOTS = """
            SELECT s.slot_name, s.active, s.wal_status, s.retained, s.slot_type = 'logical' AS logical,
                current_setting('max_slot_wal_keep_size') <> '-1' AS bounded,
                s.retained > (SELECT sum(setting::bigint * CASE name WHEN 'wal_keep_size' THEN 1048576 ELSE 1 END)
                    FROM pg_settings WHERE name IN ('wal_keep_size', 'wal_segment_size')) AS excessive
            FROM (SELECT *, coalesce(pg_wal_lsn_diff(CASE WHEN pg_is_in_recovery()
                    THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END, restart_lsn), 0)::bigint AS retained
                FROM pg_replication_slots) s
            ORDER BY s.slot_name""";

    private static final String OLDEST_LOG =
            "SELECT min(substr(name, 9)) FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'";

    private static final String LOG_FILE = "SELECT pg_current_logfile()";
    private static final String STDERR = "SELECT (pg_stat_file('/proc/self/fd/2', true)).size";
    private static final String PROGRAMS = "SELECT setting FROM pg_config WHERE name = 'BINDIR'";
    private static final String UNARCHIVED = """
            SELECT count(*) FROM pg_ls_archive_statusdir()
            WHERE name ~ '^[0-9A-F]{24}[.]ready$' AND current_setting('archive_mode') <> 'off'""";

    private final Statement statement;
    private final ServerNames names;

    private ServerQuery(Statement statement, ServerNames names) {
        this.statement = statement;
        this.names = names;
    }

    /**
     * Queries the server.
     *
     * @param connection a connection from {@code openReplication}
     * @throws SQLException if the server does not answer, or if the answer is incomplete
     */
    static ServerFacts ask(Connection connection, ServerNames names) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return new ServerQuery(statement, names).facts();
        }
    }

    private ServerFacts facts() throws SQLException {
        String system;
        int timeline;
        try (ResultSet row = statement.executeQuery("IDENTIFY_SYSTEM")) {
            row.next();
            system = Objects.requireNonNull(row.getString(1));
            timeline = row.getInt(2);
        }
        TimelineHistory ancestry = TimelineHistory.parse(timeline, history(timeline));
        List<ServerFacts.Standby> standbys = standbys();
        List<ServerFacts.Slot> slots = slots();
        String oldest = permitted(OLDEST_LOG);
        String log = permitted(LOG_FILE);
        String programs = Objects.requireNonNullElse(permitted(PROGRAMS), "");
        long stderr = Long.parseLong(Objects.requireNonNullElse(log == null ? permitted(STDERR) : null, "0"));
        ServerLimits limits =
                ServerLimits.ask(statement, Long.parseLong(Objects.requireNonNullElse(permitted(UNARCHIVED), "0")));
        ServerManager manager =
                ServerManager.find(statement, ServerManager.Processes.UNKNOWN).orElse(null);
        ServerFacts facts;
        try (ResultSet row = statement.executeQuery(STATE)) {
            row.next();
            boolean recovering = row.getBoolean("recovering");
            facts = new ServerFacts(
                    identity(system, row, log, stderr, programs),
                    text(row, "version").split(" ", 2)[0],
                    row.getBoolean("monitors"),
                    recovering,
                    row.getBoolean("read_only"),
                    ancestry,
                    lsn(row.getString("written")),
                    lsn(row.getString("replayed")),
                    recovering ? new ReplayState(stream(row), "", null, false, null, 0, null) : ReplayState.NONE,
                    new ServerFacts.Commits(
                            row.getInt("waiters"),
                            row.getDouble("longest"),
                            text(row, "synchronous_names"),
                            text(row, "commit_level"),
                            row.getBoolean("flushes")),
                    row.getInt("clients"),
                    standbys,
                    slots,
                    new RewindCheck(
                            row.getBoolean("hints_logged"),
                            row.getBoolean("checksums"),
                            row.getBoolean("full_page_writes"),
                            oldest == null ? null : beginning(oldest, row.getLong("segment_bytes"))),
                    limits,
                    List.of(text(row, "subscriptions").split(" ")),
                    manager);
        }
        return facts.recovering()
                ? facts.with(
                        ReplayQuery.ask(statement, facts.replay().stream(), facts.written(), facts.replayed(), names))
                : facts;
    }

    private static ServerIdentity identity(
            String system, ResultSet row, @Nullable String log, long stderr, String programs) throws SQLException {
        String folder = text(row, "folder");
        String file = Objects.requireNonNullElse(log, "");
        return new ServerIdentity(
                system,
                row.getLong("started"),
                row.getInt("port"),
                folder,
                text(row, "cluster_name"),
                text(row, "superuser"),
                file.isEmpty() || file.startsWith("/") ? file : folder + "/" + file,
                stderr,
                programs);
    }

    private String history(int timeline) throws SQLException {
        if (timeline == 1) {
            return "";
        }
        try (ResultSet row = statement.executeQuery("TIMELINE_HISTORY " + timeline)) {
            row.next();
            return new String(Objects.requireNonNull(row.getBytes(2)), StandardCharsets.UTF_8);
        }
    }

    private ReplayState.@Nullable Stream stream(ResultSet row) throws SQLException {
        String host = row.getString("sender_host");
        return "streaming".equals(row.getString("status")) && host != null
                ? new ReplayState.Stream(names.at(host, row.getInt("sender_port")), row.getInt("received_tli"))
                : null;
    }

    private List<ServerFacts.Standby> standbys() throws SQLException {
        List<ServerFacts.Standby> standbys = new ArrayList<>();
        try (ResultSet row = statement.executeQuery(STANDBYS)) {
            while (row.next()) {
                standbys.add(new ServerFacts.Standby(
                        ServerFacts.Receiver.valueOf(text(row, "kind")),
                        text(row, "application_name"),
                        text(row, "address"),
                        text(row, "slot_name"),
                        Objects.requireNonNullElse(row.getString("sync_state"), "unknown"),
                        seconds(row, "lag"),
                        seconds(row, "reply_age")));
            }
        }
        return standbys;
    }

    private static @Nullable Double seconds(ResultSet row, String column) throws SQLException {
        double seconds = row.getDouble(column);
        return row.wasNull() ? null : Double.valueOf(seconds);
    }

    private List<ServerFacts.Slot> slots() throws SQLException {
        List<ServerFacts.Slot> slots = new ArrayList<>();
        try (ResultSet row = statement.executeQuery(SLOTS)) {
            while (row.next()) {
                slots.add(new ServerFacts.Slot(
                        text(row, "slot_name"),
                        row.getBoolean("active"),
                        row.getString("wal_status"),
                        row.getLong("retained"),
                        row.getBoolean("excessive"),
                        row.getBoolean("logical"),
                        row.getBoolean("bounded")));
            }
        }
        return slots;
    }

    /** Runs a query that returns one value; null if the role may not run it. */
    private @Nullable String permitted(String query) throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            if (NOT_ALLOWED.equals(e.getSQLState())) {
                return null;
            }
            throw e;
        }
    }

    /**
     * Returns the LSN at which a WAL file begins. The name, without the timeline, has the upper half of the LSN and the segment's number
     * within it, 8 digits each.
     */
    private static long beginning(String name, long segmentBytes) {
        return Long.parseLong(name.substring(0, 8), 16) << 32 | Long.parseLong(name.substring(8), 16) * segmentBytes;
    }

    private static String text(ResultSet row, String column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    private static long lsn(@Nullable String text) {
        return text == null ? 0 : Lsn.parse(text);
    }
}
