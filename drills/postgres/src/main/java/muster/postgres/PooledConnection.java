package muster.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.Transfer;
import muster.engine.cluster.Call;
import muster.engine.member.Member;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.wal.Lsn;
import org.jspecify.annotations.Nullable;

/** One connection of a client to one server. It prepares the run's statements at their first use, and serves one call at a time. */
final class PooledConnection {

    private final Member server;
    private final Connection connection;
    private final RunStatements statements;
    private final long generation;
    private final IdentityHashMap<RunStatements.Statement, PreparedStatement> prepared = new IdentityHashMap<>();

    /**
     * @param server the server at the other end
     * @param connection an open connection to it
     * @param statements the run's statements
     * @param generation the server's generation when the connection was opened
     */
    PooledConnection(Member server, Connection connection, RunStatements statements, long generation) {
        this.server = server;
        this.connection = connection;
        this.statements = statements;
        this.generation = generation;
    }

    /**
     * Returns the server's generation when the connection was opened. If the server now has another generation, the connection is broken.
     */
    long generation() {
        return generation;
    }

    /**
     * Executes the call and waits for its result.
     *
     * @throws SQLException the driver's error; {@link PostgresOutcomes#of} translates it into an outcome
     */
    Outcome call(Call call) throws SQLException {
        return switch (call.kind()) {
            case READ, LOCAL_READ -> read(call, statements.read());
            case SNAPSHOT, LOCAL_SNAPSHOT -> read(call, statements.snapshot());
            case FUNCTION -> throw new IllegalArgumentException("a function runs in its client's session");
            case INSERT -> write(call, statements.insert());
            case TRANSFER -> write(call, statements.transfer());
            case WRITE -> write(call, statements.write());
            case COMPARE_AND_SET ->
                write(call, call.expected() == null ? statements.createIfAbsent() : statements.compareAndSet());
        };
    }

    private Outcome read(Call call, RunStatements.Statement wanted) throws SQLException {
        try (ResultSet row = bound(wanted, call).executeQuery()) {
            row.next();
            return row.getBoolean(4) && !call.kind().local()
                    ? new Outcome.Refused("%s is in recovery: the call needs a primary".formatted(server.name()))
                    : new Outcome.Acked(row.getString(1), stamp(row));
        }
    }

    private Outcome write(Call call, RunStatements.Statement wanted) throws SQLException {
        PreparedStatement statement = bound(wanted, call);
        ResultSet answer = statement.executeQuery();
        try {
            return committed(call, statement, answer);
        } catch (SQLException e) {
            // The transaction has already ended. A later error does not mean that it was rolled back.
            throw new SQLException(PostgresOutcomes.describe(e), PostgresOutcomes.IN_DOUBT, e);
        }
    }

    private Outcome committed(Call call, PreparedStatement statement, ResultSet answer) throws SQLException {
        @Nullable String value;
        LogPosition position;
        try (ResultSet row = answer) {
            if (!row.next()) {
                return new Outcome.Acked(null, readPosition(call));
            }
            value = row.getString(1);
            position = stamp(row);
        }
        String warning = PostgresOutcomes.localCommit(connection, statement);
        return warning == null
                ? new Outcome.Acked(value, position)
                : new Outcome.AckedLocally(value, position, warning);
    }

    private LogPosition readPosition(Call call) throws SQLException {
        try (ResultSet row = bound(statements.read(), call).executeQuery()) {
            row.next();
            return stamp(row);
        }
    }

    private LogPosition stamp(ResultSet row) throws SQLException {
        return new LogPosition(server.name(), row.getLong(3), Lsn.parse(Objects.requireNonNull(row.getString(2))));
    }

    private PreparedStatement bound(RunStatements.Statement wanted, Call call) throws SQLException {
        PreparedStatement statement = prepared.get(wanted);
        if (statement == null) {
            statement = connection.prepareStatement(wanted.sql());
            prepared.put(wanted, statement);
        }
        List<BalanceChange> gains = call.kind() == Operation.Kind.TRANSFER ? balanceChanges(call) : List.of();
        int at = 1;
        for (int parameter : wanted.parameters()) {
            switch (parameter) {
                case 1 -> statement.setString(at, call.key());
                case 2 -> statement.setString(at, call.argument());
                case 3 -> statement.setLong(at, call.op());
                case 4 -> statement.setString(at, call.expected());
                case 5 -> statement.setString(at, gains.get(0).account());
                case 6 -> statement.setLong(at, gains.get(0).amount());
                case 7 -> statement.setString(at, gains.get(1).account());
                case 8 -> statement.setLong(at, gains.get(1).amount());
                default -> throw new IllegalStateException("no parameter " + parameter);
            }
            at++;
        }
        return statement;
    }

    /** The amount that a transfer adds to an account; negative for the account that pays. */
    private record BalanceChange(String account, long amount) {}

    /** Sorts the two accounts by name, so that all transfers lock rows in the same order and cannot deadlock. */
    private static List<BalanceChange> balanceChanges(Call call) {
        Transfer transfer = Transfer.parse(Objects.requireNonNull(call.argument(), "a transfer without accounts"))
                .orElseThrow(() -> new IllegalArgumentException("no transfer: " + call.argument()));
        return Stream.of(
                        new BalanceChange(transfer.from(), -transfer.amount()),
                        new BalanceChange(transfer.to(), transfer.amount()))
                .sorted(Comparator.comparing(BalanceChange::account))
                .toList();
    }

    /** Closes the connection immediately. A call in progress fails. */
    void abandon() {
        PostgresConnections.abandon(connection);
    }
}
