package muster.postgres.reconcile.survey;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.reconcile.server.ChangedRelations;
import muster.postgres.reconcile.server.ServerConnector;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.survey.Unsalvageable.Kind;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.RowChange;
import muster.postgres.reconcile.table.TableCatalog;
import muster.postgres.reconcile.table.TableChecksum;
import muster.postgres.wal.Commit;
import muster.postgres.wal.DivergedHistory;
import org.jspecify.annotations.Nullable;

/**
 * Lists everything that cannot be salvaged, which is everything except the rows of logged tables with a primary key. For each difference,
 * it names the servers on which a committed transaction changed the object, according to their WAL.
 */
final class UnsalvageableInventory {

    /** Catalogs with only derived data: statistics and dependencies. */
    private static final Set<String> SILENT_CATALOGS =
            Set.of("pg_statistic", "pg_statistic_ext_data", "pg_depend", "pg_shdepend");

    /** Catalogs whose contents {@link ObjectDefinition} describes. */
    private static final Set<String> DESCRIBED_CATALOGS = Set.of(
            "pg_class",
            "pg_attribute",
            "pg_attrdef",
            "pg_index",
            "pg_constraint",
            "pg_trigger",
            "pg_proc",
            "pg_type",
            "pg_enum",
            "pg_range",
            "pg_namespace",
            "pg_sequence",
            "pg_extension",
            "pg_policy",
            "pg_publication",
            "pg_rewrite",
            "pg_authid",
            "pg_database",
            "pg_tablespace",
            "pg_db_role_setting",
            "pg_largeobject",
            "pg_largeobject_metadata");

    /** Kinds whose definitions are short texts that show the difference. */
    private static final Set<Kind> SHORT_DEFINITIONS = Set.of(Kind.SEQUENCE, Kind.LARGE_OBJECT);

    private final ServerSnapshot here;
    private final ServerSnapshot there;
    private final List<Unsalvageable> found = new ArrayList<>();
    private final List<CommitAccount.Builder> accounts = new ArrayList<>();

    private UnsalvageableInventory(ServerSnapshot here, ServerSnapshot there) {
        this.here = here;
        this.there = there;
        for (ServerSnapshot snapshot : List.of(here, there)) {
            DivergedHistory diverged = snapshot.branch();
            if (diverged != null) {
                accounts.add(new CommitAccount.Builder(snapshot, diverged));
            }
        }
    }

    /**
     * The result.
     *
     * @param unsalvageable everything that cannot be salvaged
     * @param accounts where the transactions of each server made their changes, by the server's name; without servers whose WAL cannot be read
     */
    record Result(List<Unsalvageable> unsalvageable, Map<String, CommitAccount> accounts) {}

    /**
     * What both servers changed after the fork.
     *
     * @param here the relations that the first server changed
     * @param there the relations that the second server changed
     * @param catalogsHere the system catalogs that the first server changed, either shared ones or those of one database
     * @param catalogsThere the system catalogs that the second server changed, selected in the same way
     */
    private record Changes(
            ChangedRelations here, ChangedRelations there, Set<String> catalogsHere, Set<String> catalogsThere) {}

    /** Lists what cannot be salvaged in the databases that both servers have, and in the shared catalogs. */
    static Result of(SplitBrainSurvey survey) throws SQLException, InterruptedException {
        ServerSnapshot here = survey.here();
        ServerSnapshot there = survey.there();
        UnsalvageableInventory inventory = new UnsalvageableInventory(here, there);
        inventory.notChecked(here);
        inventory.notChecked(there);
        List<String> databases = survey.databases();
        inventory.found.addAll(UncomparedDatabases.of(here, there, databases));
        String first = databases.getFirst();
        survey.enter(first);
        inventory.found.addAll(LogicalDecoding.of(here, there, first));
        ChangedRelations ours = ChangedRelations.of(here, first);
        ChangedRelations theirs = ChangedRelations.of(there, first);
        Changes shared = new Changes(ours, theirs, ours.shared(), theirs.shared());
        inventory.differing(Kind.DEFINITION, "", first, ObjectDefinition.SHARED);
        inventory.otherCatalogs("", first, shared);
        for (String database : databases) {
            survey.enter(database);
            try {
                inventory.database(database);
            } catch (SQLException e) {
                if (!ServerConnector.concernsOneDatabase(e)) {
                    throw e;
                }
                inventory.unread(database, PostgresOutcomes.describe(e));
            }
        }
        return inventory.result();
    }

