package muster.postgres.reconcile.standby;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.postgres.connection.SingleRowQuery;
import muster.postgres.error.PostgresError;
import muster.postgres.reconcile.server.ReconcileServerState;
import muster.postgres.reconcile.server.ServerPair;
import muster.postgres.reconcile.standby.Precondition.State;
import muster.postgres.reconcile.table.SqlText;
import muster.postgres.wal.LastCheckpoint;
import muster.postgres.wal.Lsn;
import muster.postgres.wal.MissingWalException;
import muster.postgres.wal.SqlWalFiles;

/** Checks the prerequisites of pg_rewind on both running servers, before either is changed. */
public final class Preconditions {

    private final ServerPair pair;
    private final List<Precondition> checked = new ArrayList<>();

    private Preconditions(ServerPair pair) {
        this.pair = pair;
    }

    /**
     * Checks all prerequisites for rewinding the first server of a pair to the second.
     *
     * @throws UserException if the winner has no replication slot for the loser and cannot create one; the loser could not become its
     *     standby in any way
     */
    public static List<Precondition> check(ServerPair pair) {
        return new Preconditions(pair).check();
    }

    private List<Precondition> check() {
        ServerPair.ConnectedServer loser = pair.here();
        ServerPair.ConnectedServer winner = pair.there();
        add("one cluster", true, "system identifier " + loser.state().systemIdentifier());
        add("one major version", true, "PostgreSQL " + loser.state().major());
        try (Connection ours = loser.connector().open()) {
            hints(ours);
            fullPages(loser.name(), ours);
            loserWal(ours);
        } catch (SQLException e) {
            throw loser.connector().explain(e);
        }
        try (Connection theirs = winner.connector().open()) {
            fullPages(winner.name(), theirs);
            add(winner.name() + " is a primary", !winner.state().recovering(), "timeline " + timeline(winner));
            controlFile(theirs);
            slot(theirs);
        } catch (SQLException e) {
            throw winner.connector().explain(e);
        }
        checked.add(new Precondition(
                loser.name() + " is stopped", State.WILL_HOLD, "it is shut down cleanly before its data is changed"));
        return checked;
    }

    private void hints(Connection connection) throws SQLException {
        String hints = setting(connection, "wal_log_hints");
        String sums = setting(connection, "data_checksums");
        add(
                "hint bit changes are WAL-logged",
                hints.equals("on") || sums.equals("on"),
                "%s: wal_log_hints is %s, data checksums are %s"
                        .formatted(pair.here().name(), hints, sums));
    }

    private void fullPages(String server, Connection connection) throws SQLException {
        String pages = setting(connection, "full_page_writes");
        add("full_page_writes", pages.equals("on"), "%s: it is %s".formatted(server, pages));
    }

    private void loserWal(Connection connection) throws SQLException {
        ReconcileServerState serverState = pair.here().state();
        String name = "the WAL reaches back to the last common checkpoint";
        try {
            LastCheckpoint checkpoint = LastCheckpoint.before(
                    new SqlWalFiles(connection), serverState.ancestry(), serverState.segmentBytes(), pair.fork());
            add(name, true, "%s: the checkpoint at %s".formatted(serverState.name(), Lsn.format(checkpoint.lsn())));
            winnerWal(checkpoint);
        } catch (MissingWalException e) {
            add(name, false, "%s: %s".formatted(serverState.name(), e.getMessage()));
        }
    }

    /** Checks that the winner still has its WAL since the checkpoint, because the rewound server replays it. */
    private void winnerWal(LastCheckpoint checkpoint) throws SQLException {
        ServerPair.ConnectedServer winner = pair.there();
        ReconcileServerState serverState = winner.state();
        String name = "the winner has the WAL since that checkpoint";
        try (Connection connection = winner.connector().open()) {
            long segment = checkpoint.redo() - checkpoint.redo() % serverState.segmentBytes();
            Optional<byte[]> first = new SqlWalFiles(connection)
                    .read(serverState.ancestry().fileOf(segment, serverState.segmentBytes()), 0, 1);
            add(
                    name,
                    first.isPresent(),
                    "%s: the file of %s is %s"
                            .formatted(
                                    serverState.name(),
                                    Lsn.format(checkpoint.redo()),
                                    first.isPresent() ? "there" : "gone"));
        }
    }

    private void controlFile(Connection connection) throws SQLException {
        int written = Integer.parseInt(value(connection, "SELECT timeline_id FROM pg_catalog.pg_control_checkpoint()"));
        boolean fresh = written == timeline(pair.there());
        checked.add(new Precondition(
                "a checkpoint since the promotion",
                fresh ? State.HOLDS : State.WILL_HOLD,
                fresh
                        ? "%s: its control file says timeline %d"
                                .formatted(pair.there().name(), written)
                        : "%s: its control file still says timeline %d; a CHECKPOINT comes first"
                                .formatted(pair.there().name(), written)));
    }

    private void slot(Connection connection) throws SQLException {
        String loser = pair.here().name();
        String winner = pair.there().name();
        String used = value(connection, "SELECT count(*) FROM pg_catalog.pg_replication_slots");
        String most = setting(connection, "max_replication_slots");
        boolean there = !value(
                        connection,
                        "SELECT count(*) FROM pg_catalog.pg_replication_slots WHERE slot_name = "
                                + SqlText.literal(loser))
                .equals("0");
        if (there) {
            add("a slot for " + loser, true, "%s has a slot of that name".formatted(winner));
            return;
        }
        if (Integer.parseInt(used) >= Integer.parseInt(most)) {
            throw new UserException(
                    PostgresError.NO_REPLICATION_SLOT.with(winner, loser, used, most),
                    Suggestion.of("on %s, drop an unused one: SELECT pg_drop_replication_slot('NAME')", winner));
        }
        checked.add(new Precondition(
                "a slot for " + loser,
                State.WILL_HOLD,
                "%s has none; it will be created, %s of %s are used".formatted(winner, used, most)));
    }

    private static int timeline(ServerPair.ConnectedServer connectedServer) {
        return connectedServer.state().ancestry().timeline();
    }

    private void add(String name, boolean holds, String text) {
        checked.add(new Precondition(name, holds ? State.HOLDS : State.FAILS, text));
    }

    private static String setting(Connection connection, String name) throws SQLException {
        return value(connection, "SELECT pg_catalog.current_setting('%s')".formatted(name));
    }

    private static String value(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = SingleRowQuery.one(statement, query)) {
            return row.getString(1);
        }
    }
}
