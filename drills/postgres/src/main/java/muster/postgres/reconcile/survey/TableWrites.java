package muster.postgres.reconcile.survey;

import java.sql.Connection;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.TableCatalog;
import muster.postgres.wal.DivergedHistory;
import muster.postgres.wal.RelationFile;

/**
 * What one server committed to one table after the fork, as far as its WAL shows.
 *
 * @param connection the server's connection to the table's database
 * @param rows the number of inserted, updated and deleted rows
 * @param oldestXid no row that was written after the fork has an older {@code xmin}
 */
record TableWrites(Connection connection, long rows, long oldestXid) {

    static TableWrites of(ServerSnapshot server, ComparedTable table) {
        Connection connection = server.in(table.database());
        TableCatalog.Entry entry = server.catalog(table.database()).entry(table);
        DivergedHistory diverged = server.branch();
        return diverged == null
                ? new TableWrites(connection, 0, 0)
                : new TableWrites(
                        connection,
                        diverged.changedRows(new RelationFile(entry.databaseOid(), entry.file())),
                        diverged.oldestXid());
    }

    /** A SQL condition that holds for every row that was written after the fork, and for few others. */
    String condition() {
        return rows == 0
                ? "false"
                : "pg_catalog.age(xmin) <= (SELECT pg_catalog.age('%d'::pg_catalog.xid))".formatted(oldestXid);
    }
}