    /** Adds everything that a server has committed or may still commit, but that its queries do not show. */
    private void notChecked(ServerSnapshot snapshot) {
        List<String> server = List.of(snapshot.name());
        if (!snapshot.unreadable().isEmpty()) {
            found.add(new Unsalvageable(
                    Kind.UNREADABLE_LOG,
                    "",
                    "the write-ahead log of " + snapshot.name(),
                    true,
                    snapshot.unreadable(),
                    server));
        }
        for (Commit commit : snapshot.waiting()) {
            found.add(new Unsalvageable(
                    Kind.WAITING_COMMIT,
                    "",
                    "transaction " + commit.xid(),
                    true,
                    "in the WAL of %s since %s; its rows become visible after %s has stopped"
                            .formatted(snapshot.name(), commit.at(), snapshot.name()),
                    server));
        }
        DivergedHistory diverged = snapshot.branch();
        if (diverged != null) {
            diverged.prepared()
                    .forEach(prepared -> found.add(new Unsalvageable(
                            Kind.PREPARED_TRANSACTION,
                            "",
                            prepared.name(),
                            true,
                            "prepared on %s at %s with %s, neither committed nor rolled back"
                                    .formatted(snapshot.name(), prepared.at(), rows(prepared.rows())),
                            server)));
        }
    }

    /** Adds the part of a database that is not compared row by row, after a query of it failed. */
    private void unread(String database, String reason) throws SQLException {
        List<String> failed = new ArrayList<>();
        List<String> changedOn = new ArrayList<>();
        for (ServerSnapshot snapshot : List.of(here, there)) {
            if (snapshot.recover(database)) {
                failed.add(snapshot.name());
            }
            DivergedHistory diverged = snapshot.branch();
            if (diverged == null
                    || diverged.volume(Objects.requireNonNull(snapshot.oids().get(database)))
                                    .rows()
                            > 0) {
                changedOn.add(snapshot.name());
            }
        }
        found.add(new Unsalvageable(
                Kind.DATABASE,
                database,
                "its definitions and its tables without a primary key",
                true,
                "%s: %s".formatted(String.join(" and ", failed), reason),
                changedOn));
    }

    private Result result() {
        Map<String, CommitAccount> built = new HashMap<>();
        for (CommitAccount.Builder account : accounts) {
            CommitAccount.Builder.Result result = account.build();
            built.put(account.server(), result.account());
            if (result.unexplained() > 0) {
                found.add(new Unsalvageable(
                        Kind.EXTENSION_DATA,
                        "",
                        "%d of %s".formatted(result.unexplained(), account.server()),
                        true,
                        "no changed table explains them",
                        List.of(account.server())));
            }
        }
        return new Result(found, built);
    }

    private void database(String database) throws SQLException {
        for (CommitAccount.Builder account : accounts) {
            account.add(database);
        }
        ChangedRelations own = ChangedRelations.of(here, database);
        ChangedRelations other = ChangedRelations.of(there, database);
        Changes changes = new Changes(own, other, own.catalogs(), other.catalogs());
        TableCatalog ours = here.catalog(database);
        TableCatalog theirs = there.catalog(database);
        for (ComparedTable table : ours.incomparable(theirs)) {
            compareWholeTable(table, changes);
        }
        found.addAll(UnloggedTables.of(here, there, database));
        for (ComparedTable table : ours.differingFrom(theirs)) {
            found.add(new Unsalvageable(
                    Kind.TABLE_NOT_ALIKE,
                    database,
                    table.title(),
                    true,
                    "%s on %s, %s on %s"
                            .formatted(
                                    count(here, ours, table), here.name(), count(there, theirs, table), there.name()),
                    changed(changes, table)));
        }
        differing(Kind.DEFINITION, database, database, ObjectDefinition.OF_DATABASE);
        differing(Kind.SEQUENCE, database, database, ObjectDefinition.SEQUENCES);
        differing(Kind.LARGE_OBJECT, database, database, ObjectDefinition.LARGE_OBJECTS);
        otherCatalogs(database, database, changes);
    }

    /** Compares a table as a whole, because it has no primary key, or because a query would run a user's function. */
    private void compareWholeTable(ComparedTable table, Changes changes) throws SQLException {
        TableCatalog.Entry ours = here.catalog(table.database()).entry(table);
        TableCatalog.Entry theirs = there.catalog(table.database()).entry(table);
        // Both digests must be computed in the same way to be comparable.
        String code = ours.foreignCode().isEmpty() ? theirs.foreignCode() : ours.foreignCode();
        TableChecksum own = TableChecksum.of(here.in(table.database()), ours.with(code));
        TableChecksum other = TableChecksum.of(there.in(table.database()), theirs.with(code));
        String rows = "%s on %s, %s on %s".formatted(rows(own.rows()), here.name(), rows(other.rows()), there.name());
        boolean equalWrites = own.equals(other)
                && own.rows() > 0
                && TableWrites.of(here, table).rows() > 0
                && TableWrites.of(there, table).rows() > 0;
        if (equalWrites) {
            rows += "; " + RowChange.EQUAL_ON_BOTH.describe();
        }
        found.add(new Unsalvageable(
                code.isEmpty() ? Kind.NO_PRIMARY_KEY : Kind.FOREIGN_CODE,
                table.database(),
                table.title(),
                equalWrites || !own.equals(other),
                code.isEmpty() ? rows : "%s; %s".formatted(rows, code),
                changed(changes, table)));
    }

