package muster.postgres.reconcile.table;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import muster.postgres.connection.SingleRowQuery;
import org.jspecify.annotations.Nullable;

/** One server's catalog of the tables in one database. */
public final class TableCatalog {

    private static final String USER_OBJECTS = """
             n.nspname NOT IN ('pg_catalog', 'information_schema') AND n.nspname NOT LIKE 'pg\\_toast%' AND n.nspname NOT LIKE 'pg\\_temp%'
            """;

    /**
     * Selects the columns of all ordinary tables. Columns of the key have their position in it. A table without a primary key has that
     * of a unique index on columns that cannot be NULL, chosen in the same way on each server.
     */
    private static final String COLUMNS = """
            SELECT n.nspname, c.relname, c.relpersistence, pg_catalog.pg_relation_filenode(c.oid),
                   (SELECT oid FROM pg_catalog.pg_database WHERE datname = pg_catalog.current_database()),
                   a.attname, pg_catalog.format_type(a.atttypid, a.atttypmod), a.attgenerated <> '',
                   pg_catalog.array_position(i.key, a.attnum),
                   (SELECT pg_catalog.format('%%s calls %%s, which belongs to the role %%s',
                           pg_catalog.pg_describe_object(d.classid, d.objid, d.objsubid), p.oid::pg_catalog.regprocedure, r.rolname)
                    FROM pg_catalog.pg_depend d
                    LEFT JOIN pg_catalog.pg_operator o
                        ON d.refclassid = 'pg_catalog.pg_operator'::pg_catalog.regclass AND o.oid = d.refobjid
                    JOIN pg_catalog.pg_proc p ON p.oid = CASE d.refclassid
                        WHEN 'pg_catalog.pg_proc'::pg_catalog.regclass THEN d.refobjid ELSE o.oprcode::oid END
                    JOIN pg_catalog.pg_roles r ON r.oid = p.proowner AND NOT r.rolsuper
                    WHERE (d.classid = 'pg_catalog.pg_class'::pg_catalog.regclass
                            AND d.objid IN (SELECT x.indexrelid FROM pg_catalog.pg_index x WHERE x.indrelid = c.oid))
                        OR (d.classid = 'pg_catalog.pg_statistic_ext'::pg_catalog.regclass
                            AND d.objid IN (SELECT s.oid FROM pg_catalog.pg_statistic_ext s WHERE s.stxrelid = c.oid))
                    LIMIT 1)
            FROM pg_catalog.pg_class c
            JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            LEFT JOIN LATERAL (SELECT k.key FROM pg_catalog.pg_index u,
                    LATERAL (SELECT (u.indkey::smallint[])[0:u.indnkeyatts - 1] AS key) k
                WHERE u.indrelid = c.oid AND (u.indisprimary
                    OR (u.indisunique AND u.indisvalid AND u.indpred IS NULL AND u.indexprs IS NULL AND NOT EXISTS (
                        SELECT FROM pg_catalog.pg_attribute b WHERE b.attrelid = c.oid AND b.attnum = ANY (k.key) AND NOT b.attnotnull)))
                ORDER BY u.indisprimary DESC, u.indisreplident DESC, u.indnkeyatts, k.key LIMIT 1) i ON true
            LEFT JOIN pg_catalog.pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
            WHERE c.relkind = 'r' AND%s
            ORDER BY n.nspname, c.relname, a.attnum
            """.formatted(USER_OBJECTS);

    private final Map<String, Entry> entries;
    private final boolean rawBytes;

    private TableCatalog(Map<String, Entry> entries, boolean rawBytes) {
        this.entries = entries;
        this.rawBytes = rawBytes;
    }

    /**
     * A table in the catalog.
     *
     * @param table its definition; the key is empty if the table has none
     * @param unlogged true if the WAL does not contain its rows
     * @param databaseOid the OID of its database
     * @param file its file number, which changes when the table is rewritten
     * @param foreignCode describes a function of a role without superuser privileges that an index or a statistics object of the table
     *     calls; empty if there is none. The planner would run such a function with our privileges, even for a query that names only the
     *     table
     */
    public record Entry(ComparedTable table, boolean unlogged, long databaseOid, long file, String foreignCode) {

        /** False if the table can be compared only as a whole, not row by row. */
        boolean readable() {
            return !unlogged && !table.key().isEmpty() && foreignCode.isEmpty();
        }

        /** Returns the same entry with the foreign code of another server. */
        public Entry with(String otherCode) {
            return new Entry(table, unlogged, databaseOid, file, otherCode);
        }
    }

