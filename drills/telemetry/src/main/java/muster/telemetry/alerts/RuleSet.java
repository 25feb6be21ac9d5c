package muster.telemetry.alerts;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblem;
import muster.engine.yaml.YamlProblems;
import muster.engine.yaml.YamlTree;
import muster.telemetry.error.TelemetryError;

/** An operator's recording rules and alerting rules, in their order. An invalid rule stays in the set, with its problem. */
public final class RuleSet {

    /** Twenty times all rules of kube-prometheus. */
    private static final int MOST_MEGABYTES = 4;

    private static final int FOLDER_LEVELS = 4;
    private static final Pattern RULE_FILE = Pattern.compile("(?i)[^.].*\\.(ya?ml|json|rules)");

    private final List<Rule> rules = new ArrayList<>();
    private final Map<Path, UserException> refused = new LinkedHashMap<>();
    private final PromtoolCheck check = new PromtoolCheck();
    private final List<Path> withoutRules = new ArrayList<>();

    private RuleSet() {}

    /**
     * Reads files and folders. A file may have several documents, each a rule file, a {@code PrometheusRule} or {@code VMRule}, or a list of those.
     * A file that promtool refuses is among the {@link #refused} ones, and its rules stay in the set.
     *
     * @throws UserException if no file has rules or at least {@code groups}; it names the first file that cannot be read
     */
    public static RuleSet of(List<Path> paths) throws IOException, InterruptedException {
        RuleSet set = unchecked(paths);
        set.check.problems().forEach((file, problem) -> set.refused.putIfAbsent(file, refusal(file, problem)));
        set.withoutRules.removeAll(set.refused.keySet());
        set.requireRules();
        return set;
    }

    /** Like {@link #of}, without asking promtool. */
    static RuleSet unchecked(List<Path> paths) throws IOException {
        RuleSet set = new RuleSet();
        boolean ruleFiles = false;
        for (Path path : paths) {
            boolean folder = Files.isDirectory(path);
            for (Path file : folder ? filesIn(path) : List.of(path)) {
                try {
                    int before = set.rules.size();
                    boolean ruleFile = set.read(file);
                    ruleFiles |= ruleFile;
                    if (!ruleFile && !folder) {
                        throw noRules(file);
                    } else if (set.rules.size() == before) {
                        set.withoutRules.add(file);
                    }
                } catch (UserException e) {
                    set.refused.put(file, e);
                }
            }
        }
        set.requireRules();
        if (!ruleFiles) {
            throw noRules(paths.getFirst());
        }
        return set;
    }

    private void requireRules() {
        if (rules.isEmpty() && !refused.isEmpty()) {
            throw refused().getFirst();
        }
    }

    static RuleSet ofRules(List<Rule> rules) {
        RuleSet set = new RuleSet();
        set.rules.addAll(rules);
        return set;
    }

    /** Returns the errors of the files that could not be read, or that Prometheus would not load. */
    public List<UserException> refused() {
        return List.copyOf(refused.values());
    }

    /** Returns the files that have no rules. */
    public List<Path> withoutRules() {
        return List.copyOf(withoutRules);
    }

    /** Describes each invalid recording rule. An invalid alert has a finding instead. */
    public List<String> invalidRecordingRules() {
        return rules.stream()
                .filter(rule -> !rule.alerts() && rule.query() == null)
                .map(rule -> "%s: %s".formatted(rule.place(), rule.problem()))
                .toList();
    }

    List<Rule> rules() {
        return Collections.unmodifiableList(rules);
    }

    private static UserException noRules(Path path) {
        return UserException.usage(
                TelemetryError.NO_RULES.with(path), "name a file with \"groups:\", a PrometheusRule or a VMRule");
    }

    /** A mounted ConfigMap has each file a second time, in a hidden folder. */
    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder.resolve("."), FOLDER_LEVELS)) {
            return all.filter(file -> RULE_FILE
                            .matcher(String.valueOf(file.getFileName()))
                            .matches())
                    .map(file -> folder.resolve(".").relativize(file))
                    .filter(file -> !("/" + file).contains("/."))
                    .map(folder::resolve)
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns false if the file is of another kind, such as a manifest without rules. An empty file is a rule file to Prometheus. */
    private boolean read(Path file) {
        YamlProblems problems = new YamlProblems();
        String text = YamlTree.decode(bytes(file), problems).orElse(null);
        List<YamlNode> documents = text == null ? List.of() : YamlTree.readAll(text, problems);
        if (text == null || documents.isEmpty()) {
            YamlProblem last = problems.inOrder().getLast();
            if (last.text().equals(YamlTree.EMPTY)) {
                return true;
            }
            throw notYaml(file, last);
        }
        RuleDocuments reader = new RuleDocuments(file, problems.inOrder());
        Map<YamlNode, String> owners = new LinkedHashMap<>();
        List<YamlProblem> own = new ArrayList<>();
        for (YamlNode document : documents) {
            Map<YamlNode, String> found = RuleDocuments.owners(document);
            owners.putAll(found);
            if (!found.isEmpty() && document instanceof YamlNode.Mapping mapping) {
                problems.inOrder().stream().filter(mapping::contains).forEach(own::add);
            }
        }
        List<Rule> found = owners.keySet().stream()
                .flatMap(owner -> reader.rules(owner).stream())
                .toList();
        for (YamlProblem problem : own) {
            // Outside of a rule, a key that is there twice hides an unknown number of rules.
            if (found.stream().noneMatch(rule -> rule.problem().equals(problem.text()))) {
                throw notYaml(file, problem);
            }
            refused.putIfAbsent(file, refusal(file, "%s:%s: %s".formatted(file, problem.position(), problem.text())));
        }
        rules.addAll(found);
        owners.forEach((owner, kind) -> {
            // VictoriaMetrics has more keys, and a language of its own.
            if (!kind.equals("VMRule")) {
                check.addGroups(file, owner);
            }
        });
        if (owners.containsKey(documents.getFirst())) {
            check.addSyntax(file, text);
        }
        return !owners.isEmpty();
    }

    private static UserException notYaml(Path file, YamlProblem problem) {
        return UserException.usage(
                TelemetryError.RULES_NOT_YAML.with(
                        file, problem.position().line(), problem.position().column(), problem.text()),
                Suggestion.of("promtool check rules %s", file));
    }

    private static UserException refusal(Path file, String problem) {
        return UserException.usage(
                TelemetryError.RULES_REFUSED.with(problem), Suggestion.of("promtool check rules %s", file));
    }

    /** The file may be a pipe, whose size is not known. */
    private static byte[] bytes(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes((MOST_MEGABYTES << 20) + 1);
            if (bytes.length > MOST_MEGABYTES << 20) {
                throw UserException.usage(
                        TelemetryError.RULES_UNREADABLE.with(file, "it is larger than %d MB".formatted(MOST_MEGABYTES)),
                        "split it, and name the folder");
            }
            return bytes;
        } catch (IOException e) {
            throw UserException.usage(TelemetryError.RULES_UNREADABLE.with(file, e), "use a Prometheus rule file");
        }
    }
}
