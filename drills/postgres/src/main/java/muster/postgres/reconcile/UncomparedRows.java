package muster.postgres.reconcile;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import muster.postgres.wal.DivergedHistory;
import muster.postgres.wal.RowOrigin;
import muster.postgres.wal.Tuple;

/** Reads one column of a table that is not compared row by row, such as one without a primary key. */
final class UncomparedRows {

    private static final int FETCHED_ROWS = 500;

    /** What one server did to a row after the fork. */
    enum Age {
        UNCHANGED,
        UPDATED,
        /** It was inserted, or the WAL does not show that it existed at the fork. */
        NEW
    }

    /** Receives a value that is not NULL. */
    interface ValueConsumer {
        void take(String value, Age age);
    }

    private UncomparedRows() {}

    /** Reads nothing if the server lacks the table or the column, or if a query of the table would run the code of a user. */
    static void read(ServerSnapshot server, ComparedTable table, String name, ValueConsumer consumer)
            throws SQLException {
        TableCatalog.Entry entry = server.catalog(table.database()).find(table).orElse(null);
        if (entry == null || entry.unlogged() || !entry.foreignCode().isEmpty()) {
            return;
        }
        for (ComparedTable.Column column : entry.table().columns()) {
            if (column.name().equals(name)) {
                read(server, entry, column, consumer);
            }
        }
    }

    private static void read(
            ServerSnapshot server, TableCatalog.Entry entry, ComparedTable.Column column, ValueConsumer consumer)
            throws SQLException {
        String query =
                "SELECT %s, xmin::text::bigint, (ctid::text::point)[0]::bigint, (ctid::text::point)[1]::integer FROM %s"
                        .formatted(column.text(), entry.table().source());
        DivergedHistory history = server.branch();
        try (Statement statement = server.in(entry.table().database()).createStatement()) {
            statement.setFetchSize(FETCHED_ROWS);
            try (ResultSet row = statement.executeQuery(query)) {
                while (row.next()) {
                    String value = row.getString(1);
                    Tuple place = new Tuple(entry.databaseOid(), entry.file(), row.getLong(3), row.getInt(4));
                    if (value != null) {
                        consumer.take(
                                DifferingRow.plain(column, value),
                                history == null ? Age.NEW : age(history, place, row.getLong(2)));
                    }
                }
            }
        }
    }

    private static Age age(DivergedHistory history, Tuple place, long xmin) {
        if (history.commit(xmin).isEmpty()) {
            return Age.UNCHANGED;
        }
        return history.origin(place, xmin) instanceof RowOrigin.Existed ? Age.UPDATED : Age.NEW;
    }
}
