package muster.postgres.reconcile.server;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import muster.postgres.connection.SingleRowQuery;

/**
 * The transactions whose rows are visible to queries on a primary. A commit that waits for a synchronous standby is already in the WAL, but
 * not visible.
 *
 * @param next the first transaction ID that is not assigned yet, with its epoch
 * @param running the earlier transactions that have not ended
 */
record TransactionSnapshot(long next, Set<Long> running) {

    private static final long EPOCH = 1L << 32;

    /** Returns the snapshot of the transaction that is open on a connection. */
    static TransactionSnapshot of(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = SingleRowQuery.one(statement, "SELECT pg_catalog.pg_current_snapshot()::text")) {
            String[] parts = row.getString(1).split(":", -1);
            return new TransactionSnapshot(
                    Long.parseLong(parts[1]),
                    Arrays.stream(parts[2].split(",", -1))
                            .filter(word -> !word.isEmpty())
                            .map(Long::valueOf)
                            .collect(Collectors.toSet()));
        }
    }

    /**
     * True if the snapshot shows the rows of a committed transaction. The ID has no epoch; this method uses the epoch that places it
     * closest to {@link #next}.
     */
    boolean shows(long xid) {
        long whole = next - next % EPOCH + xid;
        // Transaction IDs that are in use at the same time are less than half of the ID space apart.
        if (whole - next >= EPOCH / 2) {
            whole -= EPOCH;
        } else if (next - whole > EPOCH / 2) {
            whole += EPOCH;
        }
        return whole < next && !running.contains(whole);
    }
}
