package muster.postgres.status;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A subscription of logical replication, as the subscriber reports it.
 *
 * @param name its name
 * @param database its database
 * @param enabled false if a person or an error has disabled it
 * @param disablesOnError {@code disable_on_error}
 * @param workerSeconds for how long its apply worker has run; null if it has none
 * @param copies true if a worker has been copying a table for longer than a failing one lives
 * @param applyErrors how often applying a change has failed, ever; 0 before version 15
 * @param syncErrors how often copying a table has failed, ever; 0 before version 15
 */
record Subscription(
        String name,
        String database,
        boolean enabled,
        boolean disablesOnError,
        @Nullable Double workerSeconds,
        boolean copies,
        long applyErrors,
        long syncErrors) {

    /** A failing worker is restarted every few seconds, and runs for a moment. */
    private static final Duration SETTLED = Duration.ofSeconds(2);

    private static final Duration PERIOD = Duration.ofMillis(100);

    /** One without a slot was detached on purpose. Only a superuser may read all columns of {@code pg_subscription}. */
    private static final String SUBSCRIPTIONS = """
            SELECT s.subname, d.datname, s.subenabled, %s,
                (SELECT max(extract(epoch FROM clock_timestamp() - coalesce(a.backend_start, 'epoch')))
                    FROM pg_stat_subscription w JOIN pg_stat_activity a USING (pid) WHERE w.subid = s.oid AND w.relid IS NULL) AS worker,
                EXISTS (SELECT FROM pg_stat_subscription w JOIN pg_stat_activity a USING (pid) WHERE w.subid = s.oid
                    AND w.relid IS NOT NULL AND coalesce(a.backend_start, 'epoch') < clock_timestamp() - interval '2 s') AS copies
            FROM pg_subscription s JOIN pg_database d ON d.oid = s.subdbid %s
            WHERE s.subslotname IS NOT NULL ORDER BY s.subname""";

    private static final String WITH_ERRORS = SUBSCRIPTIONS.formatted(
            "s.subdisableonerr, e.apply_error_count, e.sync_error_count",
            "LEFT JOIN pg_stat_subscription_stats e ON e.subid = s.oid");
    private static final String WITHOUT_ERRORS =
            SUBSCRIPTIONS.formatted("false AS subdisableonerr, 0 AS apply_error_count, 0 AS sync_error_count", "");

    /** Returns the subscriptions of all databases. Watches a worker that has just started, until it has settled or ended. */
    static List<Subscription> ask(OptionalQueries queries, int version) {
        long until = System.nanoTime() + SETTLED.toNanos();
        while (true) {
            List<Subscription> all =
                    queries.rows("subscriptions", version >= 15 ? WITH_ERRORS : WITHOUT_ERRORS, Subscription::read);
            if (System.nanoTime() > until || all.stream().noneMatch(Subscription::starts)) {
                return all;
            }
            LockSupport.parkNanos(PERIOD.toNanos());
        }
    }

    private boolean starts() {
        return workerSeconds != null && workerSeconds < SETTLED.toSeconds();
    }

    private static Subscription read(ResultSet row) throws SQLException {
        double worker = row.getDouble("worker");
        Double seconds = row.wasNull() ? null : Double.valueOf(worker);
        return new Subscription(
                OptionalQueries.text(row, "subname"),
                OptionalQueries.text(row, "datname"),
                row.getBoolean("subenabled"),
                row.getBoolean("subdisableonerr"),
                seconds,
                row.getBoolean("copies"),
                row.getLong("apply_error_count"),
                row.getLong("sync_error_count"));
    }
}
