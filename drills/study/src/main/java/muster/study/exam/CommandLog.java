package muster.study.exam;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import muster.engine.evidence.TypedCommand;
import muster.engine.json.Json;

/**
 * The commands that somebody types in Muster's shells on a site during an exam or a practice. The file is on the machine of that person and
 * exists only meanwhile. Several processes can add commands.
 *
 * @param file has one command on each line
 */
public record CommandLog(Path file) {

    /** Starts an empty log. */
    public void begin() {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** True if commands are recorded now. */
    public boolean begun() {
        return Files.exists(file);
    }

    /** Adds a command, if commands are recorded now. */
    public void add(TypedCommand command) {
        try {
            Files.writeString(file, Json.write(command) + "\n", StandardOpenOption.APPEND);
        } catch (NoSuchFileException e) {
            // The exam or the practice is over, and the shell is still open.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the commands since a time, in their order; none if nothing was recorded. */
    public List<TypedCommand> since(Instant start) {
        try {
            return begun()
                    ? Files.readAllLines(file).stream()
                            .map(line -> Json.read(TypedCommand.class, line))
                            .filter(command -> !command.at().isBefore(start))
                            .toList()
                    : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes the log. Commands are no longer recorded. */
    public void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
