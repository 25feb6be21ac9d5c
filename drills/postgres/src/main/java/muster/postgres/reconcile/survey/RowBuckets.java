package muster.postgres.reconcile.survey;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.function.DoubleConsumer;
import muster.postgres.connection.SingleRowQuery;
import muster.postgres.reconcile.server.ParallelQuery;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.SqlText;

/**
 * Divides a table's rows into groups by a hash of their keys, in the same way on both servers. Unlike key ranges, hash groups need no
 * ordering or values of the key's type, so that comparing them runs no code that a database user defined.
 *
 * @param pages the pages whose rows are divided
 * @param count the number of groups; a power of two
 * @param differing the groups in which the two servers differ, or to which both may have written after the fork
 * @param bytes the total size of the rows in these groups on both servers
 */
record RowBuckets(ComparedPages pages, int count, BitSet differing, long bytes) {

    private static final long BYTES_EACH = 64 << 10;

    /** With fewer groups, changes that are spread over a table would make most groups differ. */
    private static final long FOR_EACH_CHANGE = 8;

    private static final int MOST = 1 << 21;
    private static final int FETCHED_GROUPS = 10_000;

    /** An odd number, so that different values stay different. */
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    /** A checksum and the size of each group; 0 for a group without rows. The size of a huge group is limited. */
    private static final class Groups {

        private final long[] sums;
        private final int[] bytes;
        private final BitSet written = new BitSet();

        Groups(int count) {
            sums = new long[count];
            bytes = new int[count];
        }
    }

    /**
     * Finds the groups that differ. Reads each server's pages once.
     *
     * @param progress receives how much of the tables is read, from 0 to 1
     */
    static RowBuckets differing(ComparedPages pages, TableWrites here, TableWrites there, DoubleConsumer progress)
            throws SQLException {
        long changes = here.rows() + there.rows();
        long wanted = Math.clamp(Math.max(pages.bytes() / BYTES_EACH, changes * FOR_EACH_CHANGE), 1, MOST);
        int count = Math.toIntExact(Long.highestOneBit(wanted));
        // Both tables are read at about the same speed.
        ParallelQuery.Answers<Groups> groups = ParallelQuery.ask(
                () -> new Scan(pages, count, here).read(progress), () -> new Scan(pages, count, there).read(_ -> {}));
        BitSet differing = new BitSet(count);
        long bytes = 0;
        for (int i = 0; i < count; i++) {
            if (groups.here().sums[i] != groups.there().sums[i]
                    || (groups.here().written.get(i) && groups.there().written.get(i))) {
                differing.set(i);
                bytes += (long) groups.here().bytes[i] + groups.there().bytes[i];
            }
        }
        return new RowBuckets(pages, count, differing, bytes);
    }

    /** A SQL expression for the group of a row. */
    String of(ComparedTable table) {
        return number(table, count);
    }

    /** A SQL condition that selects the rows of the groups that differ. */
    String condition(ComparedTable table) {
        byte[] bits = new byte[(count + Byte.SIZE - 1) / Byte.SIZE];
        byte[] set = differing.toByteArray();
        System.arraycopy(set, 0, bits, 0, set.length);
        return "pg_catalog.get_bit('\\x%s'::bytea, %s) = 1"
                .formatted(HexFormat.of().formatHex(bits), of(table));
    }

    private static String number(ComparedTable table, int count) {
        return "(pg_catalog.hashtextextended(%s, 0) & %d)::integer".formatted(table.keyText(), count - 1);
    }

    /** Returns the size of a table in bytes, without its indexes. */
    static long size(ComparedTable table, Connection connection) throws SQLException {
        String query =
                "SELECT pg_catalog.pg_table_size(%s::pg_catalog.regclass)".formatted(SqlText.literal(table.quoted()));
        try (Statement statement = connection.createStatement();
                ResultSet row = SingleRowQuery.one(statement, query)) {
            return row.getLong(1);
        }
    }

    /** Reads one server's table part by part, so that its progress is known. */
    private record Scan(ComparedPages pages, int count, TableWrites writes) {

        private static final long PART_BYTES = 16L << 20;

        /** Every part returns its groups. Of a table with many groups, more parts would cost more than the scan. */
        private static final int MOST_GROUPS = 1 << 22;

        Groups read(DoubleConsumer progress) throws SQLException {
            List<ComparedPages> parts =
                    pages.split(Math.clamp(pages.bytes() / PART_BYTES, 1, Math.max(1, MOST_GROUPS / count)));
            Groups groups = new Groups(count);
            try (Statement statement = writes.connection().createStatement()) {
                statement.execute("SET LOCAL work_mem = '64MB'");
                statement.setFetchSize(FETCHED_GROUPS);
                for (int i = 0; i < parts.size(); i++) {
                    add(statement, parts.get(i), groups);
                    progress.accept((i + 1.0) / parts.size());
                }
            }
            return groups;
        }

        private void add(Statement statement, ComparedPages part, Groups groups) throws SQLException {
            String columns = "%s AS bucket, %s AS line, %s AS written"
                    .formatted(number(part.table(), count), ComparedTable.rowText(), writes.condition());
            // Sums of integers need less memory for each group than those of numerics.
            String query = """
                    SELECT bucket, count(*), sum((hash >> 32)::integer), sum((hash & 2147483647)::integer), sum(bytes), pg_catalog.bool_or(written)
                    FROM (SELECT bucket, pg_catalog.hashtextextended(line, 0) AS hash, pg_catalog.octet_length(line) AS bytes, written
                          FROM (%s) each_row OFFSET 0) each_hash
                    GROUP BY bucket
                    """.formatted(part.select(columns, "true"));
            try (ResultSet row = statement.executeQuery(query)) {
                while (row.next()) {
                    int bucket = row.getInt(1);
                    if (row.getBoolean(6)) {
                        groups.written.set(bucket);
                    }
                    // This is a sum over the rows, so that the order and the parts do not matter.
                    groups.sums[bucket] += (row.getLong(2) * 31 + row.getLong(3)) * MULTIPLIER + row.getLong(4);
                    groups.bytes[bucket] = (int) Math.min(groups.bytes[bucket] + row.getLong(5), Integer.MAX_VALUE);
                }
            }
        }
    }
}
