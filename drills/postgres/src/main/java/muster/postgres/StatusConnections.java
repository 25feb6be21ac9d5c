package muster.postgres;

import java.net.SocketTimeoutException;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import org.jspecify.annotations.Nullable;

/** One persistent connection to each server. A broken connection is opened again at the next query. Thread-safe. */
final class StatusConnections implements AutoCloseable {

    /** The SQLSTATE if a server was promoted between two function calls of one statement. */
    private static final String WRONG_STATE = "55000";

    /** Opens a connection to one server. */
    interface Opener {
        /** Connects. The server may take up to {@code silence} for each answer. */
        Connection open(URI server, Duration silence) throws SQLException;
    }

    /** A query to one server. */
    interface Query<T> {
        T ask(Connection connection) throws SQLException;
    }

    private static final class CachedConnection {
        private final ReentrantLock turn = new ReentrantLock();
        private @Nullable Connection connection;
    }

    private final Opener opener;
    private final Map<Member, CachedConnection> servers = new ConcurrentHashMap<>();

    StatusConnections(Opener opener) {
        this.opener = opener;
    }

    /**
     * Queries one server. If the persistent connection turns out to be broken, the query is sent once more on a new one.
     *
     * @param member the server
     * @param deadline the limit for the previous query to finish, and for each answer
     * @param query the query
     * @throws SQLException if the server does not answer
     */
    <T> T ask(Member member, Duration deadline, Query<T> query) throws SQLException, InterruptedException {
        CachedConnection cached = servers.computeIfAbsent(member, key -> new CachedConnection());
        if (!cached.turn.tryLock(deadline.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new SQLException("the previous query has not returned", "08006", new SocketTimeoutException());
        }
        try {
            boolean fresh = cached.connection == null;
            try {
                return once(cached, member, deadline, query);
            } catch (SQLException e) {
                boolean again = WRONG_STATE.equals(e.getSQLState()) || (!fresh && !PostgresOutcomes.silent(e));
                if (!again) {
                    throw e;
                }
                return once(cached, member, deadline, query);
            }
        } finally {
            cached.turn.unlock();
        }
    }

    private <T> T once(CachedConnection cached, Member member, Duration deadline, Query<T> query) throws SQLException {
        Connection connection = cached.connection;
        if (connection == null) {
            connection = opener.open(member.client(), deadline);
            cached.connection = connection;
        }
        boolean answered = false;
        try {
            PostgresConnections.setSilence(connection, deadline);
            T answer = query.ask(connection);
            answered = true;
            return answer;
        } finally {
            if (!answered) {
                cached.connection = null;
                PostgresConnections.abandon(connection);
            }
        }
    }

    @Override
    public void close() {
        for (CachedConnection cached : servers.values()) {
            Connection connection = cached.connection;
            if (connection != null) {
                PostgresConnections.abandon(connection);
            }
        }
    }
}
