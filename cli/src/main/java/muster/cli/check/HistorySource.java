package muster.cli.check;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import muster.checker.history.HistoryException;
import muster.checker.history.HistoryFormat;
import muster.checker.history.HistoryProblem;
import muster.checker.history.RecordedHistory;
import muster.checker.model.ModelOptions;
import muster.checker.model.ModelledHistory;
import muster.checker.read.HistoryParser;
import muster.cli.context.CliError;
import muster.engine.command.Suggestion;
import muster.engine.error.FileErrors;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import muster.engine.history.RunHistoryReader;
import org.jspecify.annotations.Nullable;

/**
 * A history that the command line names.
 *
 * @param name for messages
 */
public record HistorySource(String name, Path path) {
    /** Finds the history for a word: a file, {@code -} for standard input, the folder of a test or a run, or the name of a run. */
    public static HistorySource of(String word, Supplier<StateFolder> state) {
        if (word.equals("-")) {
            return new HistorySource("standard input", Path.of("/dev/stdin"));
        }
        Path path;
        try {
            path = Path.of(word);
            path = Files.exists(path) ? path : state.get().find(word).path();
        } catch (UserException | InvalidPathException e) {
            throw UserException.usage(
                    CliError.HISTORY_NOT_FOUND.with(word), "name a file, or a run of: muster runs list");
        }
        if (!Files.isDirectory(path)) {
            return new HistorySource(word, path);
        }
        Path folder = path;
        return Stream.of("history.jsonl", "history.edn", "history.json", "history.txt")
                .map(folder::resolve)
                .filter(Files::exists)
                .findFirst()
                .map(file -> new HistorySource(file.toString(), file))
                .orElseThrow(() -> UserException.usage(
                        CliError.FOLDER_WITHOUT_HISTORY.with(word),
                        Suggestion.of("name the files themselves: ls %s", folder)));
    }

    /**
     * Reads the history.
     *
     * @param format null to recognize it
     * @throws UserException if the file cannot be read, or is no valid history for these options
     */
    public ModelledHistory read(@Nullable HistoryFormat format, ModelOptions options) {
        try (InputStream stream = Files.newInputStream(path)) {
            HistoryParser parser = new HistoryParser(stream);
            HistoryFormat taken = format == null ? parser.format() : format;
            return new ModelledHistory(taken == HistoryFormat.MUSTER ? run(parser) : parser.read(taken), options);
        } catch (HistoryException e) {
            String place = e.line() == 0 ? name : name + ":" + e.line();
            throw UserException.usage(CliError.HISTORY_INVALID.with(place, e.getMessage()), remedy(e.problem()));
        } catch (IOException e) {
            String reason = FileErrors.of(e).map(FileErrors::reason).orElse(String.valueOf(e.getMessage()));
            throw UserException.usage(CliError.FILE_INACCESSIBLE.with(name, reason), Suggestion.of("ls -l %s", path));
        }
    }

    /**
     * True if a file starts like a history.
     *
     * @throws IOException if it cannot be read
     */
    public static boolean holdsHistory(Path file) throws IOException {
        try (InputStream stream = Files.newInputStream(file)) {
            new HistoryParser(stream).format();
            return true;
        } catch (HistoryException e) {
            return false;
        }
    }

    @SuppressWarnings(
            "CompileTimeConstant") // Each remedy is a constant of the checker, which does not know this annotation.
    private static Suggestion remedy(HistoryProblem problem) {
        return Suggestion.of(problem.remedy());
    }

    private RecordedHistory run(HistoryParser parser) throws IOException {
        if (parser.format() != HistoryFormat.MUSTER) {
            throw HistoryProblem.SYNTAX.at(
                    1, "the history of a run", parser.format().id());
        }
        if (!Files.isRegularFile(path) || !parser.plain()) {
            throw UserException.usage(
                    CliError.RUN_HISTORY_NOT_PLAIN.with(name), "give the history.jsonl in the run's folder");
        }
        try {
            return RunHistoryReader.read(path);
        } catch (UserException e) {
            throw UserException.usage(e.error(), e.suggestion());
        }
    }
}
