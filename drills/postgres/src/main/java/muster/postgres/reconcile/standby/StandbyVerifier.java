package muster.postgres.reconcile.standby;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.checker.verdict.VerdictKind;
import muster.postgres.connection.SingleRowQuery;
import muster.postgres.reconcile.server.FlushedLog;
import muster.postgres.reconcile.server.ParallelQuery;
import muster.postgres.reconcile.server.ReconcileServerState;
import muster.postgres.reconcile.server.ServerPair;
import muster.postgres.reconcile.standby.StandbyVerification.Proof;
import muster.postgres.reconcile.table.SqlText;
import muster.postgres.reconcile.table.TableCatalog;
import muster.postgres.reconcile.table.TableChecksum;
import muster.postgres.reconcile.table.TableLocks;
import muster.postgres.wal.Lsn;

/** Compares the winner with its new standby, while clients may write. */
public final class StandbyVerifier {

    private static final int ROUNDS = 20;
    private static final Duration REPLAY_LIMIT = Duration.ofSeconds(10);
    private static final int REPLAY_MILLIS = 25;

    private final ServerPair.ConnectedServer standby;
    private final ServerPair.ConnectedServer winner;
    private final Duration replayLimit;
    private final List<Proof> proofs = new ArrayList<>();
    private final FlushedLog log = new FlushedLog();

    /** @param replayLimit how long each comparison waits for the standby to catch up */
    StandbyVerifier(ServerPair.ConnectedServer standby, ServerPair.ConnectedServer winner, Duration replayLimit) {
        this.standby = standby;
        this.winner = winner;
        this.replayLimit = replayLimit;
    }

    /** Runs all checks on the two servers, and returns the result of each. */
    public static StandbyVerification verify(ServerPair.ConnectedServer standby, ServerPair.ConnectedServer winner)
            throws InterruptedException {
        return new StandbyVerifier(standby, winner, REPLAY_LIMIT).verify();
    }

    StandbyVerification verify() throws InterruptedException {
        ReconcileServerState own = standby.state();
        ReconcileServerState other = winner.state();
        add(
                "one cluster",
                own.systemIdentifier().equals(other.systemIdentifier()),
                "system identifiers %s and %s".formatted(own.systemIdentifier(), other.systemIdentifier()));
        add("standby", own.recovering(), "%s is %s recovery".formatted(own.name(), own.recovering() ? "in" : "not in"));
        add(
                "one timeline",
                own.ancestry().timeline() == other.ancestry().timeline(),
                "timelines %d and %d"
                        .formatted(own.ancestry().timeline(), other.ancestry().timeline()));
        try (Connection ours = standby.connector().open()) {
            streams(ours);
        } catch (SQLException e) {
            throw standby.connector().explain(e);
        }
        tables();
        return new StandbyVerification(proofs);
    }

