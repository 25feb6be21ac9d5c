package muster.engine.run.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import muster.engine.json.FormatVersion;
import muster.engine.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * The record of the data that a run writes into a store. It is created before the first key is written, and deleted after all keys are
 * verified as deleted. The run holds a lock on the file, which the kernel releases when the process ends, for whatever reason. So a record
 * without a lock refers to keys that were left behind.
 */
public final class WorkloadRecord implements AutoCloseable {

    private final Path file;
    private final RandomAccessFile open;
    private final KeyLocation location;

    private WorkloadRecord(Path file, RandomAccessFile open, KeyLocation location) {
        this.file = file;
        this.open = open;
        this.location = location;
    }

    /**
     * The location of the keys.
     *
     * @param run the run that wrote them
     * @param site the site's name
     * @param instanceId the instance of the site
     * @param store the store's name
     * @param part the group of servers within the site, as {@link muster.engine.cluster.Site#group}; null if the site has only one group
     */
    @FormatVersion(1)
    public record KeyLocation(
            String run,
            String site,
            @JsonProperty("incarnation") String instanceId,
            String store,
            @Nullable String part) {}

    /**
     * Creates the record for a run that is about to write.
     *
     * @throws UserException if it cannot be written; the run must not write any keys then
     */
    public static WorkloadRecord begin(StateFolder state, KeyLocation location) {
        Path file =
                state.workloads().resolve("%s.%s.json".formatted(location.run().replace('/', '@'), location.store()));
        try {
            Files.createDirectories(state.workloads());
            RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw");
            boolean noted = false;
            try {
                if (lock(open) == null) {
                    throw new UserException(EngineError.RUN_DATA_LOCKED.with(file), "start again in a second");
                }
                // A channel would fail here after Ctrl-C, as if the file were broken.
                open.write((Json.write(location) + "\n").getBytes(StandardCharsets.UTF_8));
                open.getFD().sync();
                noted = true;
                return new WorkloadRecord(file, open, location);
            } finally {
                if (!noted) {
                    open.close();
                }
            }
        } catch (IOException e) {
            throw unusable(file, e);
        }
    }

    /**
     * Returns the records of ended runs, sorted by name. Each stays locked until it is closed.
     *
     * @throws UserException if a record cannot be read
     */
    public static List<WorkloadRecord> in(StateFolder state) {
        if (!Files.isDirectory(state.workloads())) {
            return List.of();
        }
        List<WorkloadRecord> workloadRecord = new ArrayList<>();
        try (Stream<Path> files = Files.list(state.workloads())) {
            for (Path file : files.sorted().toList()) {
                left(file).ifPresent(workloadRecord::add);
            }
        } catch (IOException e) {
            throw unusable(state.workloads(), e);
        }
        return workloadRecord;
    }

    /** The location of the keys. */
    public KeyLocation note() {
        return location;
    }

    /** Deletes the record, because the keys or their store no longer exist. */
    public void forget() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw unusable(file, e);
        }
    }

    /** Releases the lock on the record. The file remains unless {@link #forget} was called. */
    @Override
    public void close() {
        try {
            open.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<WorkloadRecord> left(Path file) throws IOException {
        RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw");
        boolean taken = false;
        try {
            if (lock(open) == null) {
                return Optional.empty();
            }
            byte[] content = new byte[Math.toIntExact(open.length())];
            open.readFully(content);
            String text = new String(content, StandardCharsets.UTF_8);
            if (!text.endsWith("\n")) {
                // Its writer died before the file was complete, and so before it wrote the first key.
                Files.deleteIfExists(file);
                return Optional.empty();
            }
            KeyLocation location = Json.read(KeyLocation.class, text.strip());
            taken = true;
            return Optional.of(new WorkloadRecord(file, open, location));
        } catch (IllegalArgumentException e) {
            throw unusable(file, e);
        } finally {
            if (!taken) {
                open.close();
            }
        }
    }

    private static @Nullable FileLock lock(RandomAccessFile open) throws IOException {
        try {
            return open.getChannel().tryLock();
        } catch (OverlappingFileLockException e) {
            // Another thread of this process holds the lock.
            return null;
        }
    }

    private static UserException unusable(Path file, Exception cause) {
        return new UserException(
                EngineError.RUN_DATA_UNREADABLE.with(file, cause.getMessage()),
                "make the folder writable and free space there; delete the file if it is damaged",
                cause);
    }
}
