package muster.kubernetes.recover;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the end of a file of a member's write-ahead log, for a member that does not respond. The format is
 * that of etcd (etcd-io/etcd, {@code server/storage/wal}): each frame consists of a 64-bit length and a
 * {@code walpb.Record}, which may contain a {@code raftpb.Entry}.
 */
final class WriteAheadLog {

    private static final long LENGTH_BITS = 0x00FF_FFFF_FFFF_FFFFL;
    private static final int ENTRY = 2;

    /** The term and the index of an entry. */
    record End(long term, long index) {}

    private byte[] rest = {};
    private boolean complete;
    private @Nullable End end;

    /** Returns the last entry that was read; empty if there is none. */
    Optional<End> end() {
        return Optional.ofNullable(end);
    }

    /** Returns whether the written part of the file was read completely. */
    boolean complete() {
        return complete;
    }

    /**
     * Reads the next part of the file.
     *
     * @param part the part, compressed with gzip and encoded in base64
     * @throws IllegalArgumentException if it is not base64
     */
    void read(String part) {
        try (GZIPInputStream packed =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(part)))) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            bytes.writeBytes(rest);
            packed.transferTo(bytes);
            read(bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** etcd preallocates its files. A frame with the length 0 marks the end of the written part. */
    private void read(byte[] part) {
        ByteBuffer bytes = ByteBuffer.wrap(part).order(ByteOrder.LITTLE_ENDIAN);
        int begin = 0;
        while (bytes.remaining() >= Long.BYTES) {
            long word = bytes.getLong();
            long length = word & LENGTH_BITS;
            int padding = word < 0 ? (int) (word >>> 56) & 7 : 0;
            if (length == 0) {
                complete = true;
                return;
            }
            if (length + padding > bytes.remaining()) {
                break;
            }
            record(bytes.slice(bytes.position(), Math.toIntExact(length)));
            bytes.position(bytes.position() + Math.toIntExact(length) + padding);
            begin = bytes.position();
        }
        rest = Arrays.copyOfRange(part, begin, part.length);
    }

    private void record(ByteBuffer record) {
        long type = 0;
        ByteBuffer data = null;
        while (record.hasRemaining()) {
            long tag = number(record);
            if ((tag & 7) == 2) {
                data = readLengthDelimited(record);
            } else if (tag == 8) {
                type = number(record);
            } else {
                number(record);
            }
        }
        if (type == ENTRY && data != null) {
            entry(data);
        }
    }

    /**
     * An entry replaces all earlier entries with the same or a higher index. The last entry in the file is
     * therefore the last one of the log.
     */
    private void entry(ByteBuffer entry) {
        long term = 0;
        long index = 0;
        while (entry.hasRemaining()) {
            long tag = number(entry);
            if ((tag & 7) == 2) {
                readLengthDelimited(entry);
            } else if (tag == 16) {
                term = number(entry);
            } else if (tag == 24) {
                index = number(entry);
            } else {
                number(entry);
            }
        }
        end = new End(term, index);
    }

    private static ByteBuffer readLengthDelimited(ByteBuffer message) {
        int length = Math.toIntExact(number(message));
        ByteBuffer piece = message.slice(message.position(), length);
        message.position(message.position() + length);
        return piece;
    }

    private static long number(ByteBuffer message) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = message.get();
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
