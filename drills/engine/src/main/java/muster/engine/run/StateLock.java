package muster.engine.run;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import org.jspecify.annotations.Nullable;

/**
 * The lock of a state directory. Only the process that holds it may inject or recover faults. The kernel releases it when that process
 * ends, for whatever reason.
 */
public final class StateLock implements AutoCloseable {

    private final RandomAccessFile file;

    private StateLock(RandomAccessFile file) {
        this.file = file;
    }

    /**
     * Takes the lock.
     *
     * @param who the description of the holder that other users see
     * @throws UserException if another process holds it
     */
    public static StateLock take(StateFolder state, String who) {
        try {
            Files.createDirectories(state.path());
            Optional<StateLock> taken = open(state);
            if (taken.isEmpty()) {
                throw new UserException(
                        EngineError.ANOTHER_DRILL_RUNS.with(state.path(), holder(state)),
                        "wait until it ends, or stop it: muster halt \"why\"");
            }
            StateLock lock = taken.get();
            lock.note(who);
            return lock;
        } catch (IOException e) {
            throw new UserException(
                    EngineError.STATE_NOT_LOCKED.with(state.drillLock(), e),
                    "make it writable, or set MUSTER_STATE_HOME to another folder",
                    e);
        }
    }

    /** Writes the holder's description. A full disk is no error here, because open faults must be recovered even then. */
    private void note(String who) {
        try {
            file.setLength(0);
            file.write((who + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // Only the kernel's lock matters.
        }
    }

    /** Returns the holder; empty if there is none. */
    public static Optional<String> heldBy(StateFolder state) {
        if (!Files.exists(state.drillLock())) {
            return Optional.empty();
        }
        try {
            Optional<StateLock> free = open(state);
            if (free.isEmpty()) {
                return Optional.of(holder(state));
            }
            free.get().close();
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<StateLock> open(StateFolder state) throws IOException {
        RandomAccessFile file = new RandomAccessFile(state.drillLock().toFile(), "rw");
        boolean taken = false;
        try {
            taken = tryLock(file) != null;
            return taken ? Optional.of(new StateLock(file)) : Optional.empty();
        } finally {
            if (!taken) {
                file.close();
            }
        }
    }

    private static @Nullable FileLock tryLock(RandomAccessFile file) throws IOException {
        try {
            return file.getChannel().tryLock();
        } catch (OverlappingFileLockException e) {
            // Another thread of this process holds the lock.
            return null;
        }
    }

    private static String holder(StateFolder state) throws IOException {
        return Files.readString(state.drillLock()).strip();
    }
}
