package muster.engine.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.json.Json;

/**
 * The log of one procedure: a checksummed line per step, in a folder of its own. After a crash it shows which steps a killed Muster did not
 * complete.
 *
 * @param <L> the type of a line
 */
public final class StepLog<L> implements AutoCloseable {

    private static final String FILE = "journal.jsonl";

    private final Path folder;
    private final List<L> lines;
    private final ChecksummedLog file;

    private StepLog(Path folder, List<L> lines) throws IOException {
        this.folder = folder;
        this.lines = lines;
        this.file = ChecksummedLog.open(folder.resolve(FILE));
    }

    /**
     * Finds the first procedure, by name, that was started and not completed; empty if there is none.
     *
     * @param root the folder of all procedures of that kind
     * @param kind the type of a line
     * @param open tests the lines of a procedure, of which there is at least one; true if the procedure matches and is not completed
     * @throws UserException if a line was modified after it was written
     */
    public static <L> Optional<StepLog<L>> unfinished(Path root, Class<L> kind, Predicate<List<L>> open) {
        try {
            for (Path folder : folders(root)) {
                List<L> lines = read(folder, kind);
                if (!lines.isEmpty() && open.test(lines)) {
                    return Optional.of(new StepLog<>(folder, lines));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the lines of every procedure that has any, sorted by the name of its folder.
     *
     * @param root the folder of all procedures of that kind
     * @param kind the type of a line
     * @throws UserException if a line was modified after it was written
     */
    public static <L> List<List<L>> all(Path root, Class<L> kind) {
        List<List<L>> all = new ArrayList<>();
        try {
            for (Path folder : folders(root)) {
                all.add(read(folder, kind));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all.stream().filter(lines -> !lines.isEmpty()).toList();
    }

    private static List<Path> folders(Path root) throws IOException {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(root)) {
            return folders.filter(each -> Files.exists(each.resolve(FILE)))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Starts a new log.
     *
     * @param folder the log's own folder, which this method creates
     * @param begun the first line
     * @throws UserException if the log cannot be written; the procedure must not change anything then
     */
    public static <L> StepLog<L> begin(Path folder, L begun) {
        try {
            Files.createDirectories(folder);
            StepLog<L> steps = new StepLog<>(folder, new ArrayList<>());
            steps.write(begun);
            return steps;
        } catch (IOException e) {
            throw new UserException(
                    EngineError.STEP_LOG_NOT_CREATED.with(folder, e),
                    "free disk space there, or set MUSTER_STATE_HOME to another folder",
                    e);
        }
    }

    /** The folder of this log. */
    public Path folder() {
        return folder;
    }

    /** Returns the lines of one type, oldest first. */
    public <K extends L> List<K> all(Class<K> kind) {
        return lines.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /**
     * Writes a line; it is on disk when this returns.
     *
     * @throws UserException if the line cannot be written; the announced step must not begin then
     */
    public void append(L line) {
        try {
            write(line);
        } catch (IOException e) {
            throw new UserException(
                    EngineError.FILE_NOT_WRITTEN.with(folder.resolve(FILE), e),
                    Suggestion.of("free disk space there: df -h %s", folder),
                    e);
        }
    }

    private void write(L line) throws IOException {
        file.append(Json.write(line));
        lines.add(line);
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <L> List<L> read(Path folder, Class<L> kind) throws IOException {
        List<L> lines = new ArrayList<>();
        for (String json : ChecksummedLog.read(folder.resolve(FILE)).lines()) {
            lines.add(Json.read(kind, json));
        }
        return lines;
    }
}
