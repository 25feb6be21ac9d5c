package muster.postgres.reconcile.survey;

import java.util.List;
import muster.postgres.reconcile.table.RowChange;
import muster.postgres.wal.TimelineHistory;
import org.jspecify.annotations.Nullable;

/**
 * A split brain: two primaries of one cluster, the point at which they diverged, and the differences between them. Changes are seen from
 * the first of the two.
 *
 * @param systemIdentifier the system identifier of the cluster
 * @param fork the point at which they diverged
 * @param sides the two primaries, in the site's order
 * @param tables the tables with differing rows
 * @param unsalvageable what a rewind discards and a salvage cannot save
 */
public record SplitBrainReport(
        String systemIdentifier,
        TimelineHistory.Fork fork,
        List<Side> sides,
        List<TableChanges> tables,
        List<Unsalvageable> unsalvageable) {

    public SplitBrainReport {
        sides = List.copyOf(sides);
        tables = List.copyOf(tables);
        unsalvageable = List.copyOf(unsalvageable);
    }

    /**
     * One of the two primaries.
     *
     * @param server the server's name
     * @param timeline its current timeline
     * @param end the LSN at the end of its WAL
     * @param bytesPastFork how much WAL it has after the fork
     * @param transactions the number of transactions that it committed after the fork; -1 if its WAL cannot be read
     * @param unreadable why its WAL cannot be read; empty if it can
     * @param commits where these transactions made their changes; null if its WAL cannot be read, or in a file of an earlier version
     */
    public record Side(
            String server,
            int timeline,
            String end,
            long bytesPastFork,
            int transactions,
            String unreadable,
            @Nullable CommitAccount commits) {}

    /**
     * The changes of one table's rows.
     *
     * @param database the database's name
     * @param table the table's name with its schema
     * @param rows the number of rows for each kind of change
     */
    public record TableChanges(String database, String table, List<Count> rows) {
        public TableChanges {
            rows = List.copyOf(rows);
        }
    }

    /**
     * A number of rows with the same kind of change.
     *
     * @param change what happened to the rows
     * @param rows the number of rows
     */
    public record Count(RowChange change, long rows) {}

    /** Returns the same report, seen from the other server. */
    public SplitBrainReport mirrored() {
        return new SplitBrainReport(
                systemIdentifier,
                fork,
                sides.reversed(),
                tables.stream()
                        .map(table -> new TableChanges(
                                table.database(),
                                table.table(),
                                table.rows().stream()
                                        .map(count -> new Count(count.change().mirrored(), count.rows()))
                                        .toList()))
                        .toList(),
                unsalvageable);
    }

    /** Returns how many rows a rewind of the first server would discard or revert. */
    public long lostByRewindHere() {
        return tables.stream()
                .flatMap(table -> table.rows().stream())
                .filter(count -> count.change().lostByRewindHere())
                .mapToLong(Count::rows)
                .sum();
    }
}
