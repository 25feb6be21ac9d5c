package muster.postgres.reconcile.survey;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.error.PostgresError;
import muster.postgres.reconcile.server.ChangedRelations;
import muster.postgres.reconcile.server.ReconcileServerState;
import muster.postgres.reconcile.server.ServerConnector;
import muster.postgres.reconcile.server.ServerPair;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.ForeignKeyGraph;
import muster.postgres.reconcile.table.RowChange;
import muster.postgres.reconcile.table.RowDifference;
import muster.postgres.reconcile.table.WinnerConstraints;
import muster.postgres.wal.DivergedHistory;
import muster.postgres.wal.Lsn;

/** Snapshots of two servers, and the comparison of all their data. Read-only. */
public final class SplitBrainSurvey implements AutoCloseable {

    private final ServerPair pair;
    private final ServerSnapshot here;
    private final ServerSnapshot there;
    private final Map<ComparedTable, Unsalvageable> unread = new LinkedHashMap<>();
    private final Map<ComparedTable, Path> compared = new HashMap<>();

    private final ComparisonWatch watch;

    private SplitBrainSurvey(
            ServerPair pair, ServerSnapshot here, ServerSnapshot there, Consumer<ComparisonProgress> progress) {
        this.watch = new ComparisonWatch(progress);
        this.pair = pair;
        this.here = here;
        this.there = there;
    }

    /**
     * Takes both snapshots. Later writes are not visible in them.
     *
     * @param progress receives the progress of each comparison
     */
    public static SplitBrainSurvey open(ServerPair pair, Consumer<ComparisonProgress> progress)
            throws InterruptedException {
        ServerSnapshot here =
                ServerSnapshot.take(pair.here().connector(), pair.here().state(), pair.fork());
        boolean taken = false;
        try {
            ServerSnapshot there =
                    ServerSnapshot.take(pair.there().connector(), pair.there().state(), pair.fork());
            taken = true;
            return new SplitBrainSurvey(pair, here, there, progress);
        } finally {
            if (!taken) {
                here.close();
            }
        }
    }

    /** Returns the snapshot of the first server, from which changes are seen. In a salvage, it is the loser. */
    public ServerSnapshot here() {
        return here;
    }

    /** Returns the snapshot of the second server. */
    public ServerSnapshot there() {
        return there;
    }

    /** Returns the databases that both servers have. */
    public List<String> databases() {
        List<String> databases = new ArrayList<>(here.databases());
        databases.retainAll(there.databases());
        if (databases.isEmpty()) {
            throw new UserException(PostgresError.NO_COMMON_DATABASE.with(here.name(), there.name()), "muster status");
        }
        return databases;
    }

    /** Makes a database of both servers available for the methods below. This may close others. */
    public void enter(String database) throws InterruptedException {
        here.enter(database);
        there.enter(database);
    }

    /** Returns the tables of one database that can be compared row by row. */
    public List<ComparedTable> tables(String database) {
        return here.catalog(database).comparable(there.catalog(database));
    }

    /** Returns the foreign keys of one database on the second server. */
    public ForeignKeyGraph references(String database) {
        return there.references(database);
    }

    /** Returns the constraints of one database on the second server. */
    public WinnerConstraints constraints(String database) {
        return there.constraints(database);
    }

    /** Passes the references from tables of the second server that are not compared row by row to {@code taker}. */
    public void readUncomparedReferrers(
            String database, BiConsumer<WinnerConstraints.ForeignKey, List<String>> consumer) {
        try {
            new UncomparedReferrers(there, database).read(tables(database), consumer);
        } catch (SQLException e) {
            throw pair.there().connector().explain(e);
        }
    }

    /** Queries that only refine a result. */
    public interface Refinement {
        void run() throws SQLException;
    }

    /** Runs queries whose caller has a more cautious answer without them. If the database refuses one, it stays usable. */
    public void attempt(String database, Refinement queries) {
        try {
            try {
                queries.run();
            } catch (SQLException e) {
                if (!ServerConnector.concernsOneDatabase(e)) {
                    throw e;
                }
                var _ = here.recover(database);
                var _ = there.recover(database);
            }
        } catch (SQLException e) {
            throw new ClusterException(
                    PostgresError.TABLES_NOT_COMPARED.with(database, PostgresOutcomes.describe(e)), e);
        }
    }

    /** Returns SQL for the second server that moves its sequences of one database past the values of the first server. */
    public List<String> sequenceStatements(String database) {
        try {
            return SequenceValues.statements(here.in(database), there.in(database));
        } catch (SQLException e) {
            throw pair.here().connector().explain(e);
        }
    }

