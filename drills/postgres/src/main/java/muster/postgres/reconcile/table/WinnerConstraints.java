package muster.postgres.reconcile.table;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What decides in one database of the winner whether and how a row of the losing server can be written there: constraints, enum values,
 * identity columns, triggers, sequences and owners. Tables are identified by their quoted names.
 */
public final class WinnerConstraints {

    private static final String TABLE = "n.nspname, c.relname";

    private static final String USER_OBJECTS = """
             JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE n.nspname NOT IN ('pg_catalog', 'information_schema') AND n.nspname NOT LIKE 'pg\\_t%'
            """;

    /** SQL for the names of columns from their numbers, in the same order. */
    private static String names(String numbers, String relation) {
        return """
                (SELECT pg_catalog.array_agg(a.attname::text ORDER BY u.place)
                 FROM pg_catalog.unnest(%s::smallint[]) WITH ORDINALITY u (number, place)
                 JOIN pg_catalog.pg_attribute a ON a.attrelid = %s AND a.attnum = u.number)""".formatted(numbers, relation);
    }

    private static final String FOREIGN_KEYS = "SELECT " + TABLE + ", " + names("k.conkey", "k.conrelid")
            + ", pn.nspname, p.relname, " + names("k.confkey", "k.confrelid") + """
            , k.confdeltype <> 'a', rn.nspname, r.relname
             FROM pg_catalog.pg_constraint k
            JOIN pg_catalog.pg_class r ON r.oid = coalesce(pg_catalog.pg_partition_root(k.confrelid), k.confrelid)
            JOIN pg_catalog.pg_namespace rn ON rn.oid = r.relnamespace
            JOIN pg_catalog.pg_class p ON p.oid = k.confrelid JOIN pg_catalog.pg_namespace pn ON pn.oid = p.relnamespace
            JOIN pg_catalog.pg_class c ON c.oid = k.conrelid AND k.contype = 'f'""" + USER_OBJECTS;

    /** The foreign keys that form a cycle, or refer to their own table. */
    private static final String CYCLES = """
            WITH RECURSIVE edge AS (
                SELECT conrelid AS child, confrelid AS parent FROM pg_catalog.pg_constraint WHERE contype = 'f' AND conparentid = 0),
            path AS (
                SELECT child AS start, parent AS place FROM edge
                UNION SELECT path.start, edge.parent FROM path JOIN edge ON edge.child = path.place)
            SELECT n.nspname, c.relname, k.conname, k.condeferrable FROM pg_catalog.pg_constraint k
            JOIN path ON path.start = k.confrelid AND path.place = k.conrelid
            JOIN pg_catalog.pg_class c ON c.oid = k.conrelid AND k.contype = 'f' AND k.conparentid = 0""" + USER_OBJECTS;

    /**
     * Unique and exclusion constraints. The columns of an index with an expression are those that the expression uses. Such an index, and one
     * with operators of its own, is not exact: equal values do not show a violation.
     */
    private static final String UNIQUE = "SELECT " + TABLE
            + ", CASE WHEN e.exact THEN "
            + names("(i.indkey::smallint[])[0:i.indnkeyatts - 1]", "i.indrelid") + """
             ELSE (SELECT pg_catalog.array_agg(a.attname::text) FROM pg_catalog.pg_attribute a WHERE a.attrelid = i.indrelid
                 AND (a.attnum = ANY (i.indkey::smallint[]) OR EXISTS (SELECT FROM pg_catalog.pg_depend d
                     LEFT JOIN pg_catalog.pg_constraint x ON x.conindid = i.indexrelid AND x.contype IN ('u', 'x')
                     WHERE d.objid IN (i.indexrelid, x.oid) AND d.refobjid = i.indrelid AND d.refobjsubid = a.attnum)))
             END, e.exact, i.indisprimary, i.indpred IS NOT NULL, i.indexrelid::pg_catalog.regclass::text FROM pg_catalog.pg_index i
            CROSS JOIN LATERAL (SELECT i.indexprs IS NULL AND NOT i.indisexclusion
                AND coalesce(pg_catalog.to_jsonb(i) ->> 'indnullsnotdistinct', 'false') = 'false' AS exact) e
            JOIN pg_catalog.pg_class c ON c.oid = i.indrelid AND (i.indisunique OR i.indisexclusion)""" + USER_OBJECTS;

    private static final String TRIGGERS = "SELECT " + TABLE + """
            , t.tgname, t.tgenabled = 'A' FROM pg_catalog.pg_trigger t
            JOIN pg_catalog.pg_class c ON c.oid = t.tgrelid AND NOT t.tgisinternal AND t.tgenabled IN ('O', 'A')""" + USER_OBJECTS;

