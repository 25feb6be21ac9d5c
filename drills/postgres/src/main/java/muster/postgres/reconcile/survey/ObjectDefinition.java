package muster.postgres.reconcile.survey;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.postgres.wal.DivergedHistory;
import muster.postgres.wal.RowOrigin;
import muster.postgres.wal.Tuple;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a database object, read from a server's system catalogs.
 *
 * @param text a description that changes whenever the definition changes
 * @param place the position of the object's main catalog row
 * @param xmin the transaction that wrote that row
 * @param writers the transactions that wrote the object's other catalog rows
 */
record ObjectDefinition(String text, Tuple place, long xmin, Set<Long> writers) {

    private static final String USER_OBJECTS = " NOT IN ('pg_catalog', 'information_schema', 'pg_toast')";

    /**
     * Selects the definitions of one database: the object's kind and name, a text that changes with the definition, the main catalog row,
     * and the writers of its other rows. A letter in braces is the alias of the main row's catalog.
     */
    static final String OF_DATABASE = """
            SELECT 'table ' || n.nspname || '.' || c.relname,
                   pg_catalog.concat_ws(' ', c.relpersistence, c.reloptions, c.relrowsecurity, c.relforcerowsecurity, c.relreplident,
                       pg_catalog.pg_get_expr(c.relpartbound, c.oid), a.words){c}, a.writers
            FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace,
                LATERAL (SELECT pg_catalog.string_agg(pg_catalog.concat_ws(' ', a.attname,
                       pg_catalog.format_type(a.atttypid, a.atttypmod), a.attnotnull, a.attgenerated, a.attidentity,
                       a.attstorage, a.attoptions, a.attacl, pg_catalog.pg_get_expr(d.adbin, d.adrelid)), ', ' ORDER BY a.attnum) AS words,
                       pg_catalog.string_agg(pg_catalog.concat_ws(' ', a.xmin, d.xmin), ' ') AS writers
                   FROM pg_catalog.pg_attribute a
                   LEFT JOIN pg_catalog.pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
                   WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped) a
            WHERE c.relkind IN ('r', 'p', 'f') AND n.nspname{ours} AND n.nspname NOT LIKE 'pg\\_temp%'
            UNION ALL
            SELECT 'view ' || n.nspname || '.' || c.relname, pg_catalog.pg_get_viewdef(c.oid){c},
                   (SELECT pg_catalog.string_agg(w.xmin::text, ' ') FROM pg_catalog.pg_rewrite w WHERE w.ev_class = c.oid)
            FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE c.relkind IN ('v', 'm') AND n.nspname{ours}
            UNION ALL
            SELECT 'index ' || n.nspname || '.' || c.relname, pg_catalog.pg_get_indexdef(c.oid){c}, NULL
            FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE c.relkind IN ('i', 'I') AND n.nspname{ours} AND n.nspname NOT LIKE 'pg\\_temp%'
            UNION ALL
            SELECT 'constraint ' || k.conname || ' of ' || CASE WHEN k.conrelid <> 0 THEN k.conrelid::pg_catalog.regclass::text ELSE k.contypid::pg_catalog.regtype::text END,
                   pg_catalog.pg_get_constraintdef(k.oid){k}, NULL
            FROM pg_catalog.pg_constraint k JOIN pg_catalog.pg_namespace n ON n.oid = k.connamespace
            WHERE n.nspname{ours} AND n.nspname NOT LIKE 'pg\\_temp%'
            UNION ALL
            SELECT 'trigger ' || t.tgname || ' of ' || t.tgrelid::pg_catalog.regclass, pg_catalog.concat_ws(' ', pg_catalog.pg_get_triggerdef(t.oid), t.tgenabled){t}, NULL
            FROM pg_catalog.pg_trigger t WHERE NOT t.tgisinternal
            UNION ALL
            SELECT 'function ' || p.oid::pg_catalog.regprocedure, pg_catalog.concat_ws(' ', p.proowner, p.proacl,
                   CASE WHEN p.prokind = 'a' THEN p.prosrc ELSE pg_catalog.pg_get_functiondef(p.oid) END){p}, NULL
            FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_namespace n ON n.oid = p.pronamespace
            WHERE n.nspname{ours}
            UNION ALL
            SELECT 'type ' || n.nspname || '.' || t.typname, pg_catalog.concat_ws(' ', t.typtype, t.typbasetype::pg_catalog.regtype, e.words){t}, e.writers
            FROM pg_catalog.pg_type t JOIN pg_catalog.pg_namespace n ON n.oid = t.typnamespace,
                LATERAL (SELECT pg_catalog.string_agg(e.enumlabel, ', ' ORDER BY e.enumsortorder) AS words,
                        pg_catalog.string_agg(e.xmin::text, ' ') AS writers
                    FROM pg_catalog.pg_enum e WHERE e.enumtypid = t.oid) e
            WHERE n.nspname{ours} AND t.typtype IN ('d', 'e', 'r')
            UNION ALL
            SELECT 'schema ' || n.nspname, n.nspowner::text || coalesce(n.nspacl::text, ''){n}, NULL
            FROM pg_catalog.pg_namespace n WHERE n.nspname{ours} AND n.nspname NOT LIKE 'pg\\_%'
            UNION ALL
            SELECT 'sequence ' || n.nspname || '.' || c.relname, pg_catalog.concat_ws(' ', s.seqtypid, s.seqstart, s.seqincrement,
                   s.seqmin, s.seqmax, s.seqcache, s.seqcycle){s}, NULL
            FROM pg_catalog.pg_sequence s JOIN pg_catalog.pg_class c ON c.oid = s.seqrelid
            JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE n.nspname NOT LIKE 'pg\\_temp%'
            UNION ALL
            SELECT 'extension ' || e.extname, e.extversion{e}, NULL FROM pg_catalog.pg_extension e
            UNION ALL
            SELECT 'privileges on ' || n.nspname || '.' || c.relname, c.relowner::text || coalesce(c.relacl::text, ''){c}, NULL
            FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE c.relkind IN ('r', 'p', 'v', 'm', 'S', 'f') AND n.nspname{ours} AND n.nspname NOT LIKE 'pg\\_temp%'
            UNION ALL
            SELECT 'policy ' || p.polname || ' of ' || p.polrelid::pg_catalog.regclass, pg_catalog.concat_ws(' ', p.polcmd,
                   pg_catalog.pg_get_expr(p.polqual, p.polrelid), pg_catalog.pg_get_expr(p.polwithcheck, p.polrelid)){p}, NULL
            FROM pg_catalog.pg_policy p
            UNION ALL
            SELECT 'publication ' || p.pubname, pg_catalog.concat_ws(' ', p.puballtables, p.pubinsert, p.pubupdate, p.pubdelete){p}, NULL
            FROM pg_catalog.pg_publication p
            """;

