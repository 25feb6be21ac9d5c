package muster.postgres.reconcile.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts a difference to SQL for the winning server. A statement changes one row, or none if the winner's row has changed since the
 * comparison.
 */
public final class SqlText {

    /** The first word of each {@link #check}. */
    public static final String CHECK = "SELECT ";

    private final ComparedTable table;
    private final Set<String> fixed;

    /** @param fixed the columns to which an UPDATE cannot give a value */
    public SqlText(ComparedTable table, Set<String> fixed) {
        this.table = table;
        this.fixed = fixed;
    }

    /**
     * Returns the SQL that gives the winner's row the state that it has on the losing server. It is one statement, or two if the row must be
     * inserted again.
     */
    public String of(RowDifference difference) {
        RowVersion here = difference.here();
        RowVersion there = difference.there();
        if (here == null) {
            return delete(difference);
        }
        if (there == null) {
            return insert(here);
        }
        if (replaces(difference)) {
            return delete(difference) + "\n" + insert(here);
        }
        return "UPDATE %s SET %s WHERE %s%s;"
                .formatted(
                        table.quoted(),
                        String.join(", ", assignments(here, there)),
                        isKey(difference.key()),
                        unchangedCondition(there));
    }

    /**
     * Returns a query on one line. It has one row if the winner's row does not have the state that it has on the losing server, else none.
     */
    public String check(RowDifference difference) {
        if (table.quoted().contains("\n")
                || table.columns().stream().anyMatch(column -> column.name().contains("\n"))) {
            return CHECK + "WHERE false;";
        }
        RowVersion here = difference.here();
        String row = "EXISTS (SELECT FROM ONLY %s WHERE %s%s)"
                .formatted(table.quoted(), hasKeyText(difference.key()), here == null ? "" : unchangedCondition(here));
        return (CHECK + "%s WHERE %s%s;")
                .formatted(
                        literal("%s (%s)".formatted(table.title(), String.join(", ", difference.key()))),
                        here == null ? "" : "NOT ",
                        row)
                // All of them are in literals.
                .replace("\n", "' || pg_catalog.chr(10) || '");
    }

    /** Returns whether the statement deletes the winner's row and inserts another, because an identity column differs. */
    public boolean replaces(RowDifference difference) {
        RowVersion here = difference.here();
        RowVersion there = difference.there();
        if (here == null || there == null) {
            return false;
        }
        for (int i = 0; i < table.columns().size(); i++) {
            if (fixed.contains(table.columns().get(i).name())
                    && !Objects.equals(here.values().get(i), there.values().get(i))) {
                return true;
            }
        }
        return false;
    }

    private String delete(RowDifference difference) {
        return "DELETE FROM %s WHERE %s%s;"
                .formatted(
                        table.quoted(),
                        isKey(difference.key()),
                        unchangedCondition(Objects.requireNonNull(difference.there())));
    }

    /**
     * Returns a deletion that changes no row unless some conditions hold. The lock makes them see a row that is just being written, and keeps later
     * ones from referring to this one.
     */
    public String deleteIf(RowDifference difference, Set<String> conditions) {
        String plain = delete(difference);
        return conditions.isEmpty()
                ? plain
                : "SELECT FROM %s WHERE %s FOR UPDATE;\n%s AND %s;"
                        .formatted(
                                table.quoted(),
                                isKey(difference.key()),
                                plain.substring(0, plain.length() - 1),
                                String.join(" AND ", conditions));
    }

    /** Returns the statement that inserts a row. */
    public String insert(RowVersion here) {
        return "INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE VALUES (%s);"
                .formatted(
                        table.quoted(),
                        table.columns().stream()
                                .map(ComparedTable.Column::quoted)
                                .collect(Collectors.joining(", ")),
                        here.values().stream().map(SqlText::literal).collect(Collectors.joining(", ")));
    }

    private List<String> assignments(RowVersion here, RowVersion there) {
        List<String> assignments = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            String value = here.values().get(i);
            if (!Objects.equals(value, there.values().get(i))) {
                assignments.add("%s = %s".formatted(table.columns().get(i).quoted(), literal(value)));
            }
        }
        return assignments;
    }

    /**
     * Returns the same condition for queries that run with our own rights. An operator for a user-defined type can call a cast that a user wrote.
     */
    private String hasKeyText(List<String> key) {
        List<String> conditions = new ArrayList<>();
        for (int i = 0; i < key.size(); i++) {
            ComparedTable.Column column = table.key().get(i);
            // With an empty search path, only the names of built-in types have no schema.
            String value = column.type().contains(".")
                    ? "pg_catalog.format('%%s', %s)".formatted(column.quoted())
                    : column.quoted();
            conditions.add("%s = %s".formatted(value, literal(key.get(i))));
        }
        return String.join(" AND ", conditions);
    }

    private String isKey(List<String> key) {
        List<String> conditions = new ArrayList<>();
        for (int i = 0; i < key.size(); i++) {
            conditions.add("%s = %s".formatted(table.key().get(i).quoted(), literal(key.get(i))));
        }
        return String.join(" AND ", conditions);
    }

    /**
     * Returns the conditions that the winner's row is unchanged. They compare the text from the type's output function, because every type
     * has one, but not every type has an equality operator.
     */
    private String unchangedCondition(RowVersion there) {
        StringBuilder conditions = new StringBuilder();
        for (int i = 0; i < table.columns().size(); i++) {
            ComparedTable.Column column = table.columns().get(i);
            if (table.key().contains(column)) {
                continue;
            }
            String value = there.values().get(i);
            if (value == null) {
                conditions.append(" AND %s IS NOT DISTINCT FROM NULL".formatted(column.quoted()));
                continue;
            }
            conditions
                    .append(" AND pg_catalog.format('%s', ")
                    .append(column.quoted())
                    .append(") = ")
                    .append(literal(value));
            // The text of NULL is also empty.
            if (value.isEmpty()) {
                conditions.append(" AND %s IS DISTINCT FROM NULL".formatted(column.quoted()));
            }
        }
        return conditions.toString();
    }

    /** Formats a comment on one line. Otherwise, psql would execute the text after a line break in a name. */
    public static String comment(String text) {
        return "-- " + text.replaceAll("[\\p{Cntrl}\\u2028\\u2029]+", " ");
    }

    /** Returns a value as an SQL literal, or {@code NULL}. */
    public static String literal(@Nullable String value) {
        if (value == null) {
            return "NULL";
        }
        return RawText.hasRawBytes(value) ? RawText.escaped(value) : "'" + value.replace("'", "''") + "'";
    }
}