    private void streams(Connection connection) throws SQLException {
        String slot = "";
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT status, received_tli, coalesce(slot_name, '') FROM pg_catalog.pg_stat_wal_receiver")) {
            boolean streams = row.next() && row.getString(1).equals("streaming");
            add(
                    "streams",
                    streams && row.getInt(2) == winner.state().ancestry().timeline(),
                    streams ? "on timeline %d".formatted(row.getInt(2)) : "it receives nothing");
            slot = streams ? row.getString(3) : "";
        }
        if (slot.isEmpty()) {
            add("slot", false, "%s streams without a slot".formatted(standby.name()));
            return;
        }
        try (Connection theirs = winner.connector().open();
                Statement statement = theirs.createStatement();
                ResultSet row =
                        statement.executeQuery("SELECT active FROM pg_catalog.pg_replication_slots WHERE slot_name = "
                                + SqlText.literal(slot))) {
            boolean active = row.next() && row.getBoolean(1);
            add("slot", active, "%s on %s is %s".formatted(slot, winner.name(), active ? "in use" : "not in use"));
        }
    }

    private void tables() throws InterruptedException {
        int tables = 0;
        long rows = 0;
        try (Connection entry = winner.connector().open()) {
            for (String database : names(entry)) {
                try (Connection theirs = winner.connector().open(database);
                        Connection ours = connectToStandby(database)) {
                    // Each comparison must see the newest rows, whatever the server's default is.
                    theirs.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
                    // The locks also keep the standby from replaying changed definitions during the comparison.
                    theirs.setAutoCommit(false);
                    TableLocks.take(theirs);
                    awaitReplay(ours, theirs);
                    TableCatalog catalog = TableCatalog.read(database, theirs);
                    for (TableCatalog.Entry table : catalog.logged()) {
                        Optional<TableChecksum> equal = equal(table, ours, theirs);
                        if (equal.isEmpty()) {
                            return;
                        }
                        tables++;
                        rows += equal.get().rows();
                    }
                }
            }
        } catch (SQLException e) {
            throw winner.connector().explain(e);
        }
        add(
                "rows",
                true,
                "%d rows in %d %s, equal on both by count and checksum"
                        .formatted(rows, tables, tables == 1 ? "table" : "tables"));
    }

    private Connection connectToStandby(String database) {
        try {
            return standby.connector().open(database);
        } catch (SQLException e) {
            throw standby.connector().explain(e);
        }
    }

    /** Both servers begin to read at the same time. So only a write at that moment spoils a comparison, however long the reading takes. */
    private Optional<TableChecksum> equal(TableCatalog.Entry table, Connection ours, Connection theirs)
            throws SQLException, InterruptedException {
        List<TableChecksum> onWinner = new ArrayList<>();
        boolean replayed = false;
        for (int i = 0; i < ROUNDS; i++) {
            replayed = awaitReplay(ours, theirs);
            ParallelQuery.Answers<TableChecksum> sums =
                    ParallelQuery.ask(() -> TableChecksum.of(ours, table), () -> TableChecksum.of(theirs, table));
            if (sums.here().equals(sums.there())) {
                return Optional.of(sums.here());
            }
            onWinner.add(sums.there());
        }
        String title = table.table().title();
        // A difference counts only if the winner had the same rows before and after the last comparison.
        onWinner.add(TableChecksum.of(theirs, table));
        if (!replayed) {
            undecided("%s was too far behind %s to compare %s".formatted(standby.name(), winner.name(), title));
        } else if (onWinner.stream().skip(ROUNDS - 2).distinct().count() > 1) {
            undecided(title + " was written to while it was compared");
        } else {
            add("rows", false, title + " is not equal on both servers");
        }
        return Optional.empty();
    }

    /** Returns whether the standby has replayed all that is visible on the winner now. */
    private boolean awaitReplay(Connection ours, Connection theirs) throws SQLException, InterruptedException {
        String lsn = Lsn.format(log.end(theirs));
        for (long waited = 0; waited < replayLimit.toMillis(); waited += REPLAY_MILLIS) {
            if (one(ours, "SELECT pg_catalog.pg_last_wal_replay_lsn() >= '%s'::pg_catalog.pg_lsn".formatted(lsn))
                    .equals("t")) {
                return true;
            }
            Thread.sleep(REPLAY_MILLIS);
        }
        return false;
    }

    private void undecided(String why) {
        proofs.add(new Proof("rows", VerdictKind.UNDECIDED, why));
    }

    private static List<String> names(Connection connection) throws SQLException {
        List<String> names = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT datname FROM pg_catalog.pg_database WHERE datallowconn AND NOT datistemplate ORDER BY 1")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    private static String one(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = SingleRowQuery.one(statement, query)) {
            return row.getString(1);
        }
    }

    private void add(String name, boolean holds, String text) {
        proofs.add(new Proof(name, holds ? VerdictKind.HOLDS : VerdictKind.BROKEN, text));
    }
}
