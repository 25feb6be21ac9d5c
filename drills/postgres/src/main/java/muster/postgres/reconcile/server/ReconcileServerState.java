package muster.postgres.reconcile.server;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import muster.engine.member.Member;
import muster.postgres.connection.SingleRowQuery;
import muster.postgres.wal.Lsn;
import muster.postgres.wal.TimelineHistory;

/**
 * The state that a server reports.
 *
 * @param server the server
 * @param systemIdentifier the system identifier of its cluster
 * @param versionNumber the version number, such as 150020
 * @param recovering true for a standby
 * @param superuser true if our role is a superuser there
 * @param ancestry the server's timelines, read through the replication protocol, because the control file still has the old timeline after
 *     a promotion
 * @param end the LSN up to which a primary has flushed its WAL, or a standby has replayed it
 * @param segmentBytes the size of its WAL files
 */
public record ReconcileServerState(
        Member server,
        String systemIdentifier,
        int versionNumber,
        boolean recovering,
        boolean superuser,
        TimelineHistory ancestry,
        long end,
        int segmentBytes) {

    private static final String SELF = """
            SELECT current_setting('server_version_num')::int, pg_is_in_recovery(),
                   current_setting('is_superuser') = 'on',
                   CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END::text,
                   (SELECT setting::bigint FROM pg_settings WHERE name = 'wal_segment_size')
            """;

    /**
     * Queries a server.
     *
     * @throws SQLException if it does not answer
     */
    public static ReconcileServerState ask(ServerConnector connector) throws SQLException {
        try (Connection connection = connector.replication();
                Statement statement = connection.createStatement()) {
            String identifier;
            int timeline;
            try (ResultSet row = SingleRowQuery.one(statement, "IDENTIFY_SYSTEM")) {
                identifier = row.getString(1);
                timeline = row.getInt(2);
            }
            String history = "";
            if (timeline > 1) {
                try (ResultSet row = SingleRowQuery.one(statement, "TIMELINE_HISTORY " + timeline)) {
                    history = new String(row.getBytes(2), StandardCharsets.UTF_8);
                }
            }
            try (ResultSet row = SingleRowQuery.one(statement, SELF)) {
                return new ReconcileServerState(
                        connector.server(),
                        identifier,
                        row.getInt(1),
                        row.getBoolean(2),
                        row.getBoolean(3),
                        TimelineHistory.parse(timeline, history),
                        Lsn.parse(row.getString(4)),
                        row.getInt(5));
            }
        }
    }

    /** Returns the server's name. */
    public String name() {
        return server.name();
    }

    /** Returns the major version, such as 15. */
    public int major() {
        return versionNumber / 10_000;
    }
}
