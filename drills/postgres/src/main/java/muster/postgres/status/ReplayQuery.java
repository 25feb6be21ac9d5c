package muster.postgres.status;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import muster.postgres.wal.Lsn;
import org.jspecify.annotations.Nullable;

/** Queries how a standby replays WAL. Watches for a moment whether a standby that has more WAL also replays it. */
final class ReplayQuery {

    /** Longer than the replay of any usual record. */
    private static final Duration WATCHED = Duration.ofSeconds(1);

    private static final Duration PERIOD = Duration.ofMillis(50);

    private static final String SETTINGS = """
            SELECT current_setting('primary_slot_name') AS slot, pg_is_wal_replay_paused() AS paused,
                (SELECT setting::bigint FROM pg_settings WHERE name = 'recovery_min_apply_delay') AS delay_millis,
                (SELECT setting <> '' FROM pg_settings WHERE name = 'primary_conninfo') AS configured,
                (SELECT setting <> '' FROM pg_settings WHERE name = 'restore_command') AS archive""";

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
    static ReplayState ask(Statement statement, ReplayState.@Nullable Stream stream, long received, long replayed)
            throws SQLException {
        ReplayState replay;
        try (ResultSet row = statement.executeQuery(SETTINGS)) {
            row.next();
            replay = new ReplayState(
                    stream,
                    Objects.requireNonNullElse(row.getString("slot"), ""),
                    row.getBoolean("configured"),
                    row.getBoolean("archive"),
                    row.getBoolean("paused"),
                    row.getLong("delay_millis") / 1e3,
                    null);
        }
        boolean mustProgress = received > replayed && !replay.paused() && replay.delaySeconds() == 0;
        return mustProgress && isStalled(statement, replayed) ? replay.stalled(stall(statement)) : replay;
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
