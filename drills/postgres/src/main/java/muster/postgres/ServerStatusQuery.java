package muster.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.connection.RetentionSettings;
import muster.postgres.connection.ServerNames;
import muster.postgres.wal.Lsn;
import org.jspecify.annotations.Nullable;

/**
 * Queries one server's status on a persistent connection to a WAL sender. The timeline comes from {@code IDENTIFY_SYSTEM}, because the
 * control file still has the old one after a promotion. One SQL statement returns the rest.
 */
final class ServerStatusQuery implements AutoCloseable {

    private static final Duration SIZE_PERIOD = Duration.ofSeconds(1);

    /** The SQLSTATE for a role without {@code pg_monitor}. Such a role sees only the process ID of a WAL receiver. */
    private static final String NOT_ALLOWED = "42501";

    private static final String STATE = """
            SELECT r.recovering,
                CASE WHEN r.recovering
                    THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) ELSE pg_current_wal_lsn() END,
                CASE WHEN r.recovering THEN pg_last_wal_replay_lsn()
                    ELSE least(pg_current_wal_flush_lsn(), pg_current_wal_lsn()) END,
                (SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'),
                CASE WHEN r.recovering THEN pg_is_wal_replay_paused() ELSE false END,
                w.status, w.sender_host, w.sender_port, current_setting('server_version'),
                w.pid IS NOT NULL AND w.status IS NULL
            FROM (SELECT pg_is_in_recovery() AS recovering) r LEFT JOIN pg_stat_wal_receiver w ON true""";

    private static final String SIZE = "SELECT sum(pg_database_size(oid))::bigint FROM pg_database";

    /** The total size of a server's databases, and the time of the query. */
    private record Size(long bytes, long askedNanos) {}

    private final StatusConnections connections;
    private final ServerNames names;
    private final String service;
    private final Map<Member, Size> sizes = new ConcurrentHashMap<>();

    /** The server that last reported itself as the primary of each timeline. A timeline has only one primary. */
    private final Map<Long, String> primaries = new ConcurrentHashMap<>();

    ServerStatusQuery(List<Member> members, PostgresConnections connections, RetentionSettings retention) {
        this.connections = new StatusConnections(
                (server, silence) -> connections.openReplication(server, PostgresConnections.Purpose.POLL, silence));
        this.names = new ServerNames(members, retention);
        this.service = retention.service();
    }

    /** Queries the status of one server. */
    StatusSample inspect(Member member, long zeroNanos, Duration deadline) throws InterruptedException {
        long asked = System.nanoTime() - zeroNanos;
        StatusSample.Response response;
        try {
            response = connections.ask(member, deadline, connection -> server(member, connection));
        } catch (SQLException e) {
            response = response(e, deadline);
        }
        return new StatusSample(member.name(), asked, System.nanoTime() - zeroNanos, response);
    }

    /**
     * Reads from one server.
     *
     * @param anywhere false to refuse a server that is in recovery
     */
    Outcome read(Member member, boolean anywhere, Duration deadline) throws InterruptedException {
        try {
            StatusSample.ReplicationSample server =
                    connections.ask(member, deadline, connection -> server(member, connection));
            if (!anywhere && server.role() != StatusSample.Role.LEADER) {
                return new Outcome.Refused("%s is in recovery: the call needs a primary".formatted(member.name()));
            }
            return new Outcome.Acked(null, new LogPosition(member.name(), server.term(), server.applied()));
        } catch (SQLException e) {
            return PostgresOutcomes.silent(e)
                    ? new Outcome.Unknown(PostgresOutcomes.describe(e))
                    : PostgresOutcomes.connecting(e);
        }
    }

    private StatusSample.ReplicationSample server(Member member, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            String id;
            long timeline;
            try (ResultSet row = statement.executeQuery("IDENTIFY_SYSTEM")) {
                row.next();
                id = Objects.requireNonNull(row.getString(1));
                timeline = row.getLong(2);
            }
            long size = size(member, statement);
            try (ResultSet row = statement.executeQuery(STATE)) {
                row.next();
                boolean recovering = row.getBoolean(1);
                note(member, recovering, timeline);
                String leader = recovering ? sender(row, timeline) : member.name();
                return new StatusSample.ReplicationSample(
                        id,
                        role(recovering, leader),
                        leader,
                        timeline,
                        lsn(row.getString(2)),
                        lsn(row.getString(3)),
                        version(row.getString(9)),
                        size,
                        row.getInt(4),
                        row.getBoolean(5) ? List.of("WAL replay is paused") : List.of());
            }
        }
    }

    private static StatusSample.Role role(boolean recovering, @Nullable String leader) {
        if (!recovering) {
            return StatusSample.Role.LEADER;
        }
        return leader == null ? StatusSample.Role.NO_LEADER : StatusSample.Role.FOLLOWER;
    }

    private void note(Member member, boolean recovering, long timeline) {
        if (recovering) {
            primaries.values().removeIf(member.name()::equals);
        } else {
            primaries.put(timeline, member.name());
        }
    }

    /**
     * Returns the server from which a standby streams. If the standby connects through a service, that is the primary of the timeline that
     * it streams.
     */
    private @Nullable String sender(ResultSet row, long timeline) throws SQLException {
        if (row.getBoolean(10)) {
            throw new SQLException(
                    "its role is not a member of pg_monitor, and cannot see its upstream server", NOT_ALLOWED);
        }
        String host = row.getString(7);
        if (!"streaming".equals(row.getString(6)) || host == null) {
            return null;
        }
        String at = names.at(host, row.getInt(8));
        return host.equals(service) ? primaries.getOrDefault(timeline, at) : at;
    }

    /** Parses an LSN. A standby that has not received any WAL has none, and gets 0. */
    private static long lsn(@Nullable String text) {
        return text == null ? 0 : Lsn.parse(text);
    }

    /** Removes the package version that Debian adds in parentheses. */
    private static String version(@Nullable String text) {
        return text == null ? "unknown" : text.split(" ", 2)[0];
    }

    /** Returns the size of all databases. The server adds up its files' sizes for this, so the query runs at most once per second. */
    private long size(Member member, Statement statement) throws SQLException {
        Size before = sizes.get(member);
        if (before != null && System.nanoTime() - before.askedNanos() <= SIZE_PERIOD.toNanos()) {
            return before.bytes();
        }
        try (ResultSet row = statement.executeQuery(SIZE)) {
            row.next();
            long bytes = row.getLong(1);
            sizes.put(member, new Size(bytes, System.nanoTime()));
            return bytes;
        }
    }

    private static StatusSample.Response response(SQLException error, Duration deadline) {
        if (PostgresOutcomes.silent(error)) {
            return new StatusSample.TimedOut("no answer within %d ms".formatted(deadline.toMillis()));
        }
        String why = PostgresOutcomes.describe(error);
        return PostgresOutcomes.connectionRefused(error)
                ? new StatusSample.ConnectionRefused(why)
                : new StatusSample.InvalidResponse(why);
    }

    @Override
    public void close() {
        connections.close();
    }
}
