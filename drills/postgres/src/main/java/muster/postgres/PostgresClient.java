package muster.postgres;

import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.history.Member;
import muster.engine.history.Operation;
import muster.engine.history.Outcome;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import org.jspecify.annotations.Nullable;

/**
 * One workload client, assigned to one server, its home. It sends writes and reads to the primary that {@link PrimaryResolver} finds, and
 * local reads to its home. It never resends a call. Reads and writes use separate connections, so that hung writes do not block reads.
 */
final class PostgresClient implements Client {

    /**
     * The maximum number of writes in progress per client and server. A hung commit occupies its connection. After a failover, a call also
     * occupies a connection while that is being opened. Eight clients use at most 64 connections for reads and writes, which stays below
     * PostgreSQL's default {@code max_connections} of 100. If the role is a superuser, the workload could otherwise also use up
     * {@code superuser_reserved_connections}, which operators need to administer the server.
     */
    static final int MOST_WRITES = 4;

    /** The maximum number of reads in progress per client and server. */
    static final int MOST_READS = 4;

    /** How long a call waits for a primary and for a free connection. After that, it is refused without being sent. */
    static final Duration WAIT_LIMIT = Duration.ofSeconds(1);

    /** How long the client waits for an answer. This is longer than any time window of a drill, so that late answers are recorded. */
    static final Duration SILENCE = Duration.ofSeconds(30);

    /** The connection pools for one server. */
    private record Route(ConnectionPool reads, ConnectionPool writes) {
        ConnectionPool lines(Operation.Kind kind) {
            return kind.mutates() ? writes : reads;
        }

        void close() {
            reads.close();
            writes.close();
        }
    }

    private final Member home;
    private final RunStatements statements;
    private final PostgresConnections connections;
    private final PrimaryResolver primaries;
    private final Map<Member, Route> routes = new ConcurrentHashMap<>();
    private final Map<Long, CompletableFuture<Outcome>> inFlight = new ConcurrentHashMap<>();
    private final AtomicLong sent = new AtomicLong();
    private volatile boolean closed;

    PostgresClient(Member home, RunStatements statements, PostgresConnections connections, PrimaryResolver primaries) {
        this.home = home;
        this.statements = statements;
        this.connections = connections;
        this.primaries = primaries;
    }

    @Override
    public CompletableFuture<Outcome> send(Call call) {
        if (closed) {
            return CompletableFuture.completedFuture(new Outcome.Refused("not sent: its client is closed"));
        }
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        long turn = sent.getAndIncrement();
        inFlight.put(turn, outcome);
        if (closed) {
            outcome.complete(new Outcome.Unknown("its client was closed"));
        }
        Thread.ofVirtual().start(() -> {
            try {
                outcome.complete(perform(call));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                outcome.complete(new Outcome.Unknown("its client was stopped"));
            } catch (RuntimeException | Error e) {
                outcome.completeExceptionally(e);
            } finally {
                inFlight.remove(turn);
            }
        });
        return outcome;
    }

    private Outcome perform(Call call) throws InterruptedException {
        @Nullable Member server = call.kind().local() ? home : primaries.choose(home, WAIT_LIMIT);
        if (server == null) {
            return new Outcome.Refused("not sent: no primary: " + primaries.why());
        }
        Route route = routes.computeIfAbsent(server, this::route);
        if (closed) {
            route.close();
        }
        ConnectionPool pool = route.lines(call.kind());
        PooledConnection connection;
        try {
            connection = pool.take(WAIT_LIMIT);
        } catch (SQLException e) {
            return PostgresOutcomes.connecting(e);
        }
        if (connection == null) {
            return new Outcome.Refused("not sent: %s at %s".formatted(pool.limit(), server.name()));
        }
        return perform(call, pool, connection);
    }

    private static Outcome perform(Call call, ConnectionPool pool, PooledConnection connection) {
        boolean usable = false;
        try {
            Outcome outcome = connection.call(call);
            usable = true;
            return outcome;
        } catch (SQLException e) {
            usable = PostgresOutcomes.survives(e) && !PostgresOutcomes.readOnly(e);
            return PostgresOutcomes.of(e);
        } finally {
            if (usable) {
                pool.release(connection);
            } else {
                pool.drop(connection);
            }
        }
    }

    private Route route(Member server) {
        ConnectionPool.Opener opener = generation -> open(server, generation);
        return new Route(
                new ConnectionPool(MOST_READS, opener, () -> primaries.generation(server)),
                new ConnectionPool(MOST_WRITES, opener, () -> primaries.generation(server)));
    }

    private PooledConnection open(Member server, long generation) throws SQLException {
        URI address = server.client();
        return new PooledConnection(
                server, connections.open(address, PostgresConnections.Purpose.CLIENT, SILENCE), statements, generation);
    }

    @Override
    public void close() {
        closed = true;
        for (CompletableFuture<Outcome> outcome : inFlight.values()) {
            outcome.complete(new Outcome.Unknown("its client was closed"));
        }
        routes.values().forEach(Route::close);
    }
}
