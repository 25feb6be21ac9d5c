package muster.postgres.reconcile.conflict;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.DifferingRow;
import muster.postgres.reconcile.table.SqlText;
import muster.postgres.reconcile.table.TableCatalog;
import muster.postgres.wal.DivergedHistory;
import muster.postgres.wal.RowOrigin;
import muster.postgres.wal.Tuple;

/** Reads one column of a table without comparing its rows, as is necessary for one without a key. */
final class UncomparedRows {

    private static final int FETCHED_ROWS = 500;
    private static final int SAMPLED_ROWS = 2_000;

    /** Sorting a whole table for a sample takes long, so the pages at its end are tried first. The second number stands for all. */
    private static final List<Long> SAMPLED_PAGES = List.of(4_096L, 0xFFFF_FFFFL);

    private enum End {
        FIRST,
        LAST;

        /** A SQL condition for the rows on so many pages at this end of a table. */
        String within(ComparedTable table, long pages) {
            return this == FIRST
                    ? "ctid < '(%d,0)'::pg_catalog.tid".formatted(pages)
                    : "ctid >= (SELECT pg_catalog.format('(%%s,0)', greatest(0, pg_catalog.pg_relation_size(%s) / 8192 - %d))::pg_catalog.tid)"
                            .formatted(SqlText.literal(table.quoted()), pages);
        }
    }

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
        read(server, table, name, _ -> "", consumer);
    }

    /** Like {@link #read}, for the physically first and last rows that have a value. These are mostly the oldest and the newest. */
    static void sample(ServerSnapshot server, ComparedTable table, String name, ValueConsumer consumer)
            throws SQLException {
        for (End end : End.values()) {
            List<Map.Entry<String, Age>> rows = new ArrayList<>();
            for (int i = 0; i < SAMPLED_PAGES.size() && rows.size() < SAMPLED_ROWS; i++) {
                String near = end.within(table, SAMPLED_PAGES.get(i));
                rows.clear();
                read(
                        server,
                        table,
                        name,
                        column -> "WHERE %s AND %s IS DISTINCT FROM NULL ORDER BY %s %s LIMIT %d"
                                .formatted(
                                        near,
                                        column.quoted(),
                                        ComparedTable.PLACE,
                                        end == End.FIRST ? "ASC" : "DESC",
                                        SAMPLED_ROWS),
                        (value, age) -> rows.add(Map.entry(value, age)));
            }
            rows.forEach(row -> consumer.take(row.getKey(), row.getValue()));
        }
    }

    /** Like {@link #read}, for the rows that have one of some values. */
    static void find(
            ServerSnapshot server, ComparedTable table, String name, Set<String> values, ValueConsumer consumer)
            throws SQLException {
        String list = values.stream().map(SqlText::literal).collect(Collectors.joining(", "));
        read(
                server,
                table,
                name,
                column -> "WHERE %s IN (SELECT pg_catalog.unnest(ARRAY[%s]::text[]))".formatted(column.keyText(), list),
                consumer);
    }

    private static void read(
            ServerSnapshot server,
            ComparedTable table,
            String name,
            Function<ComparedTable.Column, String> clauses,
            ValueConsumer consumer)
            throws SQLException {
        TableCatalog.Entry entry = server.catalog(table.database()).find(table).orElse(null);
        if (entry == null || entry.unlogged() || !entry.foreignCode().isEmpty()) {
            return;
        }
        ComparedTable.Column column = Stream.concat(entry.table().key().stream(), entry.table().columns().stream())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(null);
        if (column == null) {
            return;
        }
        String query =
                "SELECT %s, xmin::text::bigint, (ctid::text::point)[0]::bigint, (ctid::text::point)[1]::integer FROM %s %s"
                        .formatted(column.text(), entry.table().source(), clauses.apply(column));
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
