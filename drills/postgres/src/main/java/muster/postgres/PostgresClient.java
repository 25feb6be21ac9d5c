package muster.postgres;

import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.cluster.PendingCalls;
import muster.engine.cluster.Request;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import org.jspecify.annotations.Nullable;

/**
 * One workload client, assigned to one server, its home. It sends writes and reads to the primary that {@link PrimaryResolver} finds, and
 * local reads to its home. It never resends a call. Reads and writes use separate connections, so that hung writes do not block reads.
 * Functions go to its home, over one {@link PostgresSession}.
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
    private final Supplier<PrimaryResolver> primaries;
    private final PostgresSession session;
    private final Map<Member, Route> routes = new ConcurrentHashMap<>();
    private final PendingCalls inFlight = new PendingCalls(defect -> {
        throw new IllegalStateException(defect);
    });

    /** @param primaries is asked only for reads and writes, because it starts to poll the servers */
    PostgresClient(
            Member home,
            RunSchema schema,
            String traceparent,
            PostgresConnections connections,
            Supplier<PrimaryResolver> primaries) {
        this.home = home;
        this.statements = new RunStatements(schema, traceparent);
        this.connections = connections;
        this.primaries = primaries;
        this.session = new PostgresSession(home, connections, schema, traceparent);
    }

    @Override
    public CompletableFuture<Outcome> send(Call call, Duration deadline) {
        Request request = call.request();
        return inFlight.send(() -> request == null
                ? CompletableFuture.supplyAsync(() -> performUnlessStopped(call), Thread::startVirtualThread)
                : CompletableFuture.completedFuture(session.send(call.key(), request, deadline)));
    }

    private Outcome performUnlessStopped(Call call) {
        try {
            return perform(call);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Outcome.Unknown("its client was stopped");
        }
    }

    private Outcome perform(Call call) throws InterruptedException {
        @Nullable Member server = call.kind().local() ? home : primaries.get().choose(home, WAIT_LIMIT);
        if (server == null) {
            return Outcome.Refused.notSent("no primary: " + primaries.get().why());
        }
        Route route = routes.computeIfAbsent(server, this::route);
        if (inFlight.closed()) {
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
            return Outcome.Refused.notSent("%s at %s".formatted(pool.limit(), server.name()));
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
        PrimaryResolver resolver = primaries.get();
        return new Route(
                new ConnectionPool(MOST_READS, opener, () -> resolver.generation(server)),
                new ConnectionPool(MOST_WRITES, opener, () -> resolver.generation(server)));
    }

    private PooledConnection open(Member server, long generation) throws SQLException {
        URI address = server.client();
        return new PooledConnection(
                server, connections.open(address, PostgresConnections.Purpose.CLIENT, SILENCE), statements, generation);
    }

    @Override
    public void close() {
        inFlight.close();
        session.close();
        routes.values().forEach(Route::close);
    }
}
