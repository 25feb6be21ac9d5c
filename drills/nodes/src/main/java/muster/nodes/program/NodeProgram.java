package muster.nodes.program;

import com.fasterxml.jackson.core.JsonFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.cluster.HashRing;
import muster.engine.command.ForeignText;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.member.StoreKind;
import muster.nodes.reference.ReferenceNodes;

/**
 * The command line of a program. Each node runs it in a folder of its own, so words that name files are made absolute.
 *
 * @param command the text for {@code sh}
 * @param label its name in a report, without the user's folders
 * @param files what it must be able to read
 * @param environment all of its variables
 */
public record NodeProgram(String command, String label, List<Path> files, Map<String, String> environment) {
    /** What a program gets of the user's environment, where tokens and passwords often are. */
    private static final List<String> INHERITED = List.of("PATH", "HOME", "TZ");

    private static final Pattern PIECE =
            Pattern.compile("[^\\s'\"\\\\]++|'([^']*+)'|\"((?:\\\\.|[^\"\\\\])*+)\"|\\\\(.)");
    private static final Pattern WORD = Pattern.compile("(?:" + PIECE.pattern() + ")++");
    private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_]\\w*=.*");

    public NodeProgram {
        files = List.copyOf(files);
        environment = Map.copyOf(environment);
    }

    /** Creates a program with the smallest environment. */
    public NodeProgram(String command, String label, List<Path> files) {
        this(command, label, files, Map.of("PATH", "/usr/local/bin:/usr/bin:/bin", "LANG", "C.UTF-8"));
    }

    /**
     * Returns a copy with a few of the user's variables, and with those that the user has added.
     *
     * @param own the user's environment
     * @param added {@code NAME=VALUE}, or the {@code NAME} of one of the user's
     * @throws UserException if one is neither
     */
    public NodeProgram inheriting(Map<String, String> own, List<String> added) {
        Map<String, String> all = new HashMap<>(environment);
        INHERITED.stream()
                .filter(own::containsKey)
                .forEach(name -> all.put(name, Objects.requireNonNull(own.get(name))));
        for (String each : added) {
            String[] parts = each.split("=", 2);
            String value = parts.length > 1 ? parts[1] : own.get(each);
            if (value == null || !ASSIGNMENT.matcher(parts[0] + "=").matches()) {
                throw UserException.usage(
                        NodeError.NO_SUCH_VARIABLE.with(parts[0]),
                        "give --env NAME=VALUE, or export NAME and give --env NAME");
            }
            all.put(parts[0], value);
        }
        return new NodeProgram(command, label, files, all);
    }

    /** Returns the Perl functions that end all processes of a program. */
    public static String reaper() {
        return ShellCommand.resource(NodeProgram.class, "node-reaper.pl").text();
    }

    /**
     * Reads what the user typed.
     *
     * @param folder the directory from which relative paths count
     * @param searchPath the value of {@code PATH}
     * @throws UserException if it names no program that can be executed
     */
    public static NodeProgram of(String typed, Path folder, String searchPath) {
        if (!WORD.matcher(typed).replaceAll("").isBlank()) {
            throw UserException.usage(NodeError.UNCLOSED_QUOTE.with(typed), "close it, as in a shell");
        }
        List<Path> files = new ArrayList<>(Stream.of(searchPath.split(":"))
                .filter(each -> each.startsWith("/"))
                .map(Path::of)
                .toList());
        // A path with spaces is quoted once for the user's shell, and seldom a second time.
        List<String> words = !typed.isBlank() && Files.isRegularFile(folder.resolve(typed))
                ? List.of(ShellCommand.quote(typed))
                : WORD.matcher(typed).results().map(MatchResult::group).toList();
        List<String> command = new ArrayList<>();
        List<String> label = new ArrayList<>();
        for (String word : words) {
            if (label.isEmpty() && ASSIGNMENT.matcher(word).matches()) {
                command.add(word);
                continue;
            }
            String text = unquote(word);
            Optional<Path> file =
                    label.isEmpty() ? Optional.of(executable(text, folder, searchPath)) : argument(text, folder);
            file.ifPresent(found -> files.addAll(List.of(found, Objects.requireNonNullElse(found.getParent(), found))));
            // A class path, or a similar list of files.
            Stream.of(text.split(":"))
                    .filter(part -> part.startsWith("/"))
                    .map(Path::of)
                    .forEach(files::add);
            command.add(file.map(found -> ShellCommand.quote(found.toString())).orElse(word));
            label.add(file.map(Path::getFileName).map(Path::toString).orElse(word));
        }
        if (label.isEmpty()) {
            throw UserException.usage(NodeError.EMPTY_PROGRAM.with(), "give a command line, such as --program ./raft");
        }
        if (label.size() > 1 && label.subList(0, 2).equals(List.of("go", "run"))) {
            throw source(typed);
        }
        return new NodeProgram(String.join(" ", command), ForeignText.line(String.join(" ", label)), files);
    }

    /**
     * Returns Muster's own program for a workload.
     *
     * @throws UserException if there is none
     */
    public static NodeProgram reference(String workload) {
        String name = ReferenceNodes.forWorkload(workload)
                .orElseThrow(() ->
                        UserException.usage(NodeError.NO_REFERENCE_NODE.with(workload), "give yours with --program"));
        return java(StoreKind.REFERENCE + name, ReferenceNodes.class, name);
    }

    /** Returns a program that is a class of this process, with the options for a small JVM. */
    public static NodeProgram java(String label, Class<?> main, String argument) {
        Path runtime = Path.of(System.getProperty("java.home"));
        List<Path> classes = Stream.of(main, ReferenceNodes.class, HashRing.class, JsonFactory.class)
                .map(NodeProgram::location)
                .distinct()
                .toList();
        String command = Stream.of(
                        runtime.resolve("bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-Xmx96m",
                        "-Xlog:disable",
                        "-cp",
                        classes.stream().map(Path::toString).collect(Collectors.joining(":")),
                        main.getName(),
                        argument)
                .map(ShellCommand::quote)
                .collect(Collectors.joining(" "));
        return new NodeProgram(
                command,
                label,
                Stream.concat(Stream.of(runtime), classes.stream()).toList());
    }

    private static Path location(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static String unquote(String word) {
        String text = PIECE.matcher(word)
                .replaceAll(piece -> Matcher.quoteReplacement(
                        Stream.of(piece.group(1), piece.group(2), piece.group(3), piece.group())
                                .filter(Objects::nonNull)
                                .findFirst()
                                .orElseThrow()));
        return word.startsWith("~/") ? System.getenv().getOrDefault("HOME", "~") + text.substring(1) : text;
    }

    private static Path executable(String name, Path folder, String searchPath) {
        Optional<Path> installed = Stream.of(searchPath.split(":"))
                .filter(each -> each.startsWith("/") && !name.contains("/"))
                .map(each -> Path.of(each, name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
        Path file = installed.orElseGet(() -> folder.resolve(name).normalize());
        if (!Files.exists(file)) {
            throw UserException.usage(
                    NodeError.PROGRAM_NOT_FOUND.with(name), "build it (in Go: go build), and give its path");
        }
        if (Files.isDirectory(file) || name.endsWith(".go")) {
            throw source(name);
        }
        if (!Files.isExecutable(file)) {
            throw UserException.usage(
                    NodeError.PROGRAM_NOT_EXECUTABLE.with(name),
                    Suggestion.of("name its interpreter in --program too, or: chmod +x %s", name));
        }
        return file;
    }

    private static UserException source(String name) {
        return UserException.usage(
                NodeError.PROGRAM_IS_SOURCE.with(name),
                "build it (in Go: go build -o node .), and give --program ./node");
    }

    /** A plain word that is also the name of a folder, such as a mode, stays a word. */
    private static Optional<Path> argument(String text, Path folder) {
        Path file = folder.resolve(text).normalize();
        return Files.isRegularFile(file) || ((text.contains("/") || text.equals(".")) && Files.exists(file))
                ? Optional.of(file)
                : Optional.empty();
    }
}
