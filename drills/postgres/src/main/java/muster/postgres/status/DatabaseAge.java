package muster.postgres.status;

import java.util.List;

/**
 * How far a database is from the wraparound of one kind of ID.
 *
 * @param database its name
 * @param connectable false if nobody can connect to it, so that only autovacuum can freeze it
 * @param multixact true for multixact IDs, false for transaction IDs
 * @param age the number of IDs since its oldest unfrozen one
 * @param freezeAge the age at which autovacuum freezes a table
 */
record DatabaseAge(String database, boolean connectable, boolean multixact, long age, long freezeAge) {

    private static final String AGES = """
            SELECT datname, datallowconn, multixact, age, current_setting(setting)::bigint AS freeze_age
            FROM pg_database, LATERAL (VALUES (false, age(datfrozenxid), 'autovacuum_freeze_max_age'),
                (true, mxid_age(datminmxid), 'autovacuum_multixact_freeze_max_age')) kinds (multixact, age, setting)
            WHERE age > least(current_setting(setting)::bigint, 1000000000) AND datconnlimit <> -2
            ORDER BY age DESC, datname""";

    /** Returns those that autovacuum should have frozen, the oldest first. */
    static List<DatabaseAge> ask(OptionalQueries queries) {
        return queries.rows(
                "wraparound",
                AGES,
                row -> new DatabaseAge(
                        OptionalQueries.text(row, "datname"),
                        row.getBoolean("datallowconn"),
                        row.getBoolean("multixact"),
                        row.getLong("age"),
                        row.getLong("freeze_age")));
    }
}
