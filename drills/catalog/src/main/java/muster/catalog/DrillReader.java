package muster.catalog;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.catalog.error.CatalogError;
import muster.engine.application.ProbeSecrets;
import muster.engine.application.ProbeSettings;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.engine.shape.QuantityFormat;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblem;
import muster.engine.yaml.YamlProblems;
import muster.engine.yaml.YamlTree;

/** Reads drills from files. Rejects everything that is not part of the drill format, with its line and column. */
public final class DrillReader {

    /** The file name extension of drills. */
    public static final String ENDING = ".yaml";

    private static final List<String> ENDINGS = List.of(ENDING, ".yml");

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
        String name = nameOf(file).orElse("");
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

    /** Returns the name of a file without {@code .yaml} or {@code .yml}; empty if it has neither. */
    static Optional<String> nameOf(String file) {
        return ENDINGS.stream()
                .filter(file.toLowerCase(Locale.ROOT)::endsWith)
                .map(ending -> file.substring(0, file.length() - ending.length()))
                .findFirst();
    }

    /** Reads a drill that a command has written itself. */
    public static SourcedDrill ofText(String name, String text) {
        return parse(text, Path.of(name + ENDING), name);
    }

    /**
     * Returns a drill with another rate of its load. The text changes too, because a run stores it, and its report is made from that copy.
     *
     * @throws UserException if the drill is not valid at this rate
     */
    public static SourcedDrill withRate(SourcedDrill sourced, int rate) {
        return root(sourced)
                .value("workload")
                .flatMap(workload -> workload.value("rate"))
                .flatMap(old -> replaced(sourced, old, rate + "/s"))
                .orElseThrow(() -> UserException.usage(
                        CatalogError.RATE_NOT_REPLACED.with(sourced.path()),
                        "write it without escapes, such as rate: 200/s"));
    }

    /**
     * Returns a drill that holds its first fault for another time. The text changes too.
     *
     * @throws UserException if the drill has no fault, or is not valid with this time
     */
    public static SourcedDrill withHold(SourcedDrill sourced, Duration hold) {
        return root(sourced).value("timeline").stream()
                .flatMap(timeline -> ((YamlNode.Sequence) timeline).items().stream())
                .flatMap(
                        step -> step
                                .value("inject")
                                .flatMap(inject -> inject.value("for"))
                                .or(() -> step.value("provoke"))
                                .stream())
                .findFirst()
                .flatMap(old -> replaced(sourced, old, QuantityFormat.describe(hold)))
                .orElseThrow(() -> UserException.usage(
                        CatalogError.HOLD_NOT_REPLACED.with(sourced.path()),
                        Suggestion.of("muster drills show %s", sourced.path())));
    }

    /**
     * Returns a drill whose probes have no secrets, for files and pages.
     *
     * @throws UserException if a secret is not in the text as it was read
     */
    public static SourcedDrill withoutSecrets(SourcedDrill sourced) {
        // The longest first, because one URL may be the start of another.
        Map<String, String> shown = new TreeMap<>(Comparator.reverseOrder());
        for (ProbeSettings probe : sourced.drill().probes()) {
            shown.put(probe.url(), ProbeSecrets.hideInUrl(probe.url()));
            probe.headers().forEach(header -> shown.put(header, ProbeSecrets.hideInHeader(header)));
        }
        String text = sourced.text();
        for (Map.Entry<String, String> each : shown.entrySet()) {
            text = text.replace(each.getKey(), each.getValue());
        }
        SourcedDrill hidden = text.equals(sourced.text())
                ? sourced
                : parse(text, sourced.path(), sourced.drill().name());
        if (hidden.drill().probes().stream().anyMatch(probe -> !probe.equals(probe.withoutSecrets()))) {
            throw UserException.usage(
                    CatalogError.SECRET_NOT_HIDDEN.with(sourced.path()),
                    "write it on one line without escapes, or as ${VARIABLE}");
        }
        return hidden;
    }

    /**
     * Returns a drill with another value in a field of its workload. The text changes too.
     *
     * @throws UserException if the file lacks that field, or the drill is not valid with this value
     */
    public static SourcedDrill withField(SourcedDrill sourced, String field, String value) {
        return root(sourced)
                .value("workload")
                .flatMap(workload -> workload.value(field))
                .filter(old -> old instanceof YamlNode.Scalar && value.matches("[\\w./%-]+"))
                .flatMap(old -> {
                    try {
                        return replaced(sourced, old, value);
                    } catch (UserException e) {
                        throw UserException.usage(
                                e.error(), Suggestion.of("give %s another value; the file is unchanged", field));
                    }
                })
                .orElseThrow(() -> UserException.usage(
                        CatalogError.FIELD_NOT_REPLACED.with(sourced.drill().name(), field, value),
                        Suggestion.of("grep -A 1 ^workload: %s", sourced.path())));
    }

    private static YamlNode root(SourcedDrill sourced) {
        return DeprecatedNames.replace(
                YamlTree.read(sourced.text(), new YamlProblems()).orElseThrow());
    }

    /** Empty if the line does not have the value as it was read. */
    private static Optional<SourcedDrill> replaced(SourcedDrill sourced, YamlNode old, String value) {
        String[] lines = sourced.text().split("(?<=\n)|(?<=\r)(?!\n)", -1);
        String line = lines[old.position().line() - 1];
        String text = ((YamlNode.Scalar) old).text();
        int at = line.indexOf(text, line.offsetByCodePoints(0, old.position().column() - 1));
        if (at < 0) {
            return Optional.empty();
        }
        lines[old.position().line() - 1] = line.substring(0, at) + value + line.substring(at + text.length());
        return Optional.of(
                parse(String.join("", lines), sourced.path(), sourced.drill().name()));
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
        YamlProblems problems = new YamlProblems();
        return YamlTree.decode(bytes(path), problems).orElseThrow(() -> refusal(path, problems.inOrder()));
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
