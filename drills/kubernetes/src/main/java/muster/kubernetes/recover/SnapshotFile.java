package muster.kubernetes.recover;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Reads the revision of an etcd snapshot from a few blocks of the file. A snapshot is a bbolt database (etcd-io/bbolt),
 * and each key of its bucket {@code key} begins with a revision. Follows trees of up to 16 levels.
 */
final class SnapshotFile {

    static final int BLOCK = 64 << 10;

    private static final int MAGIC = 0xED0CDAED;
    private static final int HEADER = 16;
    private static final int ELEMENT = 16;
    private static final int META = 80;
    private static final int LEAF = 2;
    private static final int MOST_LEVELS = 16;
    private static final byte[] BUCKET = "key".getBytes(US_ASCII);

    /** The source of the file's bytes. */
    interface Blocks {

        /** Returns a block; shorter or empty at the end of the file. */
        byte[] read(long number) throws InterruptedException;
    }

    private final Blocks blocks;
    private final Map<Long, byte[]> known = new HashMap<>();

    SnapshotFile(Blocks blocks) {
        this.blocks = blocks;
    }

    /** Returns whether the file is a database that has all its pages. */
    boolean complete() throws InterruptedException {
        try {
            read(bytes() - 1, 1);
            return true;
        } catch (IndexOutOfBoundsException _) {
            return false;
        }
    }

    /** Returns the size of the database, which must be {@link #complete}. */
    long bytes() throws InterruptedException {
        ByteBuffer meta = meta();
        return meta.getLong(56) * meta.getInt(24);
    }

    /** Returns the revision of the last change; empty if the file does not show it. */
    OptionalLong revision() throws InterruptedException {
        try {
            ByteBuffer meta = meta();
            long size = meta.getInt(24);
            long bucket = element(meta.getLong(32) * size, size, BUCKET);
            if (!Arrays.equals(key(bucket, true, BUCKET.length + 1), BUCKET)) {
                return OptionalLong.empty();
            }
            long value = bucket + read(bucket, ELEMENT).getInt(4) + BUCKET.length;
            long root = read(value, Long.BYTES).getLong();
            // The only page of a small bucket follows its header.
            long last = element(root == 0 ? value + HEADER : root * size, size, new byte[] {-1});
            return OptionalLong.of(ByteBuffer.wrap(Arrays.copyOf(key(last, true, Long.BYTES), Long.BYTES))
                    .getLong());
        } catch (IndexOutOfBoundsException _) {
            return OptionalLong.empty();
        }
    }

    /** Returns the one of the first two pages that has the later transaction. */
    private ByteBuffer meta() throws InterruptedException {
        ByteBuffer first = read(0, META);
        if (first.getInt(HEADER) != MAGIC) {
            throw new IndexOutOfBoundsException("not a bbolt database");
        }
        ByteBuffer second = read(first.getInt(24), META);
        return second.getInt(HEADER) == MAGIC && second.getLong(64) > first.getLong(64) ? second : first;
    }

    /** Returns the offset of the leaf element with the highest key that is not above the wanted one. */
    private long element(long root, long pageSize, byte[] wanted) throws InterruptedException {
        long page = root;
        for (int level = 0; level < MOST_LEVELS; level++) {
            ByteBuffer header = read(page, HEADER);
            boolean leaf = (header.getShort(8) & LEAF) != 0;
            long first = page + HEADER;
            long found = first + (Short.toUnsignedLong(header.getShort(10)) - 1) * ELEMENT;
            if (found < first) {
                break;
            }
            while (found > first && Arrays.compareUnsigned(key(found, leaf, wanted.length + 1), wanted) > 0) {
                found -= ELEMENT;
            }
            if (leaf) {
                return found;
            }
            page = read(found, ELEMENT).getLong(8) * pageSize;
        }
        throw new IndexOutOfBoundsException("no element");
    }

    private byte[] key(long element, boolean leaf, int most) throws InterruptedException {
        ByteBuffer fields = read(element, ELEMENT);
        int at = leaf ? Integer.BYTES : 0;
        int length = Math.clamp(fields.getInt(at + Integer.BYTES), 0, most);
        byte[] key = new byte[length];
        read(element + fields.getInt(at), length).get(key);
        return key;
    }

    private ByteBuffer read(long offset, int length) throws InterruptedException {
        if (offset < 0 || offset > Long.MAX_VALUE - length) {
            throw new IndexOutOfBoundsException(offset);
        }
        byte[] bytes = new byte[length];
        for (int at = 0; at < length; at++) {
            long number = (offset + at) / BLOCK;
            byte[] block = known.get(number);
            if (block == null) {
                block = blocks.read(number);
                known.put(number, block);
            }
            bytes[at] = block[(int) ((offset + at) % BLOCK)];
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
