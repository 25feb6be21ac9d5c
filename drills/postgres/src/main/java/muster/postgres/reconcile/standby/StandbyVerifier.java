package muster.postgres.reconcile.standby;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.checker.verdict.VerdictKind;
import muster.postgres.connection.SingleRowQuery;
import muster.postgres.reconcile.server.FlushedLog;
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
    private static final int REPLAY_ROUNDS = 400;
    private static final int REPLAY_MILLIS = 25;

    private final ServerPair.ConnectedServer standby;
    private final ServerPair.ConnectedServer winner;
    private final List<Proof> proofs = new ArrayList<>();
    private final FlushedLog log = new FlushedLog();

    private StandbyVerifier(ServerPair.ConnectedServer standby, ServerPair.ConnectedServer winner) {
        this.standby = standby;
        this.winner = winner;
    }

    /** Runs all checks on the two servers, and returns the result of each. */
    public static StandbyVerification verify(ServerPair.ConnectedServer standby, ServerPair.ConnectedServer winner)
            throws InterruptedException {
        return new StandbyVerifier(standby, winner).verify();
    }

    private StandbyVerification verify() throws InterruptedException {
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

    private Optional<TableChecksum> equal(TableCatalog.Entry table, Connection ours, Connection theirs)
            throws SQLException, InterruptedException {
        boolean changing = false;
        for (int i = 0; i < ROUNDS; i++) {
            TableChecksum before = TableChecksum.of(theirs, table);
            awaitReplay(ours, theirs);
            TableChecksum own = TableChecksum.of(ours, table);
            if (own.equals(before)) {
                return Optional.of(own);
            }
            changing = !TableChecksum.of(theirs, table).equals(before);
        }
        proofs.add(new Proof(
                "rows",
                changing ? VerdictKind.UNDECIDED : VerdictKind.BROKEN,
                "%s %s"
                        .formatted(
                                table.table().title(),
                                changing
                                        ? "was written to each time it was compared"
                                        : "is not equal on both servers")));
        return Optional.empty();
    }

    private void awaitReplay(Connection ours, Connection theirs) throws SQLException, InterruptedException {
        String lsn = Lsn.format(log.end(theirs));
        for (int i = 0; i < REPLAY_ROUNDS; i++) {
            if (one(ours, "SELECT pg_catalog.pg_last_wal_replay_lsn() >= '%s'::pg_catalog.pg_lsn".formatted(lsn))
                    .equals("t")) {
                return;
            }
            Thread.sleep(REPLAY_MILLIS);
        }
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
