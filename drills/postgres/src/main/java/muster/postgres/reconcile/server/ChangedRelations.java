package muster.postgres.reconcile.server;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.wal.DivergedHistory;

/**
 * The relations of one database in which committed transactions changed rows after the fork, according to one server's WAL.
 *
 * @param shared the names of changed system catalogs that all databases share
 * @param catalogs the names of the database's own changed system catalogs
 * @param tables the changed ordinary tables, as quoted SQL names
 * @param gone true if a changed file no longer belongs to any relation, because its table was dropped or rewritten
 */
public record ChangedRelations(Set<String> shared, Set<String> catalogs, Set<String> tables, boolean gone) {

    private static final String RELATIONS = """
            SELECT pg_catalog.pg_relation_filenode(c.oid), c.relisshared, n.nspname, c.relname, c.relkind,
                   (SELECT oid FROM pg_catalog.pg_database WHERE datname = pg_catalog.current_database()), c.xmin::text
            FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE c.relkind IN ('r', 'm', 't') AND pg_catalog.pg_relation_filenode(c.oid) IS NOT NULL
            """;

    /** Reads the changed relations. The result is empty if the server's WAL cannot be read. */
    public static ChangedRelations of(ServerSnapshot snapshot, String database) throws SQLException {
        Set<String> shared = new HashSet<>();
        Set<String> catalogs = new HashSet<>();
        Set<String> tables = new HashSet<>();
        DivergedHistory diverged = snapshot.branch();
        if (diverged == null) {
            return new ChangedRelations(shared, catalogs, tables, false);
        }
        Set<Long> sharedFiles = diverged.changedFiles(0);
        Set<Long> left = new HashSet<>();
        Connection connection = snapshot.in(database);
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(RELATIONS)) {
            boolean first = true;
            while (row.next()) {
                if (first) {
                    left.addAll(diverged.changedFiles(row.getLong(6)));
                    first = false;
                }
                long file = row.getLong(1);
                // TRUNCATE writes no rows, but assigns a new file. The transaction that wrote the table's catalog row
                // reveals it.
                boolean changed = (row.getBoolean(2) ? sharedFiles.contains(file) : left.remove(file))
                        || diverged.commit(Long.parseLong(row.getString(7))).isPresent();
                // TOAST tables change with their main tables, and materialized views are derived from tables.
                if (changed && row.getString(5).equals("r")) {
                    if (row.getBoolean(2)) {
                        shared.add(row.getString(4));
                    } else if (row.getString(3).equals("pg_catalog")) {
                        catalogs.add(row.getString(4));
                    } else {
                        tables.add(ComparedTable.quote(row.getString(3)) + "." + ComparedTable.quote(row.getString(4)));
                    }
                }
            }
        }
        return new ChangedRelations(shared, catalogs, tables, !left.isEmpty());
    }

    /**
     * True if the table may have been changed. If a changed file belongs to no relation, this is true for every table, because the WAL does
     * not show whether that file's table was dropped or rewritten.
     */
    public boolean mayHave(ComparedTable table) {
        return gone || tables.contains(table.quoted());
    }
}