    /** Compares the rows of catalogs that {@link ObjectDefinition} does not describe, such as those of casts and comments. */
    private void otherCatalogs(String database, String entry, Changes changes) throws SQLException {
        TreeSet<String> catalogs = new TreeSet<>(changes.catalogsHere());
        catalogs.addAll(changes.catalogsThere());
        catalogs.removeAll(SILENT_CATALOGS);
        catalogs.removeAll(DESCRIBED_CATALOGS);
        for (String name : catalogs) {
            ComparedTable catalog = new ComparedTable(entry, "pg_catalog", name, List.of(), List.of());
            if (!TableChecksum.of(here.in(entry), catalog).equals(TableChecksum.of(there.in(entry), catalog))) {
                found.add(new Unsalvageable(
                        Kind.DEFINITION,
                        database,
                        "rows of the catalog " + name,
                        true,
                        "%s and %s differ".formatted(here.name(), there.name()),
                        changed(changes, Set.of(name))));
            }
        }
    }

    private List<String> changed(Changes changes, ComparedTable table) {
        return servers(changes.here().mayHave(table), changes.there().mayHave(table));
    }

    private List<String> changed(Changes changes, Set<String> catalogs) {
        return servers(
                !Collections.disjoint(changes.catalogsHere(), catalogs),
                !Collections.disjoint(changes.catalogsThere(), catalogs));
    }

    private List<String> servers(boolean ours, boolean theirs) {
        List<String> servers = new ArrayList<>();
        if (ours) {
            servers.add(here.name());
        }
        if (theirs) {
            servers.add(there.name());
        }
        return servers;
    }

    private static String count(ServerSnapshot snapshot, TableCatalog catalog, ComparedTable table)
            throws SQLException {
        Optional<TableCatalog.Entry> entry = catalog.find(table);
        if (entry.isEmpty()) {
            return "not";
        }
        // UnloggedTables describes these.
        if (entry.get().unlogged()) {
            return "unlogged";
        }
        return rows(TableChecksum.of(snapshot.in(table.database()), entry.get()).rows());
    }

    private static String rows(long number) {
        return number == 1 ? "1 row" : number + " rows";
    }

    private void differing(Kind kind, String database, String entry, String query) throws SQLException {
        Map<String, ObjectDefinition> ours = ObjectDefinition.read(here.in(entry), query);
        Map<String, ObjectDefinition> theirs = ObjectDefinition.read(there.in(entry), query);
        TreeSet<String> names = new TreeSet<>(ours.keySet());
        names.addAll(theirs.keySet());
        for (String name : names) {
            @Nullable ObjectDefinition own = ours.get(name);
            @Nullable ObjectDefinition other = theirs.get(name);
            if (own != null && other != null && own.text().equals(other.text())) {
                continue;
            }
            // Changes of a sequence's counter do not belong to a transaction.
            List<String> committedOn = kind == Kind.SEQUENCE
                    ? List.of()
                    : servers(
                            ObjectDefinition.changed(own, here.branch(), other, there.branch()),
                            ObjectDefinition.changed(other, there.branch(), own, here.branch()));
            found.add(new Unsalvageable(
                    kind, database, name, true, difference(own, other, SHORT_DEFINITIONS.contains(kind)), committedOn));
        }
    }

    /** @param shortDefinition true if the texts of both definitions are short values that show the difference */
    private String difference(
            @Nullable ObjectDefinition own, @Nullable ObjectDefinition other, boolean shortDefinition) {
        if (own == null || other == null) {
            String server = own == null ? there.name() : here.name();
            String text = own == null ? Objects.requireNonNull(other).text() : own.text();
            return shortDefinition ? "%s, only on %s".formatted(text, server) : "only on " + server;
        }
        return shortDefinition
                ? "%s on %s, %s on %s".formatted(own.text(), here.name(), other.text(), there.name())
                : "%s and %s differ".formatted(here.name(), there.name());
    }
}
