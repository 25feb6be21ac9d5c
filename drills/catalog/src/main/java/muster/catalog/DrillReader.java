package muster.catalog;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.catalog.yaml.YamlNode;
import muster.catalog.yaml.YamlPosition;
import muster.catalog.yaml.YamlProblem;
import muster.catalog.yaml.YamlProblems;
import muster.catalog.yaml.YamlTree;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;

/** Reads drills from files. Rejects everything that is not part of the drill format, with its line and column. */
public final class DrillReader {

    /** The file name extension of drills. */
    public static final String ENDING = ".yaml";

    static final Pattern NAME = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*");

    private static final int SIZE_LIMIT = 64 * 1_024;

    private static final int SHOWN_LIMIT = 10;

    private DrillReader() {}

    /**
     * Reads a drill, whose name is that of its file.
     *
     * @throws UserException a usage error if the file does not exist, has an invalid name or is not a valid drill,
     *     with one line for each of the first ten problems; another error if the file cannot be read
     */
    public static SourcedDrill read(Path path) {
        String file = String.valueOf(path.getFileName());
        String name = file.endsWith(ENDING) ? file.substring(0, file.length() - ENDING.length()) : "";
        if (!NAME.matcher(name).matches()) {
            throw UserException.usage(
                    CatalogError.INVALID_DRILL_FILE_NAME.with(path, ENDING), "rename it, such as my-drill" + ENDING);
        }
        return read(path, name);
    }

    /**
     * Reads a drill with another name than that of its file, such as the copy that a run stores.
     *
     * @throws UserException for the same reasons as {@link #read(Path)}
     */
    public static SourcedDrill read(Path path, String name) {
        return parse(text(path), path, name);
    }

    /**
     * Returns a drill with another rate of its load. The text changes too, because a run stores it, and its report is made from that copy.
     *
     * @throws UserException if the drill is not valid at this rate
     */
    public static SourcedDrill withRate(SourcedDrill sourced, int rate) {
        String text = sourced.text();
        String old = sourced.drill().workload().ratePerSecond() + "/s";
        // A title or a comment may name the rate as well.
        for (int at = text.indexOf(old); at >= 0; at = text.indexOf(old, at + 1)) {
            String changed = text.substring(0, at) + rate + "/s" + text.substring(at + old.length());
            SourcedDrill candidate =
                    parse(changed, sourced.path(), sourced.drill().name());
            if (candidate.drill().workload().ratePerSecond() == rate) {
                return candidate;
            }
        }
        throw UserException.usage(
                CatalogError.RATE_NOT_REPLACED.with(sourced.path()), "write it without escapes, such as rate: 200/s");
    }

    private static SourcedDrill parse(String text, Path path, String name) {
        YamlProblems problems = new YamlProblems();
        Optional<Drill> drill = YamlTree.read(text, problems)
                .flatMap(root -> drill(root, problems))
                .map(unnamed -> unnamed.apply(name));
        if (problems.count() > 0 || drill.isEmpty()) {
            throw refusal(path, problems.inOrder());
        }
        return new SourcedDrill(drill.get(), text, path);
    }

    private static Optional<Function<String, Drill>> drill(YamlNode root, YamlProblems problems) {
        return DrillSyntax.SHAPE.read(DeprecatedNames.replace(root), "a drill", problems);
    }

    private static String text(Path path) {
        byte[] bytes = bytes(path);
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        CoderResult result = decoder.decode(in, out, true);
        String text = out.flip().toString();
        if (result.isError()) {
            YamlPosition position = YamlPosition.after(text, text.length());
            throw refusal(
                    path, List.of(new YamlProblem(position, "this is not UTF-8: save the file in that encoding")));
        }
        return text;
    }

    private static byte[] bytes(Path path) {
        if (!Files.exists(path)) {
            throw UserException.usage(CatalogError.NO_SUCH_FILE.with(path), "muster drills");
        }
        if (!Files.isRegularFile(path)) {
            throw UserException.usage(CatalogError.NOT_A_FILE.with(path), "muster drills");
        }
        try {
            if (Files.size(path) > SIZE_LIMIT) {
                throw UserException.usage(CatalogError.FILE_TOO_LARGE.with(path, SIZE_LIMIT), "muster drills");
            }
            return Files.readAllBytes(path);
        } catch (IOException e) {
            throw new UserException(
                    CatalogError.FILE_UNREADABLE.with(path, e),
                    Suggestion.of("check its permissions: ls -l %s", path),
                    e);
        }
    }

    private static UserException refusal(Path path, List<YamlProblem> problems) {
        String lines = problems.stream()
                .limit(SHOWN_LIMIT)
                .map(problem -> "%s:%s: %s".formatted(path, problem.position(), problem.text()))
                .collect(Collectors.joining("\n"));
        int more = problems.size() - SHOWN_LIMIT;
        return UserException.usage(
                CatalogError.INVALID_DRILL.with(more > 0 ? "%s\n%s: and %d more".formatted(lines, path, more) : lines),
                Suggestion.of("correct the file, then: muster plan %s", path));
    }
}
