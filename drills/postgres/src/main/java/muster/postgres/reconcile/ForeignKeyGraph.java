package muster.postgres.reconcile;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The foreign keys of one database. Tables are identified by their quoted names, because unquoted names can be ambiguous. */
final class ForeignKeyGraph {

    private static final String FOREIGN_KEYS = """
            SELECT n.nspname, c.relname, pn.nspname, p.relname, k.confdeltype IN ('c', 'n', 'd')
            FROM pg_catalog.pg_constraint k
            JOIN pg_catalog.pg_class c ON c.oid = k.conrelid JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            JOIN pg_catalog.pg_class p ON p.oid = k.confrelid JOIN pg_catalog.pg_namespace pn ON pn.oid = p.relnamespace
            WHERE k.contype = 'f'
            """;

    private final Map<String, Set<String>> parents = new HashMap<>();
    private final Set<String> cascading = new HashSet<>();

    private ForeignKeyGraph() {}

    static ForeignKeyGraph read(Connection connection) throws SQLException {
        ForeignKeyGraph references = new ForeignKeyGraph();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(FOREIGN_KEYS)) {
            while (rows.next()) {
                String parent = ComparedTable.quote(rows.getString(3)) + "." + ComparedTable.quote(rows.getString(4));
                references
                        .parents
                        .computeIfAbsent(
                                ComparedTable.quote(rows.getString(1)) + "." + ComparedTable.quote(rows.getString(2)),
                                _ -> new TreeSet<>())
                        .add(parent);
                if (rows.getBoolean(5)) {
                    references.cascading.add(parent);
                }
            }
        }
        return references;
    }

    /** True if deleting a row of this table also changes or deletes the rows that refer to it. */
    boolean cascade(ComparedTable table) {
        return cascading.contains(table.quoted());
    }

    /**
     * Sorts tables so that each referenced table precedes the tables that refer to it. A cycle has no such order, and starts with the table
     * that is visited first.
     */
    List<ComparedTable> order(List<ComparedTable> tables) {
        Map<String, ComparedTable> left = new LinkedHashMap<>();
        tables.forEach(table -> left.put(table.quoted(), table));
        Set<String> seen = new LinkedHashSet<>();
        Set<ComparedTable> ordered = new LinkedHashSet<>();
        tables.forEach(table -> visit(table.quoted(), left, seen, ordered));
        return List.copyOf(ordered);
    }

    private void visit(String name, Map<String, ComparedTable> tables, Set<String> seen, Set<ComparedTable> ordered) {
        if (!seen.add(name)) {
            return;
        }
        parents.getOrDefault(name, Set.of()).forEach(parent -> visit(parent, tables, seen, ordered));
        ComparedTable table = tables.get(name);
        if (table != null) {
            ordered.add(table);
        }
    }
}