    /** Selects the definitions that belong to no single database, such as roles. */
    static final String SHARED = """
            SELECT 'role ' || r.rolname, pg_catalog.concat_ws(' ', r.rolsuper, r.rolinherit, r.rolcreaterole, r.rolcreatedb, r.rolcanlogin,
                   r.rolreplication, r.rolconnlimit, pg_catalog.md5(r.rolpassword), r.rolvaliduntil){r}, NULL
            FROM pg_catalog.pg_authid r
            UNION ALL
            SELECT 'database ' || d.datname, pg_catalog.concat_ws(' ', d.datdba, d.encoding, d.datcollate, d.datistemplate, d.datallowconn){d}, NULL
            FROM pg_catalog.pg_database d
            UNION ALL
            SELECT 'tablespace ' || t.spcname, t.spcowner::text{t}, NULL FROM pg_catalog.pg_tablespace t
            UNION ALL
            SELECT 'setting of role ' || s.setrole || ' in database ' || s.setdatabase, s.setconfig::text{s}, NULL
            FROM pg_catalog.pg_db_role_setting s
            """;

    static final String SEQUENCES = """
            SELECT n.nspname || '.' || c.relname, coalesce(pg_catalog.pg_sequence_last_value(c.oid)::text, 'not used'){c}, NULL
            FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE c.relkind = 'S' AND n.nspname NOT LIKE 'pg\\_temp%'
            """;

