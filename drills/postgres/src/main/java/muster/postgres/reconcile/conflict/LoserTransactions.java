package muster.postgres.reconcile.conflict;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import muster.postgres.disk.DiskTable;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.survey.Unsalvageable;
import muster.postgres.reconcile.survey.Unsalvageable.Kind;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.DifferingRow;
import muster.postgres.reconcile.table.RowChange;
import muster.postgres.reconcile.table.RowDifference;
import muster.postgres.reconcile.table.TableCatalog;
import muster.postgres.reconcile.table.TableName;
import muster.postgres.wal.DivergedHistory;
import org.jspecify.annotations.Nullable;

/**
 * The transactions that the losing server committed in one database, and which of them must arrive whole or not at all: those that wrote to several
 * tables, and those whose two rows in one table are a transfer or a change of a key. The rows of any other write to one table are independent.
 */
final class LoserTransactions implements AutoCloseable {

    private static final String CATALOGS = """
            SELECT pg_catalog.pg_relation_filenode(c.oid), c.relname LIKE 'pg\\_largeobject%' FROM pg_catalog.pg_class c
            WHERE c.relnamespace = 'pg_catalog'::pg_catalog.regnamespace AND c.relkind = 'r' AND NOT c.relisshared
                AND c.relname NOT LIKE 'pg\\_statistic%'
            """;

    private static final long SEVERAL_TABLES = -1;

    private static final int INSERT = 1;
    private static final int DELETE = 2;
    private static final int NUMBER_UPDATE = 4;
    private static final int OTHER_UPDATE = 8;

    /** By transaction: the number of its only table or {@link #SEVERAL_TABLES}, its number of writes, and their kinds. */
    private final DiskTable writes = new DiskTable(3);

    private final @Nullable DivergedHistory history;

    /** Receives a transaction that changed something that the salvage does not have. */
    interface UnsavedConsumer {
        /** Takes the transaction with what it changed: the name of a table, or words such as "a definition". */
        void take(long xid, String what);
    }

    LoserTransactions(@Nullable DivergedHistory history) {
        this.history = history;
    }

    /** @param lost what the salvage lacks, in all databases */
    void read(ServerSnapshot loser, String database, List<Unsalvageable> lost, UnsavedConsumer consumer)
            throws SQLException {
        if (history == null) {
            return;
        }
        List<Unsalvageable> lostHere =
                lost.stream().filter(each -> each.database().equals(database)).toList();
        Map<Long, String> unsaved = unsavedCatalogs(loser, database, lostHere);
        Map<Long, Integer> tables = new HashMap<>();
        Map<TableName, Integer> numbers = new HashMap<>();
        for (TableCatalog.Entry entry : loser.catalog(database).logged()) {
            ComparedTable table = entry.table();
            TableName root = loser.constraints(database).root(table);
            numbers.putIfAbsent(root, numbers.size() + 1);
            tables.put(entry.file(), Objects.requireNonNull(numbers.get(root)));
            if (lostHere.stream().anyMatch(each -> each.name().equals(table.title()))) {
                unsaved.put(entry.file(), table.title());
            }
        }
        long oid = Objects.requireNonNull(loser.oids().get(database));
        history.readWrites((file, xid, rows) -> {
            if (file.database() != oid) {
                return;
            }
            String what = unsaved.get(file.number());
            Integer table = tables.get(file.number());
            if (what != null) {
                writes.put(xid, SEVERAL_TABLES, 0, 0);
                consumer.take(xid, what);
            } else if (table != null) {
                boolean only = !writes.contains(xid) || writes.get(xid, 0) == table;
                writes.put(xid, only ? table : SEVERAL_TABLES, writes.get(xid, 1) + rows, 0);
            }
        });
    }

    /** Temporary tables and TRUNCATE change catalogs too, so that these count only if a definition is lost. */
    private static Map<Long, String> unsavedCatalogs(ServerSnapshot loser, String database, List<Unsalvageable> lost)
            throws SQLException {
        List<Kind> kinds =
                new ArrayList<>(lost.stream().map(Unsalvageable::kind).toList());
        boolean objects = kinds.contains(Kind.LARGE_OBJECT);
        kinds.retainAll(Set.of(Kind.DEFINITION, Kind.TABLE_NOT_ALIKE));
        Map<Long, String> files = new HashMap<>();
        try (Statement statement = loser.in(database).createStatement();
                ResultSet row = statement.executeQuery(CATALOGS)) {
            while (row.next()) {
                if (row.getBoolean(2) ? objects : !kinds.isEmpty()) {
                    files.put(row.getLong(1), row.getBoolean(2) ? "a large object" : "a definition");
                }
            }
        }
        return files;
    }

    /** Remembers what kind of write a row is. Every differing row must be noted before {@link #whole} is called. */
    void note(DifferingRow row) {
        RowDifference difference = row.difference();
        all(difference)
                .filter(xid -> writes.get(xid, 0) > 0 && writes.get(xid, 1) <= 2)
                .forEach(
                        xid -> writes.put(xid, writes.get(xid, 0), writes.get(xid, 1), writes.get(xid, 2) | kind(row)));
    }

    private static int kind(DifferingRow row) {
        RowDifference difference = row.difference();
        if (difference.here() == null) {
            return DELETE;
        }
        if (difference.there() == null || difference.keyReused()) {
            return INSERT;
        }
        return difference.change() == RowChange.EQUAL_ON_BOTH || row.changesNumber() ? NUMBER_UPDATE : OTHER_UPDATE;
    }

    /** Returns the transactions that wrote a row and must arrive whole. */
    LongStream whole(RowDifference difference) {
        return all(difference)
                .filter(xid -> writes.get(xid, 0) == SEVERAL_TABLES
                        || writes.get(xid, 2) == (INSERT | DELETE)
                        || (writes.get(xid, 1) == 2 && writes.get(xid, 2) == NUMBER_UPDATE));
    }

    private LongStream all(RowDifference difference) {
        return history == null || !difference.change().lostByRewindHere()
                ? LongStream.empty()
                : history.transactions(difference.writers());
    }

    @Override
    public void close() {
        writes.close();
    }
}
