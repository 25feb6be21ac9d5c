package muster.postgres.reconcile.survey;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import muster.postgres.reconcile.table.ComparedTable;

/** Reports how far the work on each table is. */
final class ComparisonWatch {

    private final Consumer<ComparisonProgress> consumer;
    private final Map<ComparedTable, Long> sizes = new HashMap<>();
    private long size;
    private long done;
    private long begin;

    ComparisonWatch(Consumer<ComparisonProgress> consumer) {
        this.consumer = consumer;
    }

    /** @param all returns the tables of the database */
    void begins(ComparedTable table, Supplier<List<ComparedTable>> all, Connection connection) throws SQLException {
        if (!sizes.containsKey(table)) {
            sizes.clear();
            for (ComparedTable each : all.get()) {
                sizes.put(each, RowBuckets.size(each, connection));
            }
            size = sizes.values().stream().mapToLong(Long::longValue).sum();
            done = 0;
            begin = System.nanoTime();
        }
        compares(table, 0);
    }

    /** @param part how much of the table is compared, from 0 to 1 */
    void compares(ComparedTable table, double part) {
        long bytes = done + (long) (part * sizes.getOrDefault(table, 0L));
        consumer.accept(new ComparisonProgress(
                ComparisonProgress.Work.COMPARED, table.title(), new DataProgress(bytes, size, since(begin))));
    }

    void ends(ComparedTable table) {
        done += sizes.getOrDefault(table, 0L);
        compares(table, 0);
    }

    /** Returns what receives how many bytes of the differing rows of a table were processed, and how many there are. */
    DifferenceFile.Watcher processing(ComparedTable table) {
        long start = System.nanoTime();
        return (bytes, all) -> consumer.accept(new ComparisonProgress(
                ComparisonProgress.Work.PROCESSED, table.title(), new DataProgress(bytes, all, since(start))));
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
