package muster.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Consumer;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;

/**
 * The lock that a command holds while it starts or stops the lab, so that two commands never do so at the same
 * time. The kernel releases it when the process ends.
 */
public final class LabLock implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final FileChannel channel;

    private LabLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Acquires the lock, and waits while another command holds it.
     *
     * @param progress receives a message if the lock is not free
     * @throws UserException if another command holds it for more than 30 s
     */
    public static LabLock take(LabFolder folder, Consumer<String> progress) throws InterruptedException {
        Path file = folder.lock();
        FileChannel channel = open(folder, file);
        boolean taken = false;
        try {
            boolean announced = false;
            long giveUp = System.nanoTime() + LIMIT.toNanos();
            while (tryLock(channel) == null) {
                if (System.nanoTime() > giveUp) {
                    throw new UserException(
                            LabError.LAB_LOCKED.with(LIMIT.toSeconds()),
                            Suggestion.of("fuser -v %s shows which", file));
                }
                if (!announced) {
                    progress.accept("waiting for another command that changes the lab");
                    announced = true;
                }
                Thread.sleep(PAUSE);
            }
            taken = true;
            return new LabLock(channel);
        } catch (IOException e) {
            throw folder.unwritable(e);
        } finally {
            if (!taken) {
                new LabLock(channel).close();
            }
        }
    }

    private static FileChannel open(LabFolder folder, Path file) {
        try {
            Files.createDirectories(file.getParent());
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            // Another thread of this process holds the lock.
            return null;
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