    private static final String IDENTITIES = "SELECT " + TABLE + """
            , a.attname FROM pg_catalog.pg_attribute a
            JOIN pg_catalog.pg_class c ON c.oid = a.attrelid AND a.attidentity = 'a'""" + USER_OBJECTS;

    private static final String SEQUENCES = "SELECT " + TABLE + """
            , a.attname, sn.nspname, s.relname FROM pg_catalog.pg_sequence q
            JOIN pg_catalog.pg_class s ON s.oid = q.seqrelid AND q.seqincrement > 0
            JOIN pg_catalog.pg_namespace sn ON sn.oid = s.relnamespace
            JOIN pg_catalog.pg_depend d ON d.objid = s.oid AND d.classid = 'pg_catalog.pg_class'::pg_catalog.regclass
                AND d.refclassid = 'pg_catalog.pg_class'::pg_catalog.regclass AND d.refobjsubid > 0 AND d.deptype IN ('a', 'i')
            JOIN pg_catalog.pg_attribute a ON a.attrelid = d.refobjid AND a.attnum = d.refobjsubid
            JOIN pg_catalog.pg_class c ON c.oid = d.refobjid""" + USER_OBJECTS;

    private static final String OWNERS = "SELECT " + TABLE + """
            , r.rolname, c.relforcerowsecurity FROM pg_catalog.pg_class c
            JOIN pg_catalog.pg_roles r ON r.oid = c.relowner AND NOT r.rolsuper AND c.relkind IN ('r', 'p')""" + USER_OBJECTS;

    private static final String ROOTS = "SELECT " + TABLE + """
            , rn.nspname, r.relname FROM pg_catalog.pg_class r JOIN pg_catalog.pg_namespace rn ON rn.oid = r.relnamespace
            JOIN pg_catalog.pg_class c ON c.relispartition AND r.oid = pg_catalog.pg_partition_root(c.oid)""" + USER_OBJECTS;

    private static final String EVENT_TRIGGERS =
            "SELECT evtname, evtenabled = 'A' FROM pg_catalog.pg_event_trigger WHERE evtenabled IN ('O', 'A')";

    private static final String LABELS = """
            SELECT pg_catalog.format_type(e.enumtypid, NULL), pg_catalog.array_agg(e.enumlabel::text)
            FROM pg_catalog.pg_enum e GROUP BY e.enumtypid
            """;

    private final Map<String, List<ForeignKey>> references = new HashMap<>();
    private final Map<String, List<ForeignKey>> referrers = new HashMap<>();
    private final Map<String, List<Unique>> unique = new HashMap<>();
    private final List<Cyclic> cyclic = new ArrayList<>();
    private final Map<String, List<Trigger>> triggers = new HashMap<>();
    private final Map<String, List<Sequence>> sequences = new HashMap<>();
    private final Map<String, Set<String>> identities = new HashMap<>();
    private final Map<String, Set<String>> labels = new HashMap<>();
    private final Map<String, String> owners = new HashMap<>();
    private final Map<String, TableName> roots = new HashMap<>();
    private final Set<String> forced = new HashSet<>();
    private final List<Trigger> eventTriggers = new ArrayList<>();

    /**
     * A foreign key, with the columns of both tables in the same order.
     *
     * @param parent the table to which it refers; for a partition, its partitioned table
     * @param restricts true if it forbids a deletion or acts on it at once, even if it is deferred
     */
    public record ForeignKey(
            String table, List<String> columns, String parent, List<String> parentColumns, boolean restricts) {}

    /**
     * A unique or an exclusion constraint.
     *
     * @param columns the columns that it depends on
     * @param exact true if it forbids exactly equal values of these columns
     * @param primary true for the primary key
     * @param partial true if it applies only to some rows
     * @param index the quoted name of its index
     */
    public record Unique(List<String> columns, boolean exact, boolean primary, boolean partial, String index) {}

    /** A foreign key that belongs to a cycle, so that no order of statements may satisfy it. */
    public record Cyclic(String table, String name, boolean deferrable) {}

    /**
     * An enabled trigger.
     *
     * @param always true if it also fires on replicas
     */
    public record Trigger(String name, boolean always) {}

    /** A sequence that belongs to a column. */
    public record Sequence(String column, String name) {}

    private WinnerConstraints() {}

