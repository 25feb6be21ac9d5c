package muster.postgres.reconcile.table;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A table that has a key and the same definition on both servers. Its values are converted to text only by the output functions of
 * their types, because a cast to text can call a function that a database user wrote.
 *
 * @param database the database's name
 * @param schema the schema's name
 * @param name the table's name
 * @param columns the columns in order, without generated ones
 * @param key the columns of the primary key in order, including generated ones; or else those of a unique index that cannot be NULL
 */
public record ComparedTable(String database, String schema, String name, List<Column> columns, List<Column> key) {

    /** The table's alias in {@link #source}. */
    private static final String ALIAS = "\"muster row\"";

    /** The physical position of a row in a query of {@link #source}. */
    public static final String PLACE = ALIAS + ".ctid";

    public ComparedTable {
        columns = List.copyOf(columns);
        key = List.copyOf(key);
    }

    /**
     * A column of the table.
     *
     * @param name the column's name
     * @param type the column's type in SQL notation
     */
    public record Column(String name, String type) {
        public String quoted() {
            return quote(name);
        }

        /** SQL for the column's value as part of a key in a query of {@link #source}. Equal numbers can have different texts, such as 1.0 and 1.00. */
        private String keyValue() {
            String value = ALIAS + "." + quoted();
            return type.startsWith("numeric") && !type.endsWith("]")
                    ? "pg_catalog.trim_scale(%s)".formatted(value)
                    : value;
        }

        /** SQL for the text of {@link #keyValue}. */
        public String keyText() {
            return "pg_catalog.format('%%s', %s)".formatted(keyValue());
        }

        /** SQL for the column's value as text in a query of {@link #source}. NULL stays NULL. */
        public String text() {
            String value = ALIAS + "." + quoted();
            // IS NULL is also true for a composite value that is not NULL, but whose fields all are.
            return "CASE WHEN %1$s IS DISTINCT FROM NULL THEN pg_catalog.format('%%s', %1$s) END".formatted(value);
        }
    }

    /** Returns the quoted name for SQL. */
    public String quoted() {
        return quote(schema) + "." + quote(name);
    }

    /** Returns the name for messages, without quotes. */
    public String title() {
        return schema + "." + name;
    }

    /** Returns the table for a FROM clause, with an alias that no column name can hide. */
    public String source() {
        return "ONLY %s AS %s".formatted(quoted(), ALIAS);
    }

    /** SQL for the text of a whole row in a query of {@link #source}. */
    public static String rowText() {
        return "pg_catalog.format('%%s', ROW(%s.*))".formatted(ALIAS);
    }

    /** SQL for the text of the primary key in a query of {@link #source}. */
    public String keyText() {
        return key.stream()
                .map(Column::keyValue)
                .collect(Collectors.joining(", ", "pg_catalog.format('%s', ROW(", "))"));
    }

    /** Returns an identifier as SQL, in double quotes. */
    public static String quote(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }
}
