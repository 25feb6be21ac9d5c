package muster.telemetry.alerts;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.yaml.QuotedText;
import muster.engine.yaml.YamlNode;
import muster.engine.yaml.YamlProblem;

/** Finds the rules in the documents of one file. */
final class RuleDocuments {

    private static final Set<String> KEYS = Set.of(
            "alert",
            "record",
            "expr",
            "for",
            "keep_firing_for",
            "labels",
            "annotations",
            "debug",
            "update_entries_limit");

    private final Path file;
    private final List<YamlProblem> problems;

    /** @param problems those of the file's YAML; each makes the rule in which it stands invalid */
    RuleDocuments(Path file, List<YamlProblem> problems) {
        this.file = file;
        this.problems = problems;
    }

    /** Returns the mappings of a document that have the key {@code groups}, each with the kind of its manifest; empty for a rule file. */
    static Map<YamlNode, String> owners(YamlNode document) {
        Map<YamlNode, String> owners = new LinkedHashMap<>();
        items(document.value("items")).forEach(item -> owners.putAll(owners(item)));
        Stream.concat(document.value("spec").stream(), Stream.of(document))
                .filter(owner -> owner.value("groups").isPresent())
                .forEach(owner -> owners.put(owner, text(document, "kind").orElse("")));
        return owners;
    }

    List<Rule> rules(YamlNode owner) {
        List<Rule> rules = new ArrayList<>();
        for (YamlNode group : items(owner.value("groups"))) {
            for (YamlNode rule : items(group.value("rules"))) {
                rules.add(rule(rule, group, new Rule.Position(file + ":" + group.position(), rules.size())));
            }
        }
        return rules;
    }

    private Rule rule(YamlNode rule, YamlNode group, Rule.Position position) {
        Optional<String> recorded = text(rule, "record").filter(text -> !text.isEmpty());
        String name = recorded.or(() -> text(rule, "alert")).orElse("");
        try {
            requireValid(rule, name);
            Map<String, String> labels = new LinkedHashMap<>(labels(group));
            labels.putAll(labels(rule));
            String expression =
                    text(rule, "expr").orElseThrow(() -> new IllegalArgumentException("it has no \"expr\""));
            return new Rule(
                    recorded.isEmpty(),
                    name,
                    place(rule),
                    query(expression),
                    "",
                    duration(rule, "for").orElse(Duration.ZERO),
                    labels,
                    duration(group, "interval").filter(Duration::isPositive).orElse(null),
                    duration(group, "query_offset").orElse(Duration.ZERO),
                    position);
        } catch (IllegalArgumentException e) {
            return Rule.invalid(
                    recorded.isEmpty(),
                    name.isEmpty() ? "(no name)" : name,
                    place(rule),
                    String.valueOf(e.getMessage()));
        }
    }

    /** @throws IllegalArgumentException if the text is no expression */
    static PromQuery query(String expression) {
        try {
            return new PromQuery(expression);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("\"expr\" is no PromQL: " + e.getMessage(), e);
        }
    }

    private void requireValid(YamlNode rule, String name) {
        if (!(rule instanceof YamlNode.Mapping mapping) || name.isEmpty()) {
            throw new IllegalArgumentException("it has neither \"alert\" nor \"record\"");
        }
        for (YamlProblem problem : problems) {
            if (mapping.contains(problem)) {
                throw new IllegalArgumentException(problem.text());
            }
        }
        for (YamlNode.Entry entry : mapping.entries()) {
            if (!KEYS.contains(entry.key())) {
                throw new IllegalArgumentException("a rule has no key " + QuotedText.of(entry.key()));
            }
        }
    }

    private String place(YamlNode node) {
        return "%s:%d".formatted(file, node.position().line());
    }

    private static Map<String, String> labels(YamlNode owner) {
        Map<String, String> labels = new LinkedHashMap<>();
        if (owner.value("labels").orElse(owner) instanceof YamlNode.Mapping mapping && !mapping.equals(owner)) {
            mapping.entries()
                    .forEach(entry -> text(mapping, entry.key()).ifPresent(value -> labels.put(entry.key(), value)));
        }
        return labels;
    }

    private static Optional<Duration> duration(YamlNode owner, String key) {
        return text(owner, key)
                .map(text -> PromQuery.duration(text)
                        .orElseThrow(() ->
                                new IllegalArgumentException("\"%s\" must be a duration such as 5m or 1h30m; found %s"
                                        .formatted(key, QuotedText.of(text)))));
    }

    static Optional<String> text(YamlNode owner, String key) {
        return owner.value(key)
                .flatMap(value -> value instanceof YamlNode.Scalar scalar && scalar.kind() != YamlNode.Kind.NULL
                        ? Optional.of(scalar.text())
                        : Optional.empty());
    }

    static List<YamlNode> items(Optional<YamlNode> list) {
        return list.orElse(null) instanceof YamlNode.Sequence sequence ? sequence.items() : List.of();
    }
}
