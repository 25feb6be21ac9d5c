package muster.postgres.status;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.postgres.connection.ConnectionString;
import muster.postgres.connection.ServerNames;
import muster.postgres.wal.Lsn;
import org.jspecify.annotations.Nullable;

/** Queries how a standby replays WAL. Watches for a moment whether a standby that has more WAL also replays it. */
final class ReplayQuery {

    /** Longer than the replay of any usual record. */
    private static final Duration WATCHED = Duration.ofSeconds(1);

    private static final int USUAL_PORT = 5432;
    private static final Pattern SINGLE_HOST = Pattern.compile(
            "postgres(?:ql)?://(?:[^/?@]*@)?([A-Za-z0-9][\\w.-]*)(?::(\\d{1,5}))?(?:[/?](?!.*\\b(?:host|port)=).*)?");
    private static final Duration PERIOD = Duration.ofMillis(50);

    private static final String SETTINGS = """
            SELECT current_setting('primary_slot_name') AS slot, pg_is_wal_replay_paused() AS paused,
                (SELECT setting::bigint FROM pg_settings WHERE name = 'recovery_min_apply_delay') AS delay_millis,
                (SELECT setting FROM pg_settings WHERE name = 'primary_conninfo') AS upstream,
                (SELECT min(name) FROM pg_settings WHERE setting <> '' AND name ~ '^recovery_target(_(lsn|name|time|xid))?$') AS target,
                has_function_privilege('pg_read_binary_file(text)', 'EXECUTE') AS reads_files,
                (SELECT setting <> '' FROM pg_settings WHERE name = 'restore_command') AS archive""";

    private static final String CONTROL_FILE = "SELECT pg_read_binary_file('global/pg_control')";

    /** The value of {@code floatFormat}, by which the fields before it are found in the control file of any version. */
    private static final double FLOAT_FORMAT = 1234567.0;

    /** The distance from {@code MaxConnections} to {@code floatFormat} (PostgreSQL's {@code pg_control.h}). */
    private static final int SIZES_BEFORE_FORMAT = 28;

    private static final String REPLAYED = "SELECT pg_last_wal_replay_lsn()";

    /**
     * Finds a session that blocks the replay: one that holds the lock which the replay waits for, or else the one with the oldest snapshot,
     * which needs rows that the replay would remove. {@code pg_blocking_pids} finds neither.
     */
    private static final String BLOCKER = """
            SELECT concat_ws('/', s.wait_event_type, s.wait_event) AS event,
                CASE WHEN s.wait_event LIKE 'RecoveryConflict%'
                    THEN (SELECT pid FROM pg_stat_activity WHERE backend_xmin IS NOT NULL AND pid <> pg_backend_pid()
                        ORDER BY age(backend_xmin) DESC, xact_start LIMIT 1)
                    ELSE (SELECT held.pid FROM pg_locks wanted JOIN pg_locks held
                        ON held.database = wanted.database AND held.relation = wanted.relation AND held.granted
                        WHERE wanted.pid = s.pid AND NOT wanted.granted LIMIT 1) END AS blocker
            FROM pg_stat_activity s WHERE s.backend_type = 'startup'""";

    private ReplayQuery() {}

    /**
     * Queries a standby. Takes a second if its replay does not progress.
     *
     * @param stream the stream that it receives; null if there is none
     * @param received the LSN up to which it has received WAL
     * @param replayed the LSN up to which it has replayed WAL
     */
    static ReplayState ask(
            Statement statement, ReplayState.@Nullable Stream stream, long received, long replayed, ServerNames names)
            throws SQLException {
        ReplayState replay;
        boolean readsFiles;
        try (ResultSet row = statement.executeQuery(SETTINGS)) {
            row.next();
            replay = new ReplayState(
                    stream,
                    Objects.requireNonNullElse(row.getString("slot"), ""),
                    upstream(Objects.requireNonNullElse(row.getString("upstream"), ""), names),
                    row.getBoolean("archive"),
                    row.getBoolean("paused")
                            ? new ReplayState.Pause(Objects.requireNonNullElse(row.getString("target"), ""), Map.of())
                            : null,
                    row.getLong("delay_millis") / 1e3,
                    null);
            readsFiles = row.getBoolean("reads_files");
        }
        ReplayState.Pause pause = replay.pause();
        if (pause != null) {
            return readsFiles ? replay.paused(new ReplayState.Pause(pause.target(), required(statement))) : replay;
        }
        boolean mustProgress = received > replayed && replay.delaySeconds() == 0;
        return mustProgress && isStalled(statement, replayed) ? replay.stalled(stall(statement)) : replay;
    }

    private static ReplayState.@Nullable Upstream upstream(String setting, ServerNames names) {
        if (setting.isEmpty()) {
            return null;
        }
        if (setting.matches("postgres(ql)?://.*")) {
            Matcher address = SINGLE_HOST.matcher(setting);
            String sender = address.matches()
                    ? names.at(
                            address.group(1),
                            address.group(2) == null ? USUAL_PORT : Integer.parseInt(address.group(2)))
                    : "";
            return new ReplayState.Upstream(sender, "", setting.contains("?") ? "&" : "?");
        }
        ConnectionString login = ConnectionString.parse(setting).orElse(ConnectionString.empty());
        String host = login.get("host");
        String port = login.get("port");
        boolean single = host.matches("[A-Za-z0-9][\\w.-]*") && port.matches("\\d{0,5}");
        return new ReplayState.Upstream(
                single ? names.at(host, port.isEmpty() ? USUAL_PORT : Integer.parseInt(port)) : "",
                login.get("application_name"),
                " ");
    }

    /** The primary may have lowered a setting again, so that only the standby's control file has the value at which it paused. */
    private static Map<String, Integer> required(Statement statement) throws SQLException {
        Map<String, Integer> required = new HashMap<>();
        try (ResultSet row = statement.executeQuery(CONTROL_FILE)) {
            row.next();
            ByteBuffer control = ByteBuffer.wrap(row.getBytes(1)).order(ByteOrder.LITTLE_ENDIAN);
            for (int at = 4 * Double.BYTES;
                    at + Double.BYTES <= control.limit() && required.isEmpty();
                    at += Double.BYTES) {
                if (control.getDouble(at) == FLOAT_FORMAT) {
                    control.position(at - SIZES_BEFORE_FORMAT);
                    ServerLimits.SHARED_SIZES.forEach(name -> required.put(name, control.getInt()));
                }
            }
        }
        return required;
    }

    private static boolean isStalled(Statement statement, long replayed) throws SQLException {
        long until = System.nanoTime() + WATCHED.toNanos();
        while (System.nanoTime() < until) {
            LockSupport.parkNanos(PERIOD.toNanos());
            try (ResultSet row = statement.executeQuery(REPLAYED)) {
                row.next();
                if (Lsn.parse(Objects.requireNonNull(row.getString(1))) != replayed) {
                    return false;
                }
            }
        }
        return true;
    }

    private static ReplayState.Stall stall(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery(BLOCKER)) {
            if (!row.next()) {
                return new ReplayState.Stall("", null);
            }
            String event = Objects.requireNonNullElse(row.getString("event"), "");
            int blocker = row.getInt("blocker");
            return new ReplayState.Stall(event, row.wasNull() ? null : blocker);
        }
    }
}
