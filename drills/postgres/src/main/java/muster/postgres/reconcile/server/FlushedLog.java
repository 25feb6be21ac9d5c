package muster.postgres.reconcile.server;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import muster.postgres.connection.SingleRowQuery;
import muster.postgres.wal.Lsn;

/**
 * Finds out how far a primary has flushed its WAL. A commit is flushed before its rows become visible, unless it is asynchronous. The WAL
 * writer flushes an asynchronous commit within three times {@code wal_writer_delay} (PostgreSQL's manual, "Asynchronous Commit"). WAL of
 * uncommitted transactions can stay unflushed for a long time.
 */
public final class FlushedLog {

    private static final int ROUNDS = 3;
    private static final int POLL_MILLIS = 25;

    /** The snapshot before the last wait. It changes when a transaction ends; the end of the WAL also moves when a read sets hint bits. */
    private String awaited = "";

    /** Returns an LSN after the commit records of all rows that are visible now. */
    public long end(Connection connection) throws SQLException, InterruptedException {
        try (Statement statement = connection.createStatement()) {
            String snapshot = text(statement, "pg_catalog.txid_current_snapshot()");
            long written = lsn(statement, "pg_catalog.pg_current_wal_insert_lsn()");
            long waitLimitMillis = snapshot.equals(awaited) ? 0 : writerMillis(statement) * (ROUNDS + 1);
            awaited = snapshot;
            long begin = System.nanoTime();
            while (true) {
                long flushed = lsn(statement, "pg_catalog.pg_current_wal_flush_lsn()");
                if (flushed >= written || System.nanoTime() - begin > waitLimitMillis * 1_000_000) {
                    return flushed;
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    private static long writerMillis(Statement statement) throws SQLException {
        try (ResultSet row = SingleRowQuery.one(
                statement, "SELECT setting::bigint FROM pg_catalog.pg_settings WHERE name = 'wal_writer_delay'")) {
            return row.getLong(1);
        }
    }

    private static long lsn(Statement statement, String function) throws SQLException {
        return Lsn.parse(text(statement, function));
    }

    private static String text(Statement statement, String function) throws SQLException {
        try (ResultSet row = SingleRowQuery.one(statement, "SELECT " + function)) {
            return row.getString(1);
        }
    }
}
