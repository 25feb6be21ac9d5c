package muster.engine.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.json.Json;

/** The stored runs of {@code muster backup verify}. They lie beside those of the drills, and have a report but no journal. */
public record BackupRuns(StateFolder state) {
    /** Stands in a run's name where that of a drill would. */
    public static final String NAME = "backup-verify";

    /** Creates the folder of a new run. */
    public RunFolder create(Instant started) throws IOException {
        Path parent = Files.createDirectories(state.runs().resolve(NAME));
        String time = started.truncatedTo(ChronoUnit.SECONDS).toString().replace(':', '-');
        for (int turn = 1; ; turn++) {
            try {
                return new RunFolder(Files.createDirectory(parent.resolve(turn == 1 ? time : time + "-" + turn)));
            } catch (FileAlreadyExistsException _) {
                // Another run began in the same second.
            }
        }
    }

    /** Returns the folder of a run. */
    public RunFolder folder(BackupReport report) {
        return new RunFolder(state.runs().resolve(report.run()));
    }

    /**
     * Reads the report of a run.
     *
     * @throws IllegalArgumentException if it is damaged
     */
    public static BackupReport read(RunFolder run) throws IOException {
        return Json.read(BackupReport.class, Files.readString(run.report("json")));
    }

    /** Returns the readable reports, newest first. */
    public List<BackupReport> all() {
        Path parent = state.runs().resolve(NAME);
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(parent)) {
            return folders.filter(folder -> !Files.isSymbolicLink(folder))
                    .flatMap(BackupRuns::readable)
                    .sorted(Comparator.comparing(BackupReport::started).reversed())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<BackupReport> readable(Path folder) {
        try {
            return Stream.of(read(new RunFolder(folder)));
        } catch (IOException | IllegalArgumentException _) {
            // The history names such a run. It must not stop the next one.
            return Stream.empty();
        }
    }

    /** Finds a run by a name as {@link StateFolder#find} takes it. {@code latest} is one of these only if no drill ran since. */
    public Optional<BackupReport> find(String name) {
        return all().stream()
                .filter(report -> name.equals(NAME)
                        || name.equals(NAME + "/latest")
                        || ("/" + report.run()).endsWith("/" + name)
                        || (name.equals("latest") && followsAllDrills(report)))
                .findFirst();
    }

    private boolean followsAllDrills(BackupReport report) {
        return state.all().stream()
                .allMatch(drill -> drill.path()
                                .getFileName()
                                .compareTo(folder(report).path().getFileName())
                        < 0);
    }
}
