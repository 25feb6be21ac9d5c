package muster.engine.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;

/**
 * Reads a file of checksummed lines one by one, so the memory that it needs depends on the longest line and not on the file. A last line
 * without a line end is dropped, because its writer died while writing it. Any other invalid line is an error. Not thread-safe.
 */
public final class ChecksummedLines implements AutoCloseable {

    private final Path file;
    private final InputStream stream;
    private byte[] bytes = new byte[1 << 16];
    private long start;
    private int from;
    private int to;
    private int next;
    private int end;
    private int number;
    private boolean torn;

    private ChecksummedLines(Path file, InputStream stream) {
        this.file = file;
        this.stream = stream;
    }

    /**
     * Opens a file of checksummed lines.
     *
     * @throws IOException if the file cannot be opened
     */
    public static ChecksummedLines open(Path file) throws IOException {
        return new ChecksummedLines(file, Files.newInputStream(file));
    }

    /**
     * Advances to the next line.
     *
     * @return false at the end of the file
     * @throws UserException if the line is invalid; names file and line
     * @throws IOException if the file cannot be read
     */
    public boolean next() throws IOException {
        int at = next;
        while (true) {
            while (at < end && bytes[at] != '\n') {
                at++;
            }
            if (at < end) {
                break;
            }
            int searched = at - next;
            if (!fill()) {
                torn = hasText(next, end);
                return false;
            }
            at = next + searched;
        }
        number++;
        from = next;
        next = at + 1;
        try {
            to = LineChecksum.check(bytes, from, at);
        } catch (IllegalArgumentException e) {
            throw new UserException(
                    EngineError.LINE_CHANGED.with(file, number, e.getMessage()),
                    "restore the run's folder from a copy; its figures cannot be trusted",
                    e);
        }
        return true;
    }

    /** The JSON object of the current line, without its checksum. */
    public String json() {
        return ConcealedLine.reveal(new String(bytes, from, to - from, StandardCharsets.UTF_8) + "}");
    }

    /** The line's number, from 1. */
    public int number() {
        return number;
    }

    /** True if a last line without a line end was dropped; valid after {@link #next} returned false. */
    public boolean torn() {
        return torn;
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }

    /** The buffer that contains the line. */
    public byte[] bytes() {
        return bytes;
    }

    /** The index in {@link #bytes()} where the line begins. */
    public int from() {
        return from;
    }

    /** The index in {@link #bytes()} where the line's object ends, before its checksum and its closing brace. */
    public int to() {
        return to;
    }

    /** Converts an index in {@link #bytes()} to an offset in the file. */
    public long place(int at) {
        return start + at;
    }

    /** Reads more of the file into the buffer, after the bytes that are not consumed yet. */
    private boolean fill() throws IOException {
        int left = end - next;
        if (next > 0) {
            System.arraycopy(bytes, next, bytes, 0, left);
            start += next;
        } else if (end == bytes.length) {
            bytes = Arrays.copyOf(bytes, bytes.length * 2);
        }
        next = 0;
        end = left;
        int more = stream.read(bytes, end, bytes.length - end);
        if (more < 0) {
            return false;
        }
        end += more;
        return true;
    }

    /** False if only zeros follow: a file that is allocated in advance ends in zeros if its writer died. */
    private boolean hasText(int first, int last) {
        for (int i = first; i < last; i++) {
            if (bytes[i] != 0) {
                return true;
            }
        }
        return false;
    }
}
