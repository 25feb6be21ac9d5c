package muster.postgres.reconcile.table;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import muster.engine.error.ClusterException;
import muster.postgres.error.PostgresError;

/**
 * Locks the tables of a database until the end of a transaction, so that their indexes and statistics objects cannot change. The planner
 * runs functions that these objects call, with the privileges of the querying role. {@link TableCatalog.Entry#foreignCode} detects such
 * functions, and the locks ensure that none are added after this check. Clients can still read and write. Autovacuum skips the tables.
 */
public final class TableLocks {

    private static final int ROUNDS = 10;

    /** The SQLSTATE if a table was dropped after it was listed. */
    private static final String GONE = "42P01";

    private static final String TABLES = """
            SELECT pg_catalog.format('%I.%I', n.nspname, c.relname)
            FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE c.relkind = 'r' AND c.relpersistence <> 't' AND n.nspname NOT IN ('pg_catalog', 'information_schema')
            ORDER BY 1
            """;

    private TableLocks() {}

    /**
     * Locks every table that the transaction's snapshot shows. The transaction must not contain anything else, because this method rolls it
     * back first.
     *
     * @param connection a connection to a primary, without autocommit
     * @throws SQLException if another session changes a table's definition for longer than {@code lock_timeout}
     */
    public static void take(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            List<String> tables = tables(statement);
            for (int i = 0; i < ROUNDS; i++) {
                connection.rollback();
                // Lock before the first query. LOCK takes no snapshot, so the snapshot is never older than the locks.
                if (lock(statement, tables)) {
                    List<String> seen = tables(statement);
                    if (tables.containsAll(seen)) {
                        return;
                    }
                    tables = seen;
                } else {
                    connection.rollback();
                    tables = tables(statement);
                }
            }
        }
        throw new ClusterException(PostgresError.TABLES_KEEP_CHANGING.with());
    }

    private static boolean lock(Statement statement, List<String> tables) throws SQLException {
        try {
            if (!tables.isEmpty()) {
                statement.execute(
                        "LOCK TABLE ONLY %s IN SHARE UPDATE EXCLUSIVE MODE".formatted(String.join(", ONLY ", tables)));
            }
            return true;
        } catch (SQLException e) {
            if (GONE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    private static List<String> tables(Statement statement) throws SQLException {
        List<String> tables = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(TABLES)) {
            while (rows.next()) {
                tables.add(rows.getString(1));
            }
        }
        return tables;
    }
}
