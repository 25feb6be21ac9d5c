package muster.cli;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** A state folder that the first version wrote: two recorded runs, a ledger with an open fault, and two sites. */
final class RecordedState {

    /** A run on etcd. */
    static final String ETCD_RUN = "small/2026-12-18T16-07-18Z";

    /** A run on PostgreSQL. */
    static final String POSTGRES_RUN = "smallpg/2026-12-18T16-08-44Z";

    private RecordedState() {}

    /** Adds one run each of four client programs, which version 0.2.0 recorded. */
    static void addProgramRuns(Path state) throws Exception {
        unpack("program-runs.zip", state);
    }

    /** Adds five outages that version 0.2.0 recorded at a load of about 20 on two cores. */
    static void addBusyRuns(Path state) throws Exception {
        unpack("busy-runs.zip", state);
    }

    private static void unpack(String name, Path state) throws Exception {
        URI zip = Objects.requireNonNull(RecordedState.class.getResource(name)).toURI();
        try (FileSystem runs = FileSystems.newFileSystem(Path.of(zip))) {
            copy(runs.getPath("/"), state);
        }
    }

    static void copyTo(Path state) throws Exception {
        URI recorded = Objects.requireNonNull(RecordedState.class.getResource("state-1"))
                .toURI();
        copy(Path.of(recorded), state);
    }

    /** Copies the runs to the folder that {@code MUSTER_KEEP_RUNS} names, if any, for {@link EveryRunTest}. */
    static void keepRuns(Path state) throws IOException {
        String kept = System.getenv("MUSTER_KEEP_RUNS");
        if (kept != null && Files.isDirectory(state.resolve("runs"))) {
            copy(state.resolve("runs"), Path.of(kept));
        }
    }

    static void copy(Path recorded, Path state) throws IOException {
        try (Stream<Path> files = Files.walk(recorded)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = state.resolve(recorded.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }
}