    /** Passes every differing row of a table to {@code taker}. If the table cannot be read, it is added to {@link #unreadTables}. */
    public void compare(ComparedTable table, Consumer<RowDifference> consumer) {
        if (unread.containsKey(table)) {
            return;
        }
        try {
            watch.begins(table, () -> tables(table.database()), here.in(table.database()));
            TableComparison.of(this, table, consumer, part -> watch.compares(table, part));
            watch.ends(table);
        } catch (SQLException e) {
            String reason = PostgresOutcomes.describe(e);
            if (!ServerConnector.concernsOneDatabase(e)) {
                throw new ClusterException(PostgresError.TABLES_NOT_COMPARED.with(table.title(), reason), e);
            }
            unread.put(table, unread(table, reason));
        }
    }

    /**
     * Like {@link #compare}, but compares the table only in the first call. Later calls read the result from a file.
     *
     * @param folder the folder for the files of all tables; it must exist until the last call
     */
    public void compareOnce(ComparedTable table, Path folder, Consumer<RowDifference> consumer) throws IOException {
        Path file = compared.get(table);
        if (file == null) {
            file = folder.resolve("%d.compared".formatted(compared.size()));
            try (DifferenceFile differences = new DifferenceFile(file)) {
                compare(table, difference -> {
                    try {
                        differences.add(difference);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
                differences.finish();
            }
            compared.put(table, file);
        }
        if (!unread.containsKey(table)) {
            DifferenceFile.read(file, table, consumer, watch.processing(table));
        }
    }

    private Unsalvageable unread(ComparedTable table, String reason) {
        List<String> failed = new ArrayList<>();
        List<String> changedOn = new ArrayList<>();
        for (ServerSnapshot snapshot : List.of(here, there)) {
            try {
                if (snapshot.recover(table.database())) {
                    failed.add(snapshot.name());
                }
                if (snapshot.branch() == null
                        || ChangedRelations.of(snapshot, table.database()).mayHave(table)) {
                    changedOn.add(snapshot.name());
                }
            } catch (SQLException e) {
                throw new ClusterException(
                        PostgresError.TABLE_UNREADABLE.with(
                                snapshot.name(), table.title(), PostgresOutcomes.describe(e)),
                        e);
            }
        }
        return new Unsalvageable(
                Unsalvageable.Kind.UNREADABLE_TABLE,
                table.database(),
                table.title(),
                true,
                "%s: %s".formatted(String.join(" and ", failed), reason),
                changedOn);
    }

    /** Returns the tables of a database that {@link #compare} could not read. */
    public List<Unsalvageable> unreadTables(String database) {
        return unread.values().stream()
                .filter(table -> table.database().equals(database))
                .toList();
    }

    /** Counts all differences. */
    SplitBrainReport findings() throws InterruptedException {
        List<SplitBrainReport.TableChanges> changes = new ArrayList<>();
        for (String database : databases()) {
            enter(database);
            for (ComparedTable table : tables(database)) {
                Map<RowChange, Long> counts = new EnumMap<>(RowChange.class);
                compare(table, difference -> counts.merge(difference.change(), 1L, Long::sum));
                if (!counts.isEmpty() && !unread.containsKey(table)) {
                    changes.add(new SplitBrainReport.TableChanges(
                            database,
                            table.title(),
                            counts.entrySet().stream()
                                    .map(entry -> new SplitBrainReport.Count(entry.getKey(), entry.getValue()))
                                    .toList()));
                }
            }
        }
        UnsalvageableInventory.Result inventory = inventory();
        return new SplitBrainReport(
                pair.here().state().systemIdentifier(),
                pair.fork(),
                List.of(side(here, inventory), side(there, inventory)),
                changes,
                inventory.unsalvageable());
    }

    /** Returns the committed changes of the first server that a rewind discards and a salvage cannot save. */
    public List<Unsalvageable> lostHere() throws InterruptedException {
        return inventory().unsalvageable().stream()
                .filter(each -> each.lostWith(here.name()))
                .toList();
    }

    private UnsalvageableInventory.Result inventory() throws InterruptedException {
        try {
            UnsalvageableInventory.Result result = UnsalvageableInventory.of(this);
            result.unsalvageable().addAll(unread.values());
            return result;
        } catch (SQLException e) {
            throw pair.here().connector().explain(e);
        }
    }

    @Override
    public void close() {
        here.close();
        there.close();
    }

    private SplitBrainReport.Side side(ServerSnapshot snapshot, UnsalvageableInventory.Result inventory) {
        ReconcileServerState serverState = snapshot.state();
        DivergedHistory diverged = snapshot.branch();
        long end = diverged == null ? serverState.end() : diverged.end();
        return new SplitBrainReport.Side(
                snapshot.name(),
                serverState.ancestry().timeline(),
                Lsn.format(end),
                Math.max(0, end - pair.fork().lsn()),
                diverged == null ? -1 : diverged.transactions(),
                snapshot.unreadable(),
                inventory.accounts().get(snapshot.name()));
    }
}