    static final String LARGE_OBJECTS = """
            SELECT m.oid::text, l.words{m}, l.writers
            FROM pg_catalog.pg_largeobject_metadata m,
                LATERAL (SELECT coalesce(sum(pg_catalog.octet_length(l.data)), 0) || ' bytes with the MD5 sum '
                            || pg_catalog.md5(coalesce(pg_catalog.string_agg(l.pageno || pg_catalog.md5(l.data), '' ORDER BY l.pageno), '')) AS words,
                        pg_catalog.string_agg(DISTINCT l.xmin::text, ' ') AS writers
                    FROM pg_catalog.pg_largeobject l WHERE l.loid = m.oid) l
            """;

    private static final Pattern ALIAS = Pattern.compile("\\{([a-z])}");

    /** SQL for the columns that describe the main row: its position and the transaction that wrote it. */
    private static String mainRow(String alias) {
        return """
                , pg_catalog.pg_relation_filenode(%1$s.tableoid), (%1$s.ctid::text::point)[0]::bigint,
                (%1$s.ctid::text::point)[1]::integer, %1$s.xmin::text,
                CASE WHEN (SELECT o.relisshared FROM pg_catalog.pg_class o WHERE o.oid = %1$s.tableoid) THEN 0
                ELSE (SELECT o.oid FROM pg_catalog.pg_database o WHERE o.datname = pg_catalog.current_database()) END\
                """.formatted(alias);
    }

    /** Reads the definitions by name. */
    static Map<String, ObjectDefinition> read(Connection connection, String query) throws SQLException {
        Map<String, ObjectDefinition> definitions = new TreeMap<>();
        String whole =
                ALIAS.matcher(query.replace("{ours}", USER_OBJECTS)).replaceAll(found -> mainRow(found.group(1)));
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(whole)) {
            while (row.next()) {
                String writers = row.getString(8);
                definitions.put(
                        row.getString(1),
                        new ObjectDefinition(
                                String.valueOf(row.getString(2)),
                                new Tuple(row.getLong(7), row.getLong(3), row.getLong(4), row.getInt(5)),
                                Long.parseLong(row.getString(6)),
                                writers == null
                                        ? Set.of()
                                        : Arrays.stream(writers.strip().split(" +"))
                                                .map(Long::valueOf)
                                                .collect(Collectors.toSet())));
            }
        }
        return definitions;
    }

    /**
     * True if a server changed or dropped the object after the fork, according to its WAL.
     *
     * @param own the definition on this server; null if it has none
     * @param log this server's branch; null if its WAL cannot be read
     * @param other the definition on the other server; null if it has none
     * @param otherLog the other server's branch; null if its WAL cannot be read
     */
    static boolean changed(
            @Nullable ObjectDefinition own,
            @Nullable DivergedHistory log,
            @Nullable ObjectDefinition other,
            @Nullable DivergedHistory otherLog) {
        if (log == null) {
            return false;
        }
        if (own != null) {
            return log.commit(own.xmin).isPresent()
                    || own.writers.stream().anyMatch(xid -> log.commit(xid).isPresent());
        }
        // The object is missing here. It was dropped here, unless the other server created it after the fork.
        return other != null
                && !(otherLog != null
                        && otherLog.commit(other.xmin).isPresent()
                        && otherLog.origin(other.place, other.xmin) instanceof RowOrigin.Inserted);
    }
}
