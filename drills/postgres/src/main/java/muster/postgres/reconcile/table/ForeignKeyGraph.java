package muster.postgres.reconcile.table;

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
public final class ForeignKeyGraph {

    private static final String FOREIGN_KEYS = """
            SELECT n.nspname, c.relname, pn.nspname, p.relname
            FROM pg_catalog.pg_constraint k
            JOIN pg_catalog.pg_class c ON c.oid = k.conrelid JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            JOIN pg_catalog.pg_class p ON p.oid = k.confrelid JOIN pg_catalog.pg_namespace pn ON pn.oid = p.relnamespace
            WHERE k.contype = 'f'
            """;

    /**
     * The foreign keys with an action ON DELETE, each with the condition that it has no row to act on. The condition is NULL unless the owner of
     * the referenced table sees all referring rows by operators of the system, and an action on no row runs no trigger and no rule.
     */
    private static final String ACTIONS = """
            SELECT pn.nspname, p.relname, CASE WHEN pairs.plain AND NOT EXISTS (
                    SELECT FROM pg_catalog.pg_class t
                    WHERE (t.oid = c.oid OR t.oid IN (SELECT relid FROM pg_catalog.pg_partition_tree(c.oid)))
                        AND (t.relforcerowsecurity OR t.relhasrules
                            OR EXISTS (SELECT FROM pg_catalog.pg_trigger g WHERE g.tgrelid = t.oid AND g.tgtype & 1 = 0)
                            OR (t.relowner <> p.relowner AND EXISTS (
                                SELECT FROM pg_catalog.pg_roles r WHERE r.oid IN (t.relowner, p.relowner) AND NOT r.rolsuper))))
                THEN pg_catalog.format('NOT EXISTS (SELECT FROM %s%I.%I AS "referring row" WHERE %s)',
                    CASE c.relkind WHEN 'r' THEN 'ONLY ' END, n.nspname, c.relname, pairs.equal) END
            FROM pg_catalog.pg_constraint k
            JOIN pg_catalog.pg_class c ON c.oid = k.conrelid JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            JOIN pg_catalog.pg_class p ON p.oid = k.confrelid JOIN pg_catalog.pg_namespace pn ON pn.oid = p.relnamespace,
            LATERAL (SELECT pg_catalog.string_agg(pg_catalog.format('"referring row".%I = %I.%I.%I',
                        a.attname, pn.nspname, p.relname, b.attname), ' AND ' ORDER BY a.attnum) AS equal,
                    pg_catalog.bool_and(a.attgenerated = '' AND b.attgenerated = ''
                        AND greatest(a.atttypid, b.atttypid) < 16384) AS plain
                FROM pg_catalog.generate_subscripts(k.conkey, 1) i
                JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid AND a.attnum = k.conkey[i]
                JOIN pg_catalog.pg_attribute b ON b.attrelid = p.oid AND b.attnum = k.confkey[i]) pairs
            WHERE k.contype = 'f' AND k.confdeltype IN ('c', 'n', 'd')
                AND NOT EXISTS (SELECT FROM pg_catalog.pg_constraint up WHERE up.oid = k.conparentid AND up.confrelid = k.confrelid)
            """;

    private final Map<String, Set<String>> parents = new HashMap<>();
    private final Map<String, Set<String>> guards = new HashMap<>();
    private final Set<String> unguarded = new HashSet<>();

    private ForeignKeyGraph() {}

    public static ForeignKeyGraph read(Connection connection) throws SQLException {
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
            }
        }
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(ACTIONS)) {
            while (rows.next()) {
                String parent = ComparedTable.quote(rows.getString(1)) + "." + ComparedTable.quote(rows.getString(2));
                String guard = rows.getString(3);
                if (guard == null) {
                    references.unguarded.add(parent);
                } else {
                    references
                            .guards
                            .computeIfAbsent(parent, _ -> new TreeSet<>())
                            .add(guard);
                }
            }
        }
        return references;
    }

    /** Returns the SQL conditions under which deleting a row of this table changes or deletes no row that refers to it. */
    public Set<String> guards(ComparedTable table) {
        return guards.getOrDefault(table.quoted(), Set.of());
    }

    /**
     * True if a deletion in this table may reach rows that the comparison or the {@link #guards} cannot see.
     *
     * @param loser the foreign keys of the losing server; without one of ours, even its unchanged rows may refer to a row that it deleted
     */
    public boolean cascadesUnseen(ComparedTable table, ForeignKeyGraph loser) {
        return unguarded.contains(table.quoted()) || !loser.guards(table).containsAll(guards(table));
    }

    /**
     * Sorts tables so that each referenced table precedes the tables that refer to it. A cycle has no such order, and starts with the table
     * that is visited first.
     */
    public List<ComparedTable> order(List<ComparedTable> tables) {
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
