package muster.telemetry.alerts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.command.ForeignText;
import muster.engine.storage.Folders;
import muster.engine.yaml.YamlNode;
import muster.telemetry.prometheus.RunPrometheus;

/**
 * Asks the installed promtool whether Prometheus would load rules. It knows neither manifests nor what is newer than itself, so it gets the groups
 * of each document without these, with every value on its own line of the file.
 */
final class PromtoolCheck {

    /** The keys of a group that only Prometheus 3 or the Prometheus Operator knows. */
    private static final Set<String> NEWER_KEYS = Set.of("labels", "query_offset", "partial_response_strategy");

    private static final Pattern ERROR = Pattern.compile(
            "(?m)^(?<number>\\d+)\\.yaml: (?<yaml>yaml: (?<types>unmarshal errors:\\s+)?)?(?:0:0: |(?:line )?(?<line>\\d+):(?:\\d+:)? )?(?<problem>.*)");

    private final List<Input> inputs = new ArrayList<>();

    /** @param original true for the file's own text, of which only the syntax counts */
    private record Input(Path file, String text, boolean original) {}

    /** Adds a mapping with the key {@code groups}. */
    void addGroups(Path file, YamlNode owner) {
        Writer writer = new Writer();
        writer.write(owner, "");
        inputs.add(new Input(file, writer.text.toString(), false));
    }

    /** Adds a file that Prometheus reads as it is. */
    void addSyntax(Path file, String text) {
        inputs.add(new Input(file, text, true));
    }

    /** Returns the first problem of each file that is refused, after its place. */
    Map<Path, String> problems() throws IOException, InterruptedException {
        Map<Path, String> problems = new LinkedHashMap<>();
        Matcher error = ERROR.matcher(inputs.isEmpty() ? "" : errors());
        while (error.find()) {
            Input input = inputs.get(Integer.parseInt(error.group("number")));
            if (!input.original() || (error.group("yaml") != null && error.group("types") == null)) {
                String problem =
                        error.group("problem").replaceFirst("^field (.*) not found in type .*", "unknown key $1");
                String line = error.group("line") == null ? line(input, problem) : ":" + error.group("line");
                problems.putIfAbsent(input.file(), "%s%s: %s".formatted(input.file(), line, ForeignText.line(problem)));
            }
        }
        return problems;
    }

    /** promtool names a wrong duration without its line. */
    private static String line(Input input, String problem) {
        String value = problem.replaceFirst(".*duration.* \"(.*)\"$", "$1");
        Pattern place = Pattern.compile("(for|interval)\": \"?%s[\",}\n]".formatted(Pattern.quote(value)));
        return place.matcher(input.text())
                .results()
                .findFirst()
                .map(found -> ":"
                        + input.text().substring(0, found.start() + 1).lines().count())
                .orElse("");
    }

    private String errors() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("muster-rules-");
        try {
            List<String> files = new ArrayList<>();
            for (Input input : inputs) {
                files.add(files.size() + ".yaml");
                Files.writeString(folder.resolve(files.getLast()), input.text());
            }
            return RunPrometheus.checkRules(folder, files);
        } finally {
            Folders.delete(folder);
        }
    }

    /** Writes YAML in the style of JSON. */
    private static final class Writer {

        private final StringBuilder text = new StringBuilder();
        private int line = 1;

        /** @param path the keys that lead to the node, such as {@code /groups/rules/expr} */
        void write(YamlNode node, String path) {
            switch (node) {
                case YamlNode.Scalar scalar
                when path.equals("/groups/rules/expr") && isNewer(scalar.text()) -> quote("vector(1)");
                case YamlNode.Scalar scalar when scalar.kind() == YamlNode.Kind.TEXT -> quote(scalar.text());
                case YamlNode.Scalar scalar -> text.append(scalar.text());
                case YamlNode.Refused _ -> text.append("null");
                case YamlNode.Sequence sequence -> {
                    text.append('[');
                    for (YamlNode item : sequence.items()) {
                        moveTo(item.position().line());
                        write(item, path);
                        // A list cannot have an item without any text.
                        text.append(
                                item instanceof YamlNode.Scalar scalar
                                                && scalar.kind() == YamlNode.Kind.NULL
                                                && scalar.text().isEmpty()
                                        ? "null"
                                        : "");
                        text.append(',');
                    }
                    text.append(']');
                }
                case YamlNode.Mapping mapping -> {
                    text.append('{');
                    for (YamlNode.Entry entry : mapping.entries()) {
                        if (!path.equals("/groups") || !NEWER_KEYS.contains(entry.key())) {
                            moveTo(entry.position().line());
                            quote(entry.key());
                            text.append(": ");
                            write(entry.value(), path + "/" + entry.key());
                            text.append(',');
                        }
                    }
                    text.append('}');
                }
            }
        }

        private static boolean isNewer(String expression) {
            try {
                return new PromQuery(expression).needsVersion3();
            } catch (IllegalArgumentException _) {
                // promtool says what is wrong with it.
                return false;
            }
        }

        private void moveTo(int wanted) {
            text.repeat('\n', Math.max(0, wanted - line));
            line = Math.max(line, wanted);
        }

        private void quote(String value) {
            text.append('"');
            value.codePoints()
                    .forEach(point -> text.append(
                            point < ' ' || point > '~' || point == '"' || point == '\\'
                                    ? "\\U%08X".formatted(point)
                                    : Character.toString(point)));
            text.append('"');
        }
    }
}
