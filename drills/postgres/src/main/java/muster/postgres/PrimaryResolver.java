package muster.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import org.jspecify.annotations.Nullable;

/**
 * Finds the primary for all clients of a store. It queries {@code pg_is_in_recovery()} on every server 20 times a second, on a separate
 * connection. The clients share the result, like clients of one program that list several servers and request the primary.
 */
final class PrimaryResolver implements AutoCloseable {

    /** How often each server is queried. */
    static final Duration PERIOD = Duration.ofMillis(50);

    /** How long a primary may leave a query unanswered before clients prefer another primary. */
    static final Duration SILENCE = Duration.ofMillis(250);

    private static final Duration LIMIT = Duration.ofSeconds(2);

    /** The role that a server last reported. */
    private enum ServerRole {
        UNKNOWN,
        PRIMARY,
        STANDBY,
        AWAY
    }

    /** The last known state of one server; guarded by the monitor of {@code servers}. */
    private static final class LastState {
        private ServerRole part = ServerRole.UNKNOWN;
        private String why = "no answer yet";
        private long generation;
        private long askedNanos;
        private boolean asking;
        private boolean silent;
    }

    private final PostgresConnections connections;
    private final Map<Member, LastState> servers = new LinkedHashMap<>();
    private final List<Thread> pollers = new ArrayList<>();

    /** Starts to query every server, each in its own thread. */
    PrimaryResolver(List<Member> members, PostgresConnections connections) {
        this.connections = connections;
        members.forEach(member -> servers.put(member, new LastState()));
        for (Member member : members) {
            pollers.add(
                    Thread.ofVirtual().name("primary-resolver-" + member.name()).start(() -> watch(member)));
        }
    }

    /**
     * Selects the server for a client's next call: its home if that is a primary, else the first other primary in order. A primary that has
     * stopped answering is selected only if there is no other. If no primary is known, this method waits for the first answers of servers
     * that have not answered yet.
     *
     * @return null if no primary is known
     * @throws InterruptedException if this thread is interrupted
     */
    @Nullable
    Member choose(Member home, Duration waitLimit) throws InterruptedException {
        long until = System.nanoTime() + waitLimit.toNanos();
        synchronized (servers) {
            while (true) {
                Member found = primary(home, false);
                if (found == null) {
                    found = primary(home, true);
                }
                if (found != null) {
                    return found;
                }
                long leftMillis = (until - System.nanoTime()) / 1_000_000;
                boolean unknown = servers.values().stream().anyMatch(known -> known.part == ServerRole.UNKNOWN);
                if (!unknown || leftMillis <= 0) {
                    return null;
                }
                servers.wait(leftMillis);
            }
        }
    }

    private @Nullable Member primary(Member home, boolean evenSilent) {
        LastState own = known(home);
        if (own.part == ServerRole.PRIMARY && (evenSilent || !silent(own))) {
            return home;
        }
        for (Map.Entry<Member, LastState> other : servers.entrySet()) {
            if (other.getValue().part == ServerRole.PRIMARY && (evenSilent || !silent(other.getValue()))) {
                return other.getKey();
            }
        }
        return null;
    }

    private static boolean silent(LastState known) {
        return known.silent || (known.asking && System.nanoTime() - known.askedNanos > SILENCE.toNanos());
    }

    /** Describes for each server why it is not the primary. */
    String why() {
        synchronized (servers) {
            return servers.entrySet().stream()
                    .map(entry -> "%s: %s".formatted(entry.getKey().name(), entry.getValue().why))
                    .collect(Collectors.joining("; "));
        }
    }

    /** Returns a number that changes each time the server's connections break. */
    long generation(Member server) {
        synchronized (servers) {
            return known(server).generation;
        }
    }

    private LastState known(Member server) {
        return Objects.requireNonNull(servers.get(server), server.name());
    }

    @Override
    public void close() {
        pollers.forEach(Thread::interrupt);
    }

    private void watch(Member server) {
        Connection connection = null;
        try {
            while (!Thread.currentThread().isInterrupted()) {
                recordQueryStart(server);
                try {
                    if (connection == null) {
                        connection = connections.open(server.client(), PostgresConnections.Purpose.DISCOVERY, LIMIT);
                    }
                    recordRole(server, inRecovery(connection) ? ServerRole.STANDBY : ServerRole.PRIMARY);
                } catch (SQLException e) {
                    if (connection != null) {
                        PostgresConnections.abandon(connection);
                        connection = null;
                    }
                    lost(server, e);
                }
                Thread.sleep(PERIOD);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (connection != null) {
                PostgresConnections.abandon(connection);
            }
        }
    }

    private static boolean inRecovery(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT pg_is_in_recovery()")) {
            row.next();
            return row.getBoolean(1);
        }
    }

    private void recordQueryStart(Member server) {
        synchronized (servers) {
            LastState known = known(server);
            known.askedNanos = System.nanoTime();
            known.asking = true;
        }
    }

    private void recordRole(Member server, ServerRole part) {
        synchronized (servers) {
            LastState known = known(server);
            known.part = part;
            known.why = part == ServerRole.PRIMARY ? "a primary" : "a standby";
            known.asking = false;
            known.silent = false;
            servers.notifyAll();
        }
    }

    /**
     * Records a failed query. After a timeout, the server keeps its last known role. After an error or a refused connection, it counts as
     * unavailable.
     */
    private void lost(Member server, SQLException error) {
        synchronized (servers) {
            LastState known = known(server);
            known.asking = false;
            known.silent = PostgresOutcomes.silent(error);
            known.why = PostgresOutcomes.describe(error);
            if (!known.silent || known.part == ServerRole.UNKNOWN) {
                known.part = ServerRole.AWAY;
                known.generation++;
            }
            servers.notifyAll();
        }
    }

    /** Describes how clients find the primary, one fact per line. */
    static List<String> instrument() {
        return List.of(
                "primary: each client uses its own server while that is a primary, otherwise the first other primary",
                "primary: the recovery state of every server is polled every %d ms; one that does not answer for %d ms is skipped if another is a primary"
                        .formatted(PERIOD.toMillis(), SILENCE.toMillis()));
    }
}
