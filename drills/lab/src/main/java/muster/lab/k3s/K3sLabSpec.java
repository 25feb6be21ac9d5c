package muster.lab.k3s;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.lab.LabError;
import muster.lab.Requirements;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a K3s cluster on this machine.
 *
 * @param servers the number of servers: 1 or 3
 * @param program the absolute path of the {@code k3s} program
 * @param images the absolute paths of image archives, which are copied to {@code agent/images} of each server
 *     (docs.k3s.io, Air-Gap Install)
 */
public record K3sLabSpec(int servers, Path program, List<Path> images) {

    private static final String COMMAND = "k3s";

    public K3sLabSpec {
        images = List.copyOf(images);
    }

    /**
     * Creates a specification from the command line's options.
     *
     * @param program null for the program on the search path
     * @param images a folder with image archives; null for none
     * @throws UserException if the number of servers is not supported, or if a file does not exist
     */
    public static K3sLabSpec of(int servers, @Nullable Path program, @Nullable Path images) {
        requireServers(servers);
        return new K3sLabSpec(servers, program == null ? onSearchPath() : given(program), archives(images));
    }

    /** Returns the command that starts the cluster. */
    static ShellCommand command(int servers) {
        return ShellCommand.of("muster", "lab", "up", "--k3s", String.valueOf(servers));
    }

    private static void requireServers(int servers) {
        if (servers != 1 && servers != 3) {
            throw UserException.usage(LabError.INVALID_K3S_COUNT.with(servers), Suggestion.of("%s", command(3)));
        }
    }

    private static Path onSearchPath() {
        return Stream.of(Requirements.searchPath().split(":", -1))
                .filter(folder -> folder.startsWith("/"))
                .map(folder -> Path.of(folder, COMMAND))
                .filter(K3sLabSpec::isProgram)
                .findFirst()
                .orElseThrow(() -> new UserException(
                        LabError.K3S_MISSING.with(),
                        Suggestion.of(
                                "download it as https://docs.k3s.io/installation/airgap says, then: %s --k3s-program FILE",
                                command(3))));
    }

    private static Path given(Path program) {
        Path absolute = program.toAbsolutePath().normalize();
        if (!Files.exists(absolute)) {
            throw new UserException(
                    LabError.NO_K3S_FILE.with(absolute), "download it as https://docs.k3s.io/installation/airgap says");
        }
        if (!isProgram(absolute)) {
            throw new UserException(
                    LabError.NOT_EXECUTABLE.with(absolute), "use the path of the k3s program, then: chmod +x FILE");
        }
        return absolute;
    }

    private static boolean isProgram(Path path) {
        return Files.isRegularFile(path) && Files.isExecutable(path);
    }

    private static List<Path> archives(@Nullable Path folder) {
        if (folder == null) {
            return List.of();
        }
        if (!Files.isDirectory(folder)) {
            throw new UserException(LabError.NO_IMAGES_FOLDER.with(folder), "use the folder with K3s's image archive");
        }
        try (Stream<Path> files = Files.list(folder.toAbsolutePath())) {
            List<Path> found = files.filter(file -> file.toString().matches(".*\\.tar(\\.gz|\\.zst)?"))
                    .sorted()
                    .toList();
            if (found.isEmpty()) {
                throw new UserException(
                        LabError.NO_IMAGES.with(folder),
                        "download k3s-airgap-images-amd64.tar.zst from the release of your k3s program");
            }
            return found;
        } catch (IOException e) {
            throw new UserException(
                    LabError.IMAGES_UNREADABLE.with(folder, e), "use the folder with K3s's image archive", e);
        }
    }
}
