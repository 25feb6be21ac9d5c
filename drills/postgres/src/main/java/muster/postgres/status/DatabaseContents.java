package muster.postgres.status;

import java.util.List;
import muster.engine.command.ForeignText;

/**
 * What only a session in a database can see. Names of tables, columns and sequences are quoted for SQL.
 *
 * @param database its name
 * @param sequences the sequences that are near their end
 * @param uncopied the subscribed tables whose first copy is not complete
 * @param unidentified the tables that refuse UPDATE and DELETE, because they are published without a replica identity
 */
record DatabaseContents(String database, List<Sequence> sequences, List<Uncopied> uncopied, List<String> unidentified) {

    /** The subject that counts as not examined if a database is not, or only in part. */
    static final String SUBJECT = "sequences and tables";

    /** Reading a sequence takes a lock, and all sessions share one table of locks. */
    private static final int MOST_SEQUENCES = 1000;

    private static final double NEAR = 0.85;

    /** A sequence ends at its own limit, or at that of the narrowest column that it fills. */
    private static final String SEQUENCES = """
            SELECT *, (value - origin::numeric) / nullif(last::numeric - origin, 0) AS used,
                greatest(0, div(last::numeric - value, seqincrement)) AS remaining
            FROM (SELECT *, CASE WHEN readable THEN pg_sequence_last_value(seqrelid) END AS value FROM (
                SELECT s.seqrelid, s.seqrelid::regclass::text AS name, s.seqincrement, narrow.relation, narrow.attribute,
                    has_sequence_privilege(s.seqrelid, 'SELECT, USAGE') AS readable,
                    CASE WHEN s.seqincrement > 0 THEN greatest(s.seqmin, least(0, s.seqstart)) ELSE s.seqmax END AS origin,
                    CASE WHEN s.seqincrement > 0 THEN least(s.seqmax, narrow.most) ELSE greatest(s.seqmin, -narrow.most - 1) END AS last
                FROM pg_sequence s JOIN pg_class c ON c.oid = s.seqrelid AND c.relpersistence <> 't'
                LEFT JOIN LATERAL (SELECT a.attrelid::regclass::text AS relation, quote_ident(a.attname) AS attribute,
                        CASE a.atttypid WHEN 'int2'::regtype THEN 32767 ELSE 2147483647 END::bigint AS most
                    FROM (SELECT refobjid, refobjsubid FROM pg_depend
                            WHERE classid = 'pg_class'::regclass AND objid = s.seqrelid AND deptype = 'i'
                        UNION ALL SELECT f.adrelid, f.adnum FROM pg_depend d JOIN pg_attrdef f ON f.oid = d.objid
                            WHERE d.classid = 'pg_attrdef'::regclass AND d.refclassid = 'pg_class'::regclass
                                AND d.refobjid = s.seqrelid) filled
                        JOIN pg_attribute a ON a.attrelid = filled.refobjid AND a.attnum = filled.refobjsubid
                    WHERE a.atttypid IN ('int2'::regtype, 'int4'::regtype) ORDER BY most, a.attinhcount LIMIT 1) narrow ON true
                WHERE NOT s.seqcycle
                ORDER BY abs(least(s.seqmax, narrow.most)::numeric) LIMIT %d) limited OFFSET 0) valued
            ORDER BY used DESC NULLS LAST""".formatted(MOST_SEQUENCES + 1);

    private static final String UNCOPIED = """
            SELECT s.subname, r.srrelid::regclass::text AS relation FROM pg_subscription_rel r JOIN pg_subscription s ON s.oid = r.srsubid
            WHERE r.srsubstate IN ('i', 'd', 'f') ORDER BY r.srsubstate, 2""";

    private static final String UNIDENTIFIED = """
            SELECT DISTINCT c.oid::regclass::text AS relation
            FROM pg_publication p, pg_get_publication_tables(p.pubname::text) t JOIN pg_class c ON c.oid = t.relid
            WHERE (p.pubupdate OR p.pubdelete) AND c.relkind = 'r' AND c.relreplident <> 'f' AND NOT EXISTS (SELECT FROM pg_index i
                WHERE i.indrelid = c.oid AND CASE c.relreplident WHEN 'd' THEN i.indisprimary WHEN 'i' THEN i.indisreplident END)
            ORDER BY 1""";

    DatabaseContents {
        sequences = List.copyOf(sequences);
        uncopied = List.copyOf(uncopied);
        unidentified = List.copyOf(unidentified);
    }

    /**
     * @param used the share of its values that it has given out
     * @param remaining how many values it has left; at most the largest {@code long}
     * @param last its last value
     * @param table the table with a column narrower than {@code bigint} that it fills; empty if there is none
     */
    record Sequence(
            String name,
            boolean readable,
            double used,
            long remaining,
            long last,
            boolean ascends,
            String table,
            String column) {}

    /** A table of a subscription. */
    record Uncopied(String subscription, String table) {}

    static DatabaseContents ask(OptionalQueries queries, String database) {
        List<Sequence> sequences = queries.rows(
                "sequences",
                SEQUENCES,
                row -> new Sequence(
                        OptionalQueries.text(row, "name"),
                        row.getBoolean("readable"),
                        row.getDouble("used"),
                        (long) row.getDouble("remaining"),
                        row.getLong("last"),
                        row.getLong("seqincrement") > 0,
                        OptionalQueries.text(row, "relation"),
                        OptionalQueries.text(row, "attribute")));
        if (sequences.size() > MOST_SEQUENCES || !sequences.stream().allMatch(Sequence::readable)) {
            queries.skip("sequences");
        }
        return new DatabaseContents(
                ForeignText.line(database),
                sequences.stream().filter(sequence -> sequence.used() >= NEAR).toList(),
                queries.rows(
                        "subscribed tables",
                        UNCOPIED,
                        row -> new Uncopied(
                                OptionalQueries.text(row, "subname"), OptionalQueries.text(row, "relation"))),
                queries.rows("published tables", UNIDENTIFIED, row -> OptionalQueries.text(row, "relation")));
    }
}
