package muster.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.error.UserException;

/**
 * The folder with the programs of one major version of PostgreSQL. On Debian, it is not on the search path.
 *
 * @param path such as {@code /usr/lib/postgresql/15/bin}
 * @param major the major version
 */
public record PostgresFolder(Path path, int major) {

    static final String DEBIAN_PACKAGE = "postgresql";

    /** The folder with all installed versions. */
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

    /**
     * The first version whose pg_rewind accepts a configuration file outside the data directory (PostgreSQL 15,
     * release notes).
     */
    private static final int OLDEST = 15;

    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Returns the newest installed version, if it is supported. */
    static Optional<PostgresFolder> find() {
        return find(VERSIONS).or(() -> onPath(Program.searchPath()));
    }

    /** Fedora and Arch install one version, on the search path. */
    static Optional<PostgresFolder> onPath(String searchPath) {
        return Program.find("postgres", searchPath).flatMap(postgres -> {
            try {
                Path folder = Objects.requireNonNull(postgres.toRealPath().getParent());
                String major = new PostgresFolder(folder, 0).version().replaceFirst("\\D.*", "");
                return major.matches("[0-9]{1,4}") && Integer.parseInt(major) >= OLDEST
                        ? Optional.of(new PostgresFolder(folder, Integer.parseInt(major)))
                        : Optional.empty();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        });
    }

    /** Returns every installed version, oldest first. */
    public static List<PostgresFolder> all() {
        return Stream.concat(all(VERSIONS).stream(), onPath(Program.searchPath()).stream())
                .sorted(Comparator.comparingInt(PostgresFolder::major))
                .toList();
    }

    static Optional<PostgresFolder> find(Path versions) {
        return all(versions).stream()
                .filter(each -> each.major >= OLDEST)
                .max(Comparator.comparingInt(PostgresFolder::major));
    }

    private static List<PostgresFolder> all(Path versions) {
        if (!Files.isDirectory(versions)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(versions)) {
            return all.filter(each -> each.getFileName().toString().matches("[0-9]{1,4}"))
                    .map(each -> new PostgresFolder(
                            each.resolve("bin"),
                            Integer.parseInt(each.getFileName().toString())))
                    .filter(each -> Files.isExecutable(each.path.resolve("postgres")))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the newest installed version.
     *
     * @throws UserException if no supported version is installed; suggests the command that installs one
     */
    static PostgresFolder require() {
        return find().orElseThrow(() -> new UserException(
                LabError.POSTGRES_MISSING.with(OLDEST, VERSIONS),
                Distribution.current().install(DEBIAN_PACKAGE)));
    }

    /**
     * Returns the version from {@code postgres --version}: {@code 15.18}.
     *
     * @throws UserException if the program does not run on this machine
     */
    String version() throws InterruptedException {
        Path postgres = path.resolve("postgres");
        LabProcess.Result result = LabProcess.run(List.of(postgres.toString(), "--version"), LIMIT);
        String[] words = result.describe().split(" ", -1);
        if (!result.ok() || words.length < 3) {
            throw new UserException(
                    LabError.VERSION_UNKNOWN.with(postgres, result.describe()),
                    "check that it is PostgreSQL and runs on this machine");
        }
        return words[2];
    }
}
