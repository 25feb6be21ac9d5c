package muster.postgres.reconcile.survey;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.SqlText;
import org.jspecify.annotations.Nullable;

/** Compares the sequences of one database, so that the winner does not assign numbers again that the losing server has assigned. */
final class SequenceValues {

    private static final String VALUES = """
            SELECT n.nspname, c.relname, pg_catalog.pg_sequence_last_value(c.oid), s.seqincrement > 0,
                   pg_catalog.concat_ws(' ', s.seqincrement, s.seqmin, s.seqmax)
            FROM pg_catalog.pg_sequence s JOIN pg_catalog.pg_class c ON c.oid = s.seqrelid
            JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE NOT s.seqcycle AND n.nspname NOT LIKE 'pg\\_temp%'
            """;

    private SequenceValues() {}

    private record Sequence(@Nullable Long value, boolean ascending, String definition) {

        boolean isAheadOf(Sequence other) {
            return value != null
                    && definition.equals(other.definition)
                    && (other.value == null || (ascending ? value > other.value : value < other.value));
        }
    }

    /** Returns a statement for each sequence that is further on the losing server. It does nothing if the winner has caught up. */
    static List<String> statements(Connection loser, Connection winner) throws SQLException {
        Map<String, Sequence> others = read(winner);
        List<String> statements = new ArrayList<>();
        read(loser).forEach((name, sequence) -> {
            Sequence other = others.get(name);
            if (other != null && sequence.isAheadOf(other)) {
                statements.add(
                        "SELECT pg_catalog.setval(%1$s, %2$d) FROM %3$s WHERE last_value %4$s %2$d OR (last_value = %2$d AND NOT is_called);"
                                .formatted(
                                        SqlText.literal(name),
                                        sequence.value(),
                                        name,
                                        sequence.ascending() ? "<" : ">"));
            }
        });
        return statements;
    }

    private static Map<String, Sequence> read(Connection connection) throws SQLException {
        Map<String, Sequence> sequences = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(VALUES)) {
            while (row.next()) {
                long value = row.getLong(3);
                sequences.put(
                        ComparedTable.quote(row.getString(1)) + "." + ComparedTable.quote(row.getString(2)),
                        new Sequence(row.wasNull() ? null : value, row.getBoolean(4), row.getString(5)));
            }
        }
        return sequences;
    }
}
