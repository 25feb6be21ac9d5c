package muster.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import muster.engine.call.LogPosition;
import muster.engine.call.RecoveredWrite;
import muster.engine.cluster.Store;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.history.RecoveredWrites;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.error.PostgresError;
import muster.postgres.wal.Lsn;

/** Creates, reads back and removes one run's data on the primary. Each step is idempotent and is retried until the deadline. */
final class PostgresRunData {

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration TURN = Duration.ofSeconds(3);
    private static final Duration SEEN = Duration.ofSeconds(2);

    private static final int ROWS_AT_ONCE = 10_000;

    /** An operation on the primary. */
    private interface PrimaryOperation<T> {
        T on(Member primary, Connection connection) throws SQLException;
    }

    private final List<Member> members;
    private final PostgresConnections connections;
    private final RunSchema schema;

    PostgresRunData(List<Member> members, PostgresConnections connections, RunSchema schema) {
        this.members = members;
        this.connections = connections;
        this.schema = schema;
    }

    /** Requires that the run's schema does not exist, creates it, and waits up to 2 s for standbys to replay it. */
    void prepare(Duration deadline) throws InterruptedException {
        long until = System.nanoTime() + deadline.toNanos();
        long tables =
                primary("served a read", until, (primary, connection) -> number(connection, schema.countTables()));
        if (tables > 0) {
            throw new UserException(
                    PostgresError.RUN_DATA_EXISTS.with(schema.name()), Suggestion.of("psql -c %s", schema.drop()));
        }
        primary("created the run's schema", until, (primary, connection) -> {
            connection.setAutoCommit(false);
            try (Statement statement = connection.createStatement()) {
                statement.execute(schema.create());
            }
            connection.commit();
            return true;
        });
        awaitStandbys(Math.min(until, System.nanoTime() + SEEN.toNanos()));
    }

    /**
     * Waits until each reachable standby has the schema. Local reads on a standby that lags longer are refused until it has replayed the
     * schema.
     */
    private void awaitStandbys(long untilNanos) throws InterruptedException {
        while (System.nanoTime() < untilNanos && members.stream().anyMatch(this::lacksSchema)) {
            Thread.sleep(PAUSE);
        }
    }

    private boolean lacksSchema(Member member) {
        try (Connection connection = connections.open(member.client(), PostgresConnections.Purpose.ADMIN, TURN)) {
            return number(connection, schema.countTables()) == 0;
        } catch (SQLException e) {
            return false;
        }
    }

    /** Returns every write that the primary has, read in one snapshot. The list is empty if the schema does not exist. */
    List<RecoveredWrite> readBack(Duration deadline) throws InterruptedException {
        long until = System.nanoTime() + deadline.toNanos();
        return primary("served the read-back", until, this::writes);
    }

    /**
     * Returns every write that one server has, read in one snapshot, whether it is a primary or a standby. The list is empty if the server
     * does not have the run's schema.
     */
    List<RecoveredWrite> writesOn(Member server) {
        try (Connection connection = connections.open(server.client(), PostgresConnections.Purpose.ADMIN, TURN)) {
            return writes(server, connection);
        } catch (SQLException e) {
            throw new ClusterException(
                    PostgresError.RUN_DATA_UNREADABLE.with(server.name(), PostgresOutcomes.describe(e)), e);
        }
    }

    private List<RecoveredWrite> writes(Member server, Connection connection) throws SQLException {
        RecoveredWrites.Collector found = new RecoveredWrites.Collector();
        if (number(connection, schema.countTables()) == 0) {
            return found.list();
        }
        // The driver fetches rows in batches only within a transaction.
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(ROWS_AT_ONCE);
            ResultSet row = statement.executeQuery(schema.allWrites());
            while (row.next()) {
                found.add(new RecoveredWrite(
                        row.getLong(1),
                        Objects.requireNonNull(row.getString(2)),
                        row.getLong(3),
                        new LogPosition(
                                server.name(), row.getLong(4), Lsn.parse(Objects.requireNonNull(row.getString(5))))));
            }
        }
        connection.setAutoCommit(true);
        return found.list();
    }

    /** Drops the schema, and then counts the tables that are left. */
    Store.Removal remove(Duration deadline) throws InterruptedException {
        long until = System.nanoTime() + deadline.toNanos();
        long rows = primary("counted the run's rows", until, (primary, connection) -> {
            long sum = 0;
            for (String count : texts(connection, schema.countingStatements())) {
                sum += number(connection, count);
            }
            return sum;
        });
        primary("dropped the run's schema", until, (primary, connection) -> {
            try (Statement statement = connection.createStatement()) {
                // A prepared transaction outlives its client and a restart, and its locks would block the DROP for
                // ever.
                for (String rollback : texts(connection, schema.rollbackStatements())) {
                    statement.execute(rollback);
                }
                statement.execute(schema.drop());
            }
            return true;
        });
        long left = primary("served a read", until, (primary, connection) -> number(connection, schema.countTables()));
        return new Store.Removal(rows, left);
    }

    private static List<String> texts(Connection connection, String sql) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            while (row.next()) {
                texts.add(row.getString(1));
            }
        }
        return texts;
    }

    private static long number(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }

    private <T> T primary(String what, long untilNanos, PrimaryOperation<T> work) throws InterruptedException {
        while (true) {
            List<Member> primaries = new ArrayList<>();
            List<String> errors = new ArrayList<>();
            for (Member member : members) {
                try (Connection connection =
                        connections.open(member.client(), PostgresConnections.Purpose.ADMIN, TURN)) {
                    if (number(connection, "SELECT pg_is_in_recovery()::integer") == 0) {
                        primaries.add(member);
                    } else {
                        errors.add(member.name() + ": a standby");
                    }
                } catch (SQLException e) {
                    errors.add("%s: %s".formatted(member.name(), PostgresOutcomes.describe(e)));
                }
            }
            if (primaries.size() > 1) {
                throw new ClusterException(PostgresError.TWO_PRIMARIES.with(
                        String.join(", ", primaries.stream().map(Member::name).toList())));
            }
            if (primaries.size() == 1) {
                Member primary = primaries.getFirst();
                Duration left = Duration.ofNanos(Math.max(PAUSE.toNanos(), untilNanos - System.nanoTime()));
                try (Connection connection =
                        connections.open(primary.client(), PostgresConnections.Purpose.ADMIN, left)) {
                    return work.on(primary, connection);
                } catch (SQLException e) {
                    errors.add("%s: %s".formatted(primary.name(), PostgresOutcomes.describe(e)));
                }
            }
            if (System.nanoTime() >= untilNanos) {
                throw new ClusterException(PostgresError.NO_PRIMARY.with(what, String.join("; ", errors)));
            }
            Thread.sleep(PAUSE);
        }
    }
}
