package muster.postgres.reconcile.survey;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.DifferingRow;
import muster.postgres.reconcile.table.WinnerConstraints.ForeignKey;

/**
 * The references from the winner's tables that are not compared row by row, such as those without a primary key. A salvage leaves the rows of these
 * tables as they are, so that the rows to which they refer must stay.
 */
final class UncomparedReferrers {

    private static final int FETCHED_ROWS = 500;

    private final ServerSnapshot winner;
    private final String database;

    UncomparedReferrers(ServerSnapshot winner, String database) {
        this.winner = winner;
        this.database = database;
    }

    /**
     * Reads the values of all such foreign keys, without those that are NULL.
     *
     * @param compared the tables that are compared row by row
     * @param consumer receives each foreign key with values as {@link DifferingRow.plain} returns them
     */
    void read(List<ComparedTable> compared, BiConsumer<ForeignKey, List<String>> consumer) throws SQLException {
        for (ComparedTable table : winner.catalog(database).without(compared)) {
            for (ForeignKey key : winner.constraints(database).references(table)) {
                List<ComparedTable.Column> columns = key.columns().stream()
                        .flatMap(name -> table.columns().stream()
                                .filter(column -> column.name().equals(name)))
                        .toList();
                // The comparison does not read generated columns.
                if (columns.size() == key.columns().size()) {
                    read(table, columns, values -> consumer.accept(key, values));
                }
            }
        }
    }

    private interface Values {
        void take(List<String> values);
    }

    private void read(ComparedTable table, List<ComparedTable.Column> columns, Values consumer) throws SQLException {
        String query = "SELECT DISTINCT %s FROM %s"
                .formatted(
                        columns.stream().map(ComparedTable.Column::text).collect(Collectors.joining(", ")),
                        table.source());
        Connection connection = winner.in(database);
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(FETCHED_ROWS);
            try (ResultSet row = statement.executeQuery(query)) {
                while (row.next()) {
                    List<String> values = new ArrayList<>();
                    for (int i = 0; i < columns.size(); i++) {
                        String value = row.getString(i + 1);
                        if (value != null) {
                            values.add(DifferingRow.plain(columns.get(i), value));
                        }
                    }
                    if (values.size() == columns.size()) {
                        consumer.take(values);
                    }
                }
            }
        }
    }
}
