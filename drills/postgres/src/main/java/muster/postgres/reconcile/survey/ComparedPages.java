package muster.postgres.reconcile.survey;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.TableCatalog;
import muster.postgres.wal.DivergedHistory;
import muster.postgres.wal.RelationFile;

/**
 * The pages of a table that a comparison reads. At the fork, both servers had the same rows at the same places. So only pages that one of them
 * wrote since can differ, which is also what pg_rewind relies on.
 *
 * @param ranges in ascending order
 * @param bytes their size
 * @param whole true if these are all pages, because the WAL does not tell which ones may differ
 */
public record ComparedPages(ComparedTable table, List<Range> ranges, long bytes, boolean whole) {
    /** PostgreSQL's default. With another size, only the parts are uneven. */
    private static final long PAGE_BYTES = 8192;

    /** Greater than the number of any page. */
    private static final long NO_END = 0xFFFF_FFFFL;

    /** Bounds the length of a query. Ranges that are close are read as one until there are no more than this. */
    private static final int MOST_RANGES = 50_000;

    /**
     * The writers of all that gives stored rows their text: a column's default for older rows, the fields of a composite type, the labels of an
     * enum, and the database, which may be a new copy of another one. NULL stands for a table that is no heap.
     */
    private static final String DEFINERS = """
            WITH named AS (SELECT ?::pg_catalog.regclass),
                 own AS (SELECT xmin AS writer, atttypid FROM pg_catalog.pg_attribute WHERE attrelid = (TABLE named)),
                 custom AS (SELECT FROM own WHERE atttypid >= 16384 LIMIT 1)
            SELECT writer::text FROM own
            UNION SELECT xmin::text FROM pg_catalog.pg_attribute WHERE EXISTS (TABLE custom)
            UNION SELECT xmin::text FROM pg_catalog.pg_enum WHERE EXISTS (TABLE custom)
            UNION SELECT xmin::text FROM pg_catalog.pg_database WHERE datname = pg_catalog.current_database()
            UNION SELECT NULL FROM pg_catalog.pg_class c JOIN pg_catalog.pg_am m ON m.oid = c.relam
                  WHERE c.oid = (TABLE named) AND m.amname <> 'heap'
            """;

    /** The pages from {@code first} to before {@code end}. */
    public record Range(long first, long end) {}

    /** Finds the pages of a table on which two servers may differ. */
    public static ComparedPages of(ComparedTable table, ServerSnapshot here, ServerSnapshot there) throws SQLException {
        Optional<BitSet> ours = written(table, here);
        Optional<BitSet> theirs = written(table, there);
        if (ours.isEmpty() || theirs.isEmpty() || !file(table, here).equals(file(table, there))) {
            long size = Math.max(
                    RowBuckets.size(table, here.in(table.database())),
                    RowBuckets.size(table, there.in(table.database())));
            return new ComparedPages(table, List.of(new Range(0, NO_END)), size, true);
        }
        BitSet pages = ours.get();
        pages.or(theirs.get());
        List<Range> ranges = ranges(pages, 0);
        for (int gap = 1; ranges.size() > MOST_RANGES; gap *= 2) {
            ranges = ranges(pages, gap);
        }
        long count =
                ranges.stream().mapToLong(range -> range.end() - range.first()).sum();
        return new ComparedPages(table, ranges, count * PAGE_BYTES, false);
    }

    /** Divides the pages into at most so many parts of about one size. The last part has all that the others leave. */
    List<ComparedPages> split(long count) {
        long each = Math.max(1, bytes / PAGE_BYTES / count);
        List<List<Range>> parts = new ArrayList<>();
        long room = 0;
        for (Range range : ranges) {
            long first = range.first();
            while (first < range.end()) {
                if (room == 0) {
                    parts.add(new ArrayList<>());
                    room = parts.size() == count ? NO_END : each;
                }
                long taken = Math.min(room, range.end() - first);
                parts.getLast().add(new Range(first, first + taken));
                first += taken;
                room -= taken;
            }
        }
        return parts.stream()
                .map(part -> new ComparedPages(table, part, each * PAGE_BYTES, false))
                .toList();
    }

    /** Returns a query of these columns for the rows on these pages that meet a condition. Both refer to {@link ComparedTable#source}. */
    public String select(String columns, String condition) {
        return """
                SELECT found.* FROM ROWS FROM (%s, %s) AS "muster-pages"(low, high),
                    LATERAL (SELECT %s FROM %s WHERE ctid >= "muster-pages".low AND ctid < "muster-pages".high AND (%s) OFFSET 0) found
                """.formatted(places(Range::first), places(Range::end), columns, table.source(), condition);
    }

    private String places(ToLongFunction<Range> page) {
        return ranges.stream()
                .map(range -> "\"(" + page.applyAsLong(range) + ",0)\"")
                .collect(Collectors.joining(",", "pg_catalog.unnest('{", "}'::pg_catalog.tid[])"));
    }

    private static List<Range> ranges(BitSet pages, int gap) {
        List<Range> ranges = new ArrayList<>();
        int first = pages.nextSetBit(0);
        while (first >= 0) {
            int end = pages.nextClearBit(first);
            boolean close = !ranges.isEmpty() && first - ranges.getLast().end() <= gap;
            ranges.add(new Range(close ? ranges.removeLast().first() : first, end));
            first = pages.nextSetBit(end);
        }
        return ranges;
    }

    private static Optional<BitSet> written(ComparedTable table, ServerSnapshot server) throws SQLException {
        DivergedHistory diverged = server.branch();
        if (diverged == null) {
            return Optional.empty();
        }
        try (PreparedStatement statement = server.in(table.database()).prepareStatement(DEFINERS)) {
            statement.setString(1, table.quoted());
            ResultSet row = statement.executeQuery();
            while (row.next()) {
                long writer = row.getLong(1);
                if (row.wasNull() || diverged.commit(writer).isPresent()) {
                    return Optional.empty();
                }
            }
        }
        return diverged.pages().of(file(table, server));
    }

    private static RelationFile file(ComparedTable table, ServerSnapshot server) {
        TableCatalog.Entry entry = server.catalog(table.database()).entry(table);
        return new RelationFile(entry.databaseOid(), entry.file());
    }
}
