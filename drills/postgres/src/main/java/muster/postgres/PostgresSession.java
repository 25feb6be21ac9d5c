package muster.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.cluster.Request;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import org.jspecify.annotations.Nullable;

/**
 * The one connection on which a client's functions run, in autocommit mode. One thread uses it at a time; only {@link #close} may come
 * from another.
 *
 * <p>A request is SQL with a {@code ?} for each parameter; several statements take one round trip together. <code>{name}</code> stands for
 * a table of the call's scope in the run's schema. Within quotes, it is the name of a prepared transaction that the clean-up finds. The
 * value of the outcome is the first value of the first result; none if no statement returns a row.
 *
 * <p>At the deadline the session closes its socket and sends no cancel request, as most clients with a time-out do.
 */
final class PostgresSession {
    private static final Pattern NAME = Pattern.compile("\\{([a-z0-9_]+)}");

    /** If Muster hangs, or loses its network, an open transaction must not hold back VACUUM for long. */
    private static final String SETTINGS = "SET idle_in_transaction_session_timeout = '60s'";

    private final Member server;
    private final PostgresConnections connections;
    private final RunSchema schema;
    private final String comment;
    private final AtomicReference<@Nullable Connection> open = new AtomicReference<>();

    PostgresSession(Member server, PostgresConnections connections, RunSchema schema, String traceparent) {
        this.server = server;
        this.connections = connections;
        this.schema = schema;
        this.comment = " /*traceparent='%s'*/".formatted(traceparent);
    }

    Outcome send(String scope, Request request, Duration deadline) {
        String prefix = "%s.%s_".formatted(schema.name(), scope.replace('-', '_'));
        Connection connection;
        try {
            connection = connected();
        } catch (SQLException e) {
            close();
            return PostgresOutcomes.connecting(e);
        }
        try (PreparedStatement statement =
                connection.prepareStatement(NAME.matcher(request.text()).replaceAll(prefix + "$1") + comment)) {
            PostgresConnections.setSilence(connection, deadline);
            for (int i = 0; i < request.parameters().size(); i++) {
                statement.setObject(i + 1, request.parameters().get(i), Types.OTHER);
            }
            return new Outcome.Acked(firstValue(statement), new LogPosition(server.name(), 0, 0));
        } catch (SQLException e) {
            if (!PostgresOutcomes.survives(e)) {
                close();
            }
            return PostgresOutcomes.silent(e)
                    ? new Outcome.Unknown("no answer within %d ms".formatted(deadline.toMillis()))
                    : PostgresOutcomes.of(e);
        }
    }

    private static @Nullable String firstValue(PreparedStatement statement) throws SQLException {
        for (boolean rows = statement.execute();
                rows || statement.getUpdateCount() >= 0;
                rows = statement.getMoreResults()) {
            if (rows) {
                try (ResultSet row = statement.getResultSet()) {
                    return row.next() ? row.getString(1) : null;
                }
            }
        }
        return null;
    }

    private Connection connected() throws SQLException {
        Connection connection = open.get();
        if (connection == null) {
            connection = connections.open(server.client(), PostgresConnections.Purpose.CLIENT, PostgresClient.SILENCE);
            open.set(connection);
            try (Statement statement = connection.createStatement()) {
                statement.execute(SETTINGS);
            }
        }
        return connection;
    }

    /** Drops the connection without a word to the server, as the death of a client does. */
    void close() {
        Connection connection = open.getAndSet(null);
        if (connection != null) {
            PostgresConnections.abandon(connection);
        }
    }
}
