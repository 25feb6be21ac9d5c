package muster.postgres.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.LongStream;
import muster.engine.error.UserException;
import muster.postgres.error.PostgresError;

/**
 * A hash table of numbers with linear probing (Knuth, The Art of Computer Programming, volume 3, section 6.4, algorithm L) in a temporary file. The
 * kernel keeps as much of it in memory as there is room for. The file is in the JVM's folder for temporary files, and is gone when the process ends,
 * however it ends. Several threads may read it, but only one may use it while it changes.
 */
public final class DiskTable implements AutoCloseable {

    private static final int FIRST_SLOTS = 256;
    private static final int BUFFER_BYTES = 1 << 16;

    /** Fibonacci hashing: 2^64 divided by the golden ratio. */
    private static final long SPREAD = 0x9e3779b97f4a7c15L;

    private final int width;
    private long slots = FIRST_SLOTS;
    private long size;
    private Arena arena = Arena.ofShared();
    private MemorySegment numbers;

    /**
     * Creates an empty table.
     *
     * @param values how many numbers each key has; 0 for a set of keys
     * @throws UserException if there is no room for the file
     */
    public DiskTable(int values) {
        this.width = values + 1;
        this.numbers = create(arena, slots);
    }

    /** True if the table has a key. */
    public boolean contains(long key) {
        return at(find(key)) != 0;
    }

    /**
     * Returns one of a key's numbers; 0 if the table does not have the key.
     *
     * @param value the number's index, from 0
     */
    public long get(long key, int value) {
        long place = find(key);
        return at(place) == 0 ? 0 : at(place + 1 + value);
    }

    /**
     * Adds a key, or replaces its numbers.
     *
     * @param key any number but 0
     * @param values as many numbers as the constructor was told
     * @throws UserException if there is no room for a larger file
     */
    public void put(long key, long... values) {
        if (key == 0 || values.length != width - 1) {
            throw new IllegalArgumentException("key %d with %d values".formatted(key, values.length));
        }
        long place = find(key);
        if (at(place) == 0) {
            // Searches become long in a table that is nearly full.
            if (size >= slots / 2) {
                grow();
                place = find(key);
            }
            size++;
        }
        set(place, key);
        for (int i = 0; i < values.length; i++) {
            set(place + 1 + i, values[i]);
        }
    }

    /** Returns the number of keys. */
    public long size() {
        return size;
    }

    /** Returns all keys, in no particular order. The table must not change until the last one is read. */
    public LongStream keys() {
        return LongStream.range(0, slots).map(slot -> at(slot * width)).filter(key -> key != 0);
    }

    @Override
    public void close() {
        arena.close();
    }

    /** Returns the place of a key, or the free place for it. */
    private long find(long key) {
        long slot = (key * SPREAD) >>> (Long.numberOfLeadingZeros(slots) + 1);
        while (at(slot * width) != 0 && at(slot * width) != key) {
            slot = (slot + 1) % slots;
        }
        return slot * width;
    }

    private long at(long place) {
        return numbers.getAtIndex(ValueLayout.JAVA_LONG, place);
    }

    private void set(long place, long number) {
        numbers.setAtIndex(ValueLayout.JAVA_LONG, place, number);
    }

    private void grow() {
        Arena larger = Arena.ofShared();
        MemorySegment copy = create(larger, slots * 2);
        MemorySegment old = numbers;
        long places = slots * width;
        numbers = copy;
        slots *= 2;
        for (long from = 0; from < places; from += width) {
            long key = old.getAtIndex(ValueLayout.JAVA_LONG, from);
            if (key != 0) {
                MemorySegment.copy(old, from * Long.BYTES, copy, find(key) * Long.BYTES, (long) width * Long.BYTES);
            }
        }
        arena.close();
        arena = larger;
    }

    private MemorySegment create(Arena owner, long count) {
        try {
            Path file = Files.createTempFile("muster-", ".table");
            // On Unix, the file has no name any more once it is open.
            try (FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
                long bytes = count * width * Long.BYTES;
                // A write to a mapped file that has no room on the disk ends the process.
                for (long written = 0; written < bytes; ) {
                    written += channel.write(ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, bytes - written)));
                }
                return channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes, owner);
            }
        } catch (IOException e) {
            owner.close();
            throw new UserException(
                    PostgresError.TEMPORARY_FILE_NOT_WRITTEN.with(System.getProperty("java.io.tmpdir"), e),
                    "free disk space there, or use another folder: export TMPDIR=FOLDER",
                    e);
        }
    }
}
