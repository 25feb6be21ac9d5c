package muster.postgres.reconcile.survey;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import muster.postgres.reconcile.server.ParallelQuery;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.survey.RowReader.Row;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.RowChange;
import muster.postgres.reconcile.table.RowDifference;
import muster.postgres.reconcile.table.TableCatalog;
import muster.postgres.reconcile.table.TableChecksum;
import org.jspecify.annotations.Nullable;

/**
 * Compares one table on two servers: first digests of {@link RowBuckets} of the rows on its {@link ComparedPages}, and then only the rows of
 * differing buckets. Memory use is bounded. If all pages must be read and the WAL shows no change, a digest of the whole table comes first.
 */
final class TableComparison {

    /**
     * If the differing groups on both servers need no more memory than this, their rows are read at once and reported in physical order.
     */
    private static final long READ_BYTES = 32L << 20;

    private final ComparedTable table;
    private final RowReader ourRows;
    private final RowReader theirRows;
    private final Consumer<RowDifference> consumer;
    private final DoubleConsumer progress;

    private TableComparison(
            SplitBrainSurvey survey, ComparedTable table, Consumer<RowDifference> consumer, DoubleConsumer progress) {
        this.table = table;
        this.ourRows = RowReader.of(table, survey.here());
        this.theirRows = RowReader.of(table, survey.there());
        this.consumer = consumer;
        this.progress = progress;
    }

    /**
     * Passes every differing row to {@code taker}.
     *
     * @param survey a survey that has entered the table's database
     * @param progress receives how much of the work is done, from 0 to 1
     */
    static void of(
            SplitBrainSurvey survey, ComparedTable table, Consumer<RowDifference> consumer, DoubleConsumer progress)
            throws SQLException {
        ServerSnapshot here = survey.here();
        ServerSnapshot there = survey.there();
        ComparedPages pages = ComparedPages.of(table, here, there);
        if (pages.ranges().isEmpty()) {
            return;
        }
        TableWrites ours = TableWrites.of(here, table);
        TableWrites theirs = TableWrites.of(there, table);
        TableCatalog.Entry own = here.catalog(table.database()).entry(table);
        TableCatalog.Entry other = there.catalog(table.database()).entry(table);
        if (pages.whole() && ours.rows() + theirs.rows() == 0) {
            ParallelQuery.Answers<TableChecksum> digests = ParallelQuery.ask(
                    () -> TableChecksum.of(ours.connection(), own), () -> TableChecksum.of(theirs.connection(), other));
            if (digests.here().equals(digests.there())) {
                return;
            }
        }
        // The rows are read a second time if some differ.
        RowBuckets buckets = RowBuckets.differing(pages, ours, theirs, part -> progress.accept(part / 2));
        if (!buckets.differing().isEmpty()) {
            new TableComparison(survey, table, consumer, progress).read(buckets);
        }
    }

    private void read(RowBuckets buckets) throws SQLException {
        if (buckets.bytes() <= READ_BYTES) {
            ParallelQuery.Answers<Map<List<String>, Row>> rows =
                    ParallelQuery.ask(() -> ourRows.read(buckets), () -> theirRows.read(buckets));
            compare(rows.here(), rows.there());
            return;
        }
        // If one server fails, the rollback of both transactions ends the other query.
        ParallelQuery.Answers<RowReader.Groups> groups =
                ParallelQuery.ask(() -> ourRows.groups(buckets), () -> theirRows.groups(buckets));
        try (RowReader.Groups ours = groups.here();
                RowReader.Groups theirs = groups.there()) {
            for (int bucket = buckets.differing().nextSetBit(0);
                    bucket >= 0;
                    bucket = buckets.differing().nextSetBit(bucket + 1)) {
                compare(ours.read(bucket), theirs.read(bucket));
                progress.accept((1 + (double) bucket / buckets.count()) / 2);
            }
        }
    }

    private void compare(Map<List<String>, Row> ours, Map<List<String>, Row> all) {
        Map<List<String>, Row> theirs = new LinkedHashMap<>(all);
        for (Map.Entry<List<String>, Row> entry : ours.entrySet()) {
            Row own = entry.getValue();
            Row other = theirs.remove(entry.getKey());
            if (other == null) {
                report(entry.getKey(), RowDecision.oneSided(own, theirRows), own, null);
            } else {
                RowDecision.twoSided(own, other).ifPresent(change -> report(entry.getKey(), change, own, other));
            }
        }
        for (Map.Entry<List<String>, Row> entry : theirs.entrySet()) {
            Row other = entry.getValue();
            consumer.accept(new RowDifference(
                    table.database(),
                    table.title(),
                    entry.getKey(),
                    RowDecision.oneSided(other, ourRows).mirrored(),
                    null,
                    other.version(),
                    false,
                    ourRows.deletion(other.base()).orElse(null),
                    ourRows.removers(other.base())));
        }
    }

    private void report(List<String> key, RowChange change, Row own, @Nullable Row other) {
        consumer.accept(new RowDifference(
                table.database(),
                table.title(),
                key,
                change,
                own.version(),
                other == null ? null : other.version(),
                other != null && RowDecision.isKeyReused(own, other),
                null,
                own.writers()));
    }
}
