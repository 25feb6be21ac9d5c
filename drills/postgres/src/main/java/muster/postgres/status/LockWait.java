package muster.postgres.status;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A session that waits for a lock.
 *
 * @param process its process
 * @param database its database
 * @param seconds how long it has waited
 * @param table true if it wants to write, and the whole table is locked
 * @param rows true if it wants to change a row that another transaction has locked
 * @param blocker a process that it waits for; 0 for a prepared transaction
 */
record LockWait(int process, String database, double seconds, boolean table, boolean rows, int blocker) {

    /** Applications wait for advisory locks on purpose. Version 13 has no {@code waitstart}. */
    private static final String WAITS = """
            SELECT *, blockers[1] AS blocker FROM (SELECT *, pg_blocking_pids(pid) AS blockers FROM (
                SELECT a.pid, a.datname, l.locktype = 'relation' AND l.mode = 'RowExclusiveLock' AS whole_table,
                    l.locktype IN ('transactionid', 'tuple') AS one_row,
                    extract(epoch FROM clock_timestamp() - coalesce((to_jsonb(l) ->> 'waitstart')::timestamptz, a.query_start)) AS seconds
                FROM pg_stat_activity a JOIN pg_locks l ON l.pid = a.pid AND NOT l.granted AND l.locktype <> 'advisory'
                WHERE a.wait_event_type = 'Lock' ORDER BY seconds DESC LIMIT 100) waiting) blocked
            WHERE cardinality(blockers) > 0 ORDER BY seconds DESC""";

    /** Returns the hundred longest waits, the longest first. */
    static List<LockWait> ask(OptionalQueries queries) {
        return queries.rows(
                "locks",
                WAITS,
                row -> new LockWait(
                        row.getInt("pid"),
                        OptionalQueries.text(row, "datname"),
                        row.getDouble("seconds"),
                        row.getBoolean("whole_table"),
                        row.getBoolean("one_row"),
                        row.getInt("blocker")));
    }

    /** Returns the process at the head of the queue, which waits for no other; 0 for a prepared transaction. */
    int head(List<LockWait> all) {
        Map<Integer, Integer> blockers = new HashMap<>();
        all.forEach(wait -> blockers.put(wait.process, wait.blocker));
        int head = blocker;
        // Removing each step ends the search in a deadlock too.
        for (Integer next = blockers.remove(head); next != null; next = blockers.remove(head)) {
            head = next;
        }
        return head;
    }
}
