package muster.postgres.reconcile.conflict;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.postgres.reconcile.survey.ComparedPages;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.ComparedTable.Column;
import muster.postgres.reconcile.table.DifferingRow;

/**
 * What a unique or exclusion index compares, as SQL that a server can evaluate.
 *
 * @param predicate selects the rows of a partial index
 * @param parts the columns and expressions whose values are equal if their texts are; each name is SQL
 * @param complete true if the index has no other parts, so that rows with equal values certainly violate it
 * @param nullsEqual true for {@code NULLS NOT DISTINCT}
 */
record IndexDefinition(String predicate, List<Column> parts, boolean complete, boolean nullsEqual) {

    private static final int FETCHED_ROWS = 500;

    /** Has no row for an index that casts to a domain or a composite type, whose checks may call the code of any role. */
    private static final String PARTS = """
            SELECT coalesce(pg_catalog.pg_get_expr(i.indpred, i.indrelid), 'true'),
                   coalesce(pg_catalog.to_jsonb(i) ->> 'indnullsnotdistinct', 'false') = 'true',
                   pg_catalog.pg_get_indexdef(i.indexrelid, n, false),
                   pg_catalog.format_type(coalesce(own.atttypid, part.atttypid), coalesce(own.atttypmod, part.atttypmod)),
                   coalesce(c.collisdeterministic, true) AND CASE WHEN i.indisexclusion THEN o.oprname = '=' AND own.attnum IS NOT NULL
                       ELSE k.opcdefault OR k.opcnamespace = 'pg_catalog'::pg_catalog.regnamespace END
            FROM pg_catalog.pg_index i CROSS JOIN pg_catalog.generate_series(1, i.indnkeyatts) n
            JOIN pg_catalog.pg_attribute part ON part.attrelid = i.indexrelid AND part.attnum = n
            JOIN pg_catalog.pg_opclass k ON k.oid = i.indclass[n - 1]
            LEFT JOIN pg_catalog.pg_attribute own ON own.attrelid = i.indrelid AND own.attnum = i.indkey[n - 1]
            LEFT JOIN pg_catalog.pg_collation c ON c.oid = i.indcollation[n - 1]
            LEFT JOIN pg_catalog.pg_constraint x ON x.conindid = i.indexrelid AND x.contype = 'x'
            LEFT JOIN pg_catalog.pg_operator o ON o.oid = x.conexclop[n]
            WHERE i.indexrelid = pg_catalog.to_regclass(?) AND i.indrelid = pg_catalog.to_regclass(?) AND i.indisvalid
                AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d JOIN pg_catalog.pg_type t ON t.oid = d.refobjid
                    WHERE d.objid = i.indexrelid AND d.refclassid = 'pg_catalog.pg_type'::pg_catalog.regclass
                        AND (t.typtype NOT IN ('b', 'e') OR t.typelem <> 0))
            ORDER BY n
            """;

    /** Returns an index of a table by its quoted name; empty if the server lacks it, or if it must not be evaluated. */
    static Optional<IndexDefinition> read(Connection connection, ComparedTable table, String index)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(PARTS)) {
            statement.setString(1, index);
            statement.setString(2, table.quoted());
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    return Optional.empty();
                }
                String predicate = row.getString(1);
                boolean nullsEqual = row.getBoolean(2);
                List<Column> parts = new ArrayList<>();
                int all = 0;
                do {
                    all++;
                    if (row.getBoolean(5)) {
                        comparable(new Column(row.getString(3), row.getString(4)))
                                .ifPresent(parts::add);
                    }
                } while (row.next());
                return Optional.of(new IndexDefinition(predicate, parts, parts.size() == all, nullsEqual));
            }
        }
    }

    private static Optional<Column> comparable(Column part) {
        if (part.type().endsWith(".citext")) {
            return Optional.of(
                    new Column("pg_catalog.lower(%s COLLATE pg_catalog.\"default\")".formatted(text(part)), "text"));
        }
        return Optional.of(part)
                .filter(each -> DifferingRow.isPlain(each) && !each.type().matches("jsonb|bpchar|.*]"));
    }

    private static String text(Column part) {
        return "CASE WHEN (%1$s) IS DISTINCT FROM NULL THEN pg_catalog.format('%%s', %1$s) END".formatted(part.name());
    }

    /** Passes the key and the indexed values of each row on these pages that can violate the index. */
    void evaluate(Connection connection, ComparedPages pages, BiConsumer<List<String>, List<String>> consumer)
            throws SQLException {
        ComparedTable table = pages.table();
        String query = pages.select(
                Stream.concat(
                                table.key().stream().map(Column::keyText),
                                parts.stream().map(IndexDefinition::text))
                        .collect(Collectors.joining(", ")),
                predicate);
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(FETCHED_ROWS);
            try (ResultSet row = statement.executeQuery(query)) {
                while (row.next()) {
                    List<String> key = new ArrayList<>();
                    for (int i = 1; i <= table.key().size(); i++) {
                        key.add(Objects.requireNonNull(row.getString(i)));
                    }
                    List<String> values = new ArrayList<>();
                    for (Column part : parts) {
                        String value = row.getString(key.size() + values.size() + 1);
                        values.add(value == null ? "" : "=" + DifferingRow.plain(part, value));
                    }
                    if (nullsEqual || !values.contains("")) {
                        consumer.accept(key, values);
                    }
                }
            }
        }
    }
}