    public static TableCatalog read(String database, Connection connection) throws SQLException {
        Map<String, Entry> entries = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(COLUMNS)) {
            TableBuilder building = null;
            while (rows.next()) {
                if (building == null || !building.is(rows.getString(1), rows.getString(2))) {
                    keep(building, entries, database);
                    building = new TableBuilder(rows);
                }
                building.column(rows);
            }
            keep(building, entries, database);
        }
        try (Statement statement = connection.createStatement();
                ResultSet row =
                        SingleRowQuery.one(statement, "SELECT pg_catalog.getdatabaseencoding() = 'SQL_ASCII'")) {
            return new TableCatalog(entries, row.getBoolean(1));
        }
    }

    /** True if the database does not know the encoding of its text, which may thus be invalid. */
    public boolean rawBytes() {
        return rawBytes;
    }

    private static void keep(@Nullable TableBuilder building, Map<String, Entry> entries, String database) {
        if (building != null) {
            Entry entry = building.entry(database);
            entries.put(entry.table().quoted(), entry);
        }
    }

    /** Returns the tables that can be compared row by row: logged, with a key, and with the same definition on both servers. */
    public List<ComparedTable> comparable(TableCatalog there) {
        return matching(there)
                .filter(entry -> entry.readable() && there.entry(entry.table()).readable())
                .map(Entry::table)
                .toList();
    }

    /** Returns all tables but these, and but those whose queries would run the code of a user. */
    public List<ComparedTable> without(List<ComparedTable> tables) {
        return entries.values().stream()
                .filter(entry -> entry.foreignCode().isEmpty())
                .map(Entry::table)
                .filter(table -> !tables.contains(table))
                .toList();
    }

    /** Returns every table whose rows are in the WAL. */
    public List<Entry> logged() {
        return entries.values().stream().filter(entry -> !entry.unlogged()).toList();
    }

    /** Returns the tables with the same definition on both servers that can be compared only as a whole. */
    public List<ComparedTable> incomparable(TableCatalog there) {
        return matching(there)
                .filter(entry ->
                        !entry.readable() || !there.entry(entry.table()).readable())
                .map(Entry::table)
                .toList();
    }

    private Stream<Entry> matching(TableCatalog there) {
        return entries.values().stream()
                .filter(entry -> !entry.unlogged())
                .filter(entry -> there.find(entry.table())
                        .filter(other -> other.table().equals(entry.table()) && !other.unlogged())
                        .isPresent());
    }

    /** Returns the tables that exist on both servers and are unlogged on at least one of them. */
    public Set<ComparedTable> unlogged(TableCatalog there) {
        Set<ComparedTable> tables = new TreeSet<>(Comparator.comparing(ComparedTable::quoted));
        for (Entry entry : entries.values()) {
            there.find(entry.table())
                    .filter(other -> entry.unlogged() || other.unlogged())
                    .ifPresent(_ -> tables.add(entry.table()));
        }
        return tables;
    }

    /** Returns the tables that only one server has, or whose definitions differ. */
    public Set<ComparedTable> differingFrom(TableCatalog there) {
        Set<ComparedTable> tables = new TreeSet<>(Comparator.comparing(ComparedTable::quoted));
        for (TableCatalog each : List.of(this, there)) {
            TableCatalog other = each == this ? there : this;
            each.entries.values().stream()
                    .map(Entry::table)
                    .filter(table -> !other.find(table).map(Entry::table).equals(Optional.of(table)))
                    .forEach(tables::add);
        }
        return tables;
    }

    /** Returns the entry of a table; empty if this server has none of that name. */
    public Optional<Entry> find(ComparedTable table) {
        return Optional.ofNullable(entries.get(table.quoted()));
    }

    /** Returns the entry of a table that exists. */
    public Entry entry(ComparedTable table) {
        return find(table).orElseThrow();
    }

    private static final class TableBuilder {

        private final String schema;
        private final String name;
        private final boolean unlogged;
        private final long file;
        private final long databaseOid;
        private final String foreignCode;
        private final List<ComparedTable.Column> columns = new ArrayList<>();
        private final Map<Integer, ComparedTable.Column> key = new TreeMap<>();

        TableBuilder(ResultSet row) throws SQLException {
            schema = row.getString(1);
            name = row.getString(2);
            unlogged = row.getString(3).equals("u");
            file = row.getLong(4);
            databaseOid = row.getLong(5);
            foreignCode = Objects.requireNonNullElse(row.getString(10), "");
        }

        boolean is(String otherSchema, String otherName) {
            return schema.equals(otherSchema) && name.equals(otherName);
        }

        void column(ResultSet row) throws SQLException {
            if (row.getString(6) == null) {
                return;
            }
            ComparedTable.Column column = new ComparedTable.Column(row.getString(6), row.getString(7));
            if (!row.getBoolean(8)) {
                columns.add(column);
            }
            int index = row.getInt(9);
            if (!row.wasNull()) {
                key.put(index, column);
            }
        }

        Entry entry(String database) {
            ComparedTable table = new ComparedTable(database, schema, name, columns, List.copyOf(key.values()));
            return new Entry(table, unlogged, databaseOid, file, foreignCode);
        }
    }
}
