package muster.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;

/**
 * The private folder of one restored copy. A locked record in the state directory names it before it exists, so that {@code heal} finds the
 * copy of a killed command, and leaves that of a running one alone.
 */
public final class CopyFolder implements AutoCloseable {
    private static final String PREFIX = "muster-restore-";

    private final Path record;
    private final FileChannel lock;
    private final Path path;
    private boolean kept;

    CopyFolder(StateFolder state, Path parent) throws IOException {
        String name = PREFIX + Long.toHexString(new SecureRandom().nextLong());
        path = parent.toRealPath().resolve(name);
        record = Files.createDirectories(records(state)).resolve(name);
        lock = FileChannel.open(
                record, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        try {
            lock.lock();
            lock.write(UTF_8.encode(path.toString()));
            Files.createDirectory(
                    path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Returns the copies that no running command uses. */
    public static List<Path> left(StateFolder state) throws IOException {
        List<Path> left = new ArrayList<>();
        for (Path record : Files.isDirectory(records(state)) ? BackupFolder.entries(records(state)) : List.<Path>of()) {
            try (FileChannel channel = FileChannel.open(record, StandardOpenOption.WRITE)) {
                if (channel.tryLock() != null) {
                    Optional.of(Path.of(Files.readString(record)))
                            .filter(copy -> copy.endsWith(record.getFileName()))
                            .ifPresent(left::add);
                }
            } catch (NoSuchFileException _) {
                // Its command has just ended.
            }
        }
        return left;
    }

    /**
     * Deletes one of {@link #left}.
     *
     * @throws UserException if a file remains
     */
    public static void remove(StateFolder state, Path copy) {
        remove(records(state).resolve(copy.getFileName()), copy);
    }

    private static void remove(Path record, Path copy) {
        try {
            delete(copy);
            Files.deleteIfExists(record);
        } catch (IOException e) {
            throw UserException.unrecovered(BackupError.COPY_NOT_REMOVED.with(copy, e), "muster heal", e);
        }
    }

    /** A backup may have folders without the permission to write. */
    private static void delete(Path entry) throws IOException {
        if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
            Files.setPosixFilePermissions(entry, PosixFilePermissions.fromString("rwx------"));
            for (Path each : BackupFolder.entries(entry)) {
                delete(each);
            }
        }
        Files.deleteIfExists(entry);
    }

    private static Path records(StateFolder state) {
        return state.path().resolve("restored-copies");
    }

    Path path() {
        return path;
    }

    void keep() {
        kept = true;
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            if (!kept) {
                remove(record, path);
            }
        }
    }
}