    public static WinnerConstraints read(Connection connection) throws SQLException {
        WinnerConstraints found = new WinnerConstraints();
        try (Statement statement = connection.createStatement()) {
            each(statement, FOREIGN_KEYS, row -> {
                ForeignKey key = new ForeignKey(
                        table(row, 1),
                        texts(row.getArray(3)),
                        table(row, 8),
                        texts(row.getArray(6)),
                        row.getBoolean(7));
                add(found.references, key.table(), key);
                add(found.referrers, table(row, 4), key);
            });
            each(
                    statement,
                    CYCLES,
                    row -> found.cyclic.add(new Cyclic(table(row, 1), quoted(row, 3), row.getBoolean(4))));
            each(
                    statement,
                    UNIQUE,
                    row -> add(
                            found.unique,
                            table(row, 1),
                            new Unique(
                                    texts(row.getArray(3)),
                                    row.getBoolean(4),
                                    row.getBoolean(5),
                                    row.getBoolean(6),
                                    row.getString(7))));
            each(
                    statement,
                    TRIGGERS,
                    row -> add(found.triggers, table(row, 1), new Trigger(quoted(row, 3), row.getBoolean(4))));
            each(
                    statement,
                    SEQUENCES,
                    row -> add(found.sequences, table(row, 1), new Sequence(quoted(row, 3), table(row, 4))));
            each(
                    statement,
                    IDENTITIES,
                    row -> found.identities
                            .computeIfAbsent(table(row, 1), _ -> new HashSet<>())
                            .add(row.getString(3)));
            each(statement, OWNERS, row -> {
                found.owners.put(table(row, 1), quoted(row, 3));
                if (row.getBoolean(4)) {
                    found.forced.add(table(row, 1));
                }
            });
            each(
                    statement,
                    EVENT_TRIGGERS,
                    row -> found.eventTriggers.add(new Trigger(quoted(row, 1), row.getBoolean(2))));
            each(
                    statement,
                    ROOTS,
                    row -> found.roots.put(table(row, 1), new TableName(row.getString(3), row.getString(4))));
            each(statement, LABELS, row -> found.labels.put(row.getString(1), Set.copyOf(texts(row.getArray(2)))));
        }
        return found;
    }

    private interface RowConsumer {
        void take(ResultSet row) throws SQLException;
    }

    private static void each(Statement statement, String query, RowConsumer consumer) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                consumer.take(rows);
            }
        }
    }

    private static <T> void add(Map<String, List<T>> map, String table, T value) {
        map.computeIfAbsent(table, _ -> new ArrayList<>()).add(value);
    }

    private static String quoted(ResultSet row, int column) throws SQLException {
        return ComparedTable.quote(row.getString(column));
    }

    private static String table(ResultSet row, int column) throws SQLException {
        return quoted(row, column) + "." + quoted(row, column + 1);
    }

    private static List<String> texts(@Nullable Array array) throws SQLException {
        return array == null ? List.of() : Arrays.asList((String[]) array.getArray());
    }

    /** Returns the partitioned table to which a table belongs, or the table itself. */
    public TableName root(ComparedTable table) {
        return roots.getOrDefault(table.quoted(), new TableName(table.schema(), table.name()));
    }

    /** Returns the foreign keys of a table. */
    public List<ForeignKey> references(ComparedTable table) {
        return references.getOrDefault(table.quoted(), List.of());
    }

    /** Returns the foreign keys that refer to a table. */
    public List<ForeignKey> referrers(ComparedTable table) {
        return referrers.getOrDefault(table.quoted(), List.of());
    }

    /** Returns the foreign keys that form cycles, or refer to their own table. */
    public List<Cyclic> cyclic() {
        return cyclic;
    }

    /** True if a table has a foreign key that belongs to a cycle. */
    public boolean isCyclic(String table) {
        return cyclic.stream().anyMatch(key -> key.table().equals(table));
    }

    /** Returns the unique and exclusion constraints of a table, with its primary key. */
    public List<Unique> unique(ComparedTable table) {
        return unique.getOrDefault(table.quoted(), List.of());
    }

    /** Returns the triggers of a table that fire. */
    public List<Trigger> triggers(String table) {
        return triggers.getOrDefault(table, List.of());
    }

    /** Returns the event triggers of the database that fire. */
    public List<Trigger> eventTriggers() {
        return eventTriggers;
    }

    /** Returns the quoted name of the role that owns a table; empty if it is a superuser. */
    public Optional<String> owner(String table) {
        return Optional.ofNullable(owners.get(table));
    }

    /** Returns whether row-level security also applies to the table's owner. */
    public boolean forcesRowSecurity(String table) {
        return forced.contains(table);
    }

    /** Returns the sequences that give a table's columns their values. */
    public List<Sequence> sequences(String table) {
        return sequences.getOrDefault(table, List.of());
    }

    /** Returns the columns to which an UPDATE cannot give a value. */
    public Set<String> identities(ComparedTable table) {
        return identities.getOrDefault(table.quoted(), Set.of());
    }

    /** Returns whether the winner's type has a value. True for every type that is no enum. */
    public boolean hasValue(ComparedTable.Column column, String value) {
        Set<String> known = labels.get(column.type());
        return known == null || known.contains(value);
    }
}
