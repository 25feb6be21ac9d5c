package muster.engine.history;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import muster.engine.call.Operation;
import muster.engine.call.RecoveredWrite;
import org.jspecify.annotations.Nullable;

/**
 * The append-only history of calls. The kernel has a call's first line before the call is sent, so a killed Muster loses none.
 * {@link #force} syncs everything to disk.
 *
 * <p>Lines are written to a memory-mapped window of the file, which needs no system call per line and survives the death of the process.
 * The window is first filled with zeros by an ordinary write. So a full disk causes an {@link IOException} there, and not a page fault that
 * kills the process.
 *
 * <p>No {@link FileChannel} stays open, because an interrupted thread that uses a channel closes it for all threads.
 */
public final class HistoryLog implements AutoCloseable {

    private static final int WINDOW_BYTES = 1 << 20;

    private final Path path;
    private final RandomAccessFile file;
    private final Object forcing = new Object();
    private final HistoryLine line = new HistoryLine();
    private final List<MappedByteBuffer> full = new ArrayList<>();
    private long windowStart;
    private MappedByteBuffer window;
    private @Nullable IOException failure;
    private boolean closed;

    private HistoryLog(Path path, RandomAccessFile file) throws IOException {
        this.path = path;
        this.file = file;
        this.window = map(path, file, 0);
    }

    /**
     * Creates a new history.
     *
     * @throws IOException if the file already exists or cannot be written
     */
    public static HistoryLog create(Path path) throws IOException {
        Files.createFile(path);
        return new HistoryLog(path, new RandomAccessFile(path.toFile(), "rw"));
    }

    /**
     * Records a call that is about to be sent. Ignores its outcome fields.
     *
     * @throws IOException if writing fails; the call must not be sent then
     */
    public synchronized void sending(Operation op) throws IOException {
        append(line.sending(op));
    }

    /**
     * Records that a call's client stopped waiting, with the outcome.
     *
     * @throws IOException if writing fails
     */
    public synchronized void done(Operation op) throws IOException {
        append(line.done(op.id(), op.doneNanos(), op.outcome()));
    }

    /**
     * Records a response that arrived after the client had stopped waiting.
     *
     * @throws IOException if writing fails
     */
    public synchronized void late(long op, Operation.Late late) throws IOException {
        append(line.late(op, late.doneNanos(), late.outcome()));
    }

    /**
     * Records a write that was found after recovery.
     *
     * @throws IOException if writing fails
     */
    public synchronized void found(RecoveredWrite found) throws IOException {
        append(line.found(found));
    }

    /**
     * Waits until everything appended so far is on disk.
     *
     * @throws IOException if the sync fails
     */
    public void force() throws IOException {
        synchronized (forcing) {
            List<MappedByteBuffer> dirty;
            synchronized (this) {
                if (closed) {
                    return;
                }
                dirty = new ArrayList<>(full);
                full.clear();
                dirty.add(window);
            }
            dirty.forEach(MappedByteBuffer::force);
            file.getFD().sync();
        }
    }

    @Override
    public void close() throws IOException {
        force();
        synchronized (forcing) {
            synchronized (this) {
                if (!closed) {
                    closed = true;
                    file.setLength(windowStart + window.position());
                    file.getFD().sync();
                    file.close();
                }
            }
        }
    }

    private void append(ByteBuffer bytes) throws IOException {
        if (failure != null) {
            throw new IOException("the history could not be written before", failure);
        }
        if (closed) {
            throw new IOException("the history is closed");
        }
        while (bytes.hasRemaining()) {
            if (!window.hasRemaining()) {
                advance();
            }
            int part = Math.min(window.remaining(), bytes.remaining());
            window.put(window.position(), bytes, bytes.position(), part);
            window.position(window.position() + part);
            bytes.position(bytes.position() + part);
        }
    }

    private void advance() throws IOException {
        try {
            MappedByteBuffer next = map(path, file, windowStart + WINDOW_BYTES);
            full.add(window);
            window = next;
            windowStart += WINDOW_BYTES;
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    private static MappedByteBuffer map(Path path, RandomAccessFile file, long start) throws IOException {
        file.seek(start);
        file.write(new byte[WINDOW_BYTES]);
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                    return channel.map(FileChannel.MapMode.READ_WRITE, start, WINDOW_BYTES);
                } catch (ClosedByInterruptException e) {
                    interrupted |= Thread.interrupted();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
