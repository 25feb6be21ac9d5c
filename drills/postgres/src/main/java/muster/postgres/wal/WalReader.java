package muster.postgres.wal;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import muster.engine.error.ClusterException;
import muster.postgres.error.PostgresError;
import org.jspecify.annotations.Nullable;

/** Reads a server's WAL record by record, and verifies each record's checksum. */
final class WalReader {

    private static final int ALIGNMENT = 8;
    private static final int HEADER_BYTES = 24;
    private static final int CHECKSUM_AT = 20;
    private static final int LARGEST_BYTES = 1 << 30;
    private static final int SWITCH = 0x40;

    private final WalPages pages;
    private final int segmentBytes;
    private long at;

    WalReader(WalFiles files, TimelineHistory ancestry, int segmentBytes) {
        this.pages = new WalPages(files, ancestry, segmentBytes);
        this.segmentBytes = segmentBytes;
    }

    /**
     * Passes records to {@code taker}, from the start of the segment that contains {@code from} up to the last record that ends at or
     * before {@code until}. Reading starts with the segment, because a record that begins before {@code from} can end after it.
     *
     * @throws MissingWalException if a file is missing
     */
    void read(long from, long until, Consumer<WalRecord> consumer) throws SQLException, MissingWalException {
        at = from - from % segmentBytes;
        skipRest();
        at = aligned(at);
        while (at < until) {
            if (at % WalPages.PAGE_BYTES == 0) {
                at += pages.header(at).bytes();
                continue;
            }
            long start = at;
            ByteBuffer bytes = readComplete(until);
            if (bytes == null && at >= until) {
                return;
            }
            if (bytes == null) {
                continue;
            }
            long end = aligned(at);
            if (end > until) {
                return;
            }
            WalRecord record;
            try {
                record = WalRecord.parse(start, end, bytes);
            } catch (IndexOutOfBoundsException | BufferUnderflowException | IllegalArgumentException e) {
                throw new ClusterException(PostgresError.WAL_RECORD_UNREADABLE.with(Lsn.format(start)), e);
            }
            consumer.accept(record);
            at = record.manager() == WalRecord.XLOG && (record.info() & 0xF0) == SWITCH
                    ? at + (segmentBytes - at % segmentBytes) % segmentBytes
                    : end;
        }
    }

    /**
     * Searches the files backwards for the last record that matches. A record that spans two files is not found.
     *
     * @throws MissingWalException if a file is missing, or that of {@code from} is searched, before one is found
     */
    WalRecord last(long from, long until, Predicate<WalRecord> wanted) throws SQLException, MissingWalException {
        List<WalRecord> found = new ArrayList<>();
        long end = until;
        while (found.isEmpty()) {
            if (end <= from) {
                throw new MissingWalException("before the first");
            }
            long begin = (end - 1) / segmentBytes * segmentBytes;
            read(begin, end, record -> {
                if (wanted.test(record)) {
                    found.add(record);
                }
            });
            end = begin;
        }
        return found.getLast();
    }

    /** Skips the rest of a record that began in the previous file. */
    private void skipRest() throws SQLException, MissingWalException {
        WalPages.Header header = pages.header(at);
        long rest = header.continues() ? header.rest() : 0;
        at += header.bytes();
        while (rest > 0) {
            long room = WalPages.PAGE_BYTES - at % WalPages.PAGE_BYTES;
            long taken = Math.min(room, rest);
            at += taken;
            rest -= taken;
            if (rest > 0) {
                at += pages.header(at).bytes();
            }
        }
    }

    /**
     * Reads the complete record at the current position, and moves the position behind it. Returns null in two cases. If the record extends
     * to or beyond {@code until}, its rest may not be flushed yet. If the record was never finished, the position then is that of the
     * record that replaced it.
     */
    private @Nullable ByteBuffer readComplete(long until) throws SQLException, MissingWalException {
        long start = at;
        int length = ByteBuffer.wrap(pages.read(at, 4))
                .order(ByteOrder.LITTLE_ENDIAN)
                .getInt();
        if (length < HEADER_BYTES || length > LARGEST_BYTES) {
            throw new ClusterException(PostgresError.NO_WAL_RECORD.with(Lsn.format(start)));
        }
        byte[] bytes = new byte[length];
        int have = 0;
        while (have < length) {
            if (at >= until) {
                return null;
            }
            if (at % WalPages.PAGE_BYTES == 0) {
                WalPages.Header header = pages.header(at);
                if (header.overwrites()) {
                    return null;
                }
                if (!header.continues() || header.rest() != length - have) {
                    throw new ClusterException(PostgresError.WAL_RECORD_INCOMPLETE.with(Lsn.format(start)));
                }
                at += header.bytes();
            }
            int taken = Math.toIntExact(Math.min(length - have, WalPages.PAGE_BYTES - at % WalPages.PAGE_BYTES));
            System.arraycopy(pages.read(at, taken), 0, bytes, have, taken);
            have += taken;
            at += taken;
        }
        check(start, bytes);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static void check(long start, byte[] bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, HEADER_BYTES, bytes.length - HEADER_BYTES);
        sum.update(bytes, 0, CHECKSUM_AT);
        int stored = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(CHECKSUM_AT);
        if ((int) sum.getValue() != stored) {
            throw new ClusterException(PostgresError.WRONG_WAL_CHECKSUM.with(Lsn.format(start)));
        }
    }

    private static long aligned(long lsn) {
        return (lsn + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }
}
