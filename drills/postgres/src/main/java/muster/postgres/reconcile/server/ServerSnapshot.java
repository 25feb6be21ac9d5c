package muster.postgres.reconcile.server;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.connection.SingleRowQuery;
import muster.postgres.reconcile.table.ForeignKeyGraph;
import muster.postgres.reconcile.table.TableCatalog;
import muster.postgres.reconcile.table.TableLocks;
import muster.postgres.reconcile.table.WinnerConstraints;
import muster.postgres.wal.Commit;
import muster.postgres.wal.DivergedHistory;
import muster.postgres.wal.DivergedHistoryReader;
import muster.postgres.wal.Lsn;
import muster.postgres.wal.MissingWalException;
import muster.postgres.wal.SqlWalFiles;
import muster.postgres.wal.TimelineHistory;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * A consistent snapshot of each database on one server, with the history of its branch from the WAL. The WAL is read to a position after the
 * snapshots, so that it includes the commits of all visible rows. {@link #close} closes the connections and deletes the history.
 */
public final class ServerSnapshot implements AutoCloseable {

    private static final int POLL_MILLIS = 25;
    private static final int POLLS = 5;

    /** The number of open databases. A server can have more databases than connections, and clients need most of those. */
    private static final int MOST_SESSIONS = 4;

    /** Every new database is a copy of it, and CREATE DATABASE fails while a session uses it. */
    private static final String TEMPLATE = "template1";

    private static final String DATABASES = """
            SELECT datname, oid::bigint, datallowconn AND datname <> '%s' FROM pg_catalog.pg_database ORDER BY datname
            """.formatted(TEMPLATE);

    private final ServerConnector connector;
    private final ReconcileServerState serverState;
    private final Map<String, Session> sessions = new LinkedHashMap<>();
    private final Map<String, Long> oids = new TreeMap<>();
    private final Map<String, String> unread = new TreeMap<>();
    private final List<TransactionSnapshot> snapshots = new ArrayList<>();
    private final DivergedHistoryReader log;
    private final FlushedLog flushed = new FlushedLog();
    private List<Commit> waiting = List.of();
    private @Nullable DivergedHistory diverged;
    private String unreadable = "";

    private ServerSnapshot(ServerConnector connector, ReconcileServerState serverState, TimelineHistory.Fork fork) {
        this.connector = connector;
        this.serverState = serverState;
        this.log = new DivergedHistoryReader(
                serverState.ancestry(), serverState.segmentBytes(), serverState.major(), fork);
    }

    private record Session(
            Connection connection,
            Savepoint start,
            TableCatalog catalog,
            ForeignKeyGraph references,
            WinnerConstraints constraints) {}

    /** Takes the snapshot. */
    public static ServerSnapshot take(
            ServerConnector connector, ReconcileServerState serverState, TimelineHistory.Fork fork)
            throws InterruptedException {
        ServerSnapshot view = new ServerSnapshot(connector, serverState, fork);
        boolean taken = false;
        try {
            view.openAll();
            view.readBranch();
            view.findWaiting();
            taken = true;
            return view;
        } catch (SQLException e) {
            throw connector.explain(e);
        } finally {
            if (!taken) {
                view.close();
            }
        }
    }

    public String name() {
        return serverState.name();
    }

    public ReconcileServerState state() {
        return serverState;
    }

    /** Returns the databases that can be read. */
    public List<String> databases() {
        return oids.keySet().stream().filter(name -> !unread.containsKey(name)).toList();
    }

    /** Returns the OIDs of all databases by name. */
    public Map<String, Long> oids() {
        return Collections.unmodifiableMap(oids);
    }

    /** Returns why a database cannot be read; null if it can, or if there is none of this name. */
    @Nullable
    public String unread(String database) {
        return unread.get(database);
    }

    /**
     * Makes a database available to {@link #in} and {@link #catalog}. This may close others and may take a later snapshot than before, with
     * the WAL up to it. {@link #seenTo} remains correct.
     */
    public void enter(String database) throws InterruptedException {
        if (sessions.containsKey(database)) {
            return;
        }
        try {
            open(database);
            readBranch();
        } catch (SQLException e) {
            throw connector.explain(e);
        }
    }

    /** Returns the connection to a database that was entered. */
    public Connection in(String database) {
        return session(database).connection();
    }

    /** Returns the tables of a database that was entered. */
    public TableCatalog catalog(String database) {
        return session(database).catalog();
    }

    /** Returns the foreign keys of a database that was entered. */
    public ForeignKeyGraph references(String database) {
        return session(database).references();
    }

    /** Returns the constraints of a database that was entered. */
    public WinnerConstraints constraints(String database) {
        return session(database).constraints();
    }

    /**
     * Makes a database usable again after a query failed. Its snapshot and locks remain.
     *
     * @return true if the query failed on this server
     */
    public boolean recover(String database) throws SQLException {
        Session session = session(database);
        boolean failed =
                session.connection().unwrap(BaseConnection.class).getTransactionState() == TransactionState.FAILED;
        session.connection().rollback(session.start());
        return failed;
    }

    private Session session(String database) {
        return Objects.requireNonNull(sessions.get(database), database);
    }

    /**
     * Returns the commits after the fork that are not visible, because they wait for a synchronous standby. This snapshot does not have
     * their rows.
     */
    public List<Commit> waiting() {
        return waiting;
    }

    /**
     * Returns the LSN up to which this snapshot has the rows of every commit. If the WAL cannot be read, this is the end of the server's
     * WAL.
     */
    public long seenTo() {
        DivergedHistory known = diverged;
        if (known == null) {
            return serverState.end();
        }
        return known.committed()
                .filter(xid -> !snapshots.stream().allMatch(snapshot -> snapshot.shows(xid)))
                .map(xid -> known.commit(xid).orElseThrow().lsn())
                .reduce(known.end(), Math::min);
    }

    /** Returns what happened after the fork; null if the WAL does not show it, see {@link #unreadable}. */
    @Nullable
    public DivergedHistory branch() {
        return diverged;
    }

    /** Explains why the WAL does not show what happened after the fork; empty if it does. */
    public String unreadable() {
        return unreadable;
    }

    @Override
    public void close() {
        sessions.values().forEach(session -> close(session.connection()));
        sessions.clear();
        log.close();
    }

    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            // The connection was read-only and is no longer needed. The server ends the session when it notices.
            PostgresConnections.abandon(connection);
        }
    }

    private void openAll() throws SQLException {
        List<String> names = new ArrayList<>();
        try (Connection entry = connector.open();
                Statement statement = entry.createStatement();
                ResultSet rows = statement.executeQuery(DATABASES)) {
            while (rows.next()) {
                String name = rows.getString(1);
                oids.put(name, rows.getLong(2));
                if (rows.getBoolean(3)) {
                    names.add(name);
                } else {
                    unread.put(
                            name,
                            name.equals(TEMPLATE) ? "it is the template of new databases" : "it allows no connections");
                }
            }
        }
        for (String name : names) {
            try {
                open(name);
            } catch (SQLException e) {
                if (!ServerConnector.concernsOneDatabase(e)) {
                    throw e;
                }
                unread.put(name, PostgresOutcomes.describe(e));
            }
        }
    }

    private void open(String name) throws SQLException {
        if (sessions.size() == MOST_SESSIONS) {
            close(Objects.requireNonNull(
                            sessions.remove(sessions.keySet().iterator().next()))
                    .connection());
        }
        Connection connection = connector.open(name);
        boolean opened = false;
        try {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setReadOnly(true);
            connection.setAutoCommit(false);
            // A server in recovery without a primary has no running transactions, and its definitions cannot change.
            if (!serverState.recovering()) {
                TableLocks.take(connection);
                snapshots.add(TransactionSnapshot.of(connection));
            }
            TableCatalog catalog = TableCatalog.read(name, connection);
            ForeignKeyGraph references = ForeignKeyGraph.read(connection);
            WinnerConstraints constraints = WinnerConstraints.read(connection);
            sessions.put(name, new Session(connection, connection.setSavepoint(), catalog, references, constraints));
            opened = true;
        } finally {
            if (!opened) {
                close(connection);
            }
        }
    }

    /**
     * Finds commits that are in the WAL but remain invisible. It checks several times, because a normal commit becomes visible within
     * moments.
     */
    private void findWaiting() throws SQLException, InterruptedException {
        DivergedHistory known = diverged;
        if (known == null || serverState.recovering()) {
            return;
        }
        for (int i = 0; i < POLLS; i++) {
            try (Connection connection = connector.open()) {
                TransactionSnapshot now = TransactionSnapshot.of(connection);
                waiting = known.committed()
                        .filter(xid -> !now.shows(xid))
                        .mapToObj(xid -> known.commit(xid).orElseThrow())
                        .distinct()
                        .toList();
            }
            if (waiting.isEmpty()) {
                return;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private void readBranch() throws SQLException, InterruptedException {
        int major = serverState.major();
        if (major < DivergedHistoryReader.OLDEST_MAJOR || major > DivergedHistoryReader.NEWEST_MAJOR) {
            unreadable = "Muster reads the WAL of versions %d to %d, and this is %d"
                    .formatted(DivergedHistoryReader.OLDEST_MAJOR, DivergedHistoryReader.NEWEST_MAJOR, major);
            return;
        }
        try (Connection connection = connector.open()) {
            diverged = log.read(
                    new SqlWalFiles(connection),
                    serverState.recovering() ? replayed(connection) : flushed.end(connection));
        } catch (MissingWalException e) {
            diverged = null;
            unreadable = String.valueOf(e.getMessage());
        }
    }

    private static long replayed(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = SingleRowQuery.one(statement, "SELECT pg_catalog.pg_last_wal_replay_lsn()")) {
            return Lsn.parse(row.getString(1));
        }
    }
}
