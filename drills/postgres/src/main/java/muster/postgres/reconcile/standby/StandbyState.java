package muster.postgres.reconcile.standby;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.SingleRowQuery;
import muster.postgres.reconcile.server.ServerConnector;

/**
 * How a server replicates.
 *
 * @param recovering true for a standby
 * @param timeline the timeline that it streams; 0 if it does not stream
 * @param process the process id and the start time of the postmaster, as in {@code postmaster.pid}
 * @param upstream its setting {@code primary_conninfo}, which may contain a password
 */
public record StandbyState(boolean recovering, int timeline, String process, String upstream) {

    private static final String QUERY = """
            SELECT pg_is_in_recovery(),
                   coalesce((SELECT received_tli FROM pg_stat_wal_receiver WHERE status = 'streaming'), 0),
                   split_part(file, E'\\n', 1) || ' ' || split_part(file, E'\\n', 3),
                   current_setting('primary_conninfo')
            FROM pg_read_file('postmaster.pid') AS file
            """;

    /** Queries a server as a superuser; empty if it does not answer. */
    public static Optional<StandbyState> ask(Member server, PostgresAccess access) {
        ServerConnector connector = new ServerConnector(server, new PostgresConnections(access));
        try (Connection connection = connector.open();
                Statement statement = connection.createStatement()) {
            statement.execute("SET search_path = pg_catalog");
            try (ResultSet row = SingleRowQuery.one(statement, QUERY)) {
                return Optional.of(
                        new StandbyState(row.getBoolean(1), row.getInt(2), row.getString(3), row.getString(4)));
            }
        } catch (SQLException e) {
            String state = String.valueOf(e.getSQLState());
            if (state.startsWith("08") || state.startsWith("57P")) {
                return Optional.empty();
            }
            throw connector.explain(e);
        }
    }

    /** Omits the connection string, because it may contain a password. */
    @Override
    public String toString() {
        return "StandbyState[recovering=%s, timeline=%d]".formatted(recovering, timeline);
    }
}
