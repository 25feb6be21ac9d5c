package muster.telemetry.alerts;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.telemetry.error.TelemetryError;

/** Groups of recording and alerting rules, with the structure of a Prometheus rule file. */
public final class RuleSet {

    private static final YAMLMapper YAML = new YAMLMapper();

    private final ObjectNode file;

    private RuleSet(ArrayNode groups) {
        file = YAML.createObjectNode();
        file.set("groups", groups);
    }

    /** An alerting rule with its name and expression. */
    record Alert(String name, String expression) {}

    /**
     * Reads rule files and Kubernetes manifests of kind {@code PrometheusRule}.
     *
     * @throws UserException if a file cannot be read or has no groups
     */
    public static RuleSet of(List<Path> files) {
        ArrayNode groups = YAML.createArrayNode();
        for (Path path : files) {
            try {
                JsonNode read = YAML.readTree(Files.readString(path));
                JsonNode found = read.has("spec") ? read.path("spec").path("groups") : read.path("groups");
                if (!found.isArray()) {
                    throw UserException.usage(
                            TelemetryError.NO_RULES.with(path), Suggestion.of("promtool check rules %s", path));
                }
                found.forEach(groups::add);
            } catch (JsonProcessingException e) {
                throw UserException.usage(
                        TelemetryError.RULES_NOT_YAML.with(
                                path,
                                e.getLocation().getLineNr(),
                                e.getLocation().getColumnNr()),
                        Suggestion.of("promtool check rules %s", path));
            } catch (IOException e) {
                throw UserException.usage(TelemetryError.RULES_UNREADABLE.with(path, e), "use a Prometheus rule file");
            }
        }
        return new RuleSet(groups);
    }

    /** Creates a rule set from groups that the Prometheus API returned. */
    static RuleSet of(ArrayNode groups) {
        return new RuleSet(groups);
    }

    /** Returns all alerting rules in order. */
    List<Alert> alerts() {
        List<Alert> alerts = new ArrayList<>();
        each(rule -> {
            if (rule.has("alert")) {
                alerts.add(
                        new Alert(rule.path("alert").asText(), rule.path("expr").asText()));
            }
        });
        return alerts;
    }

    /** Returns the expressions of all rules. */
    List<String> expressions() {
        List<String> expressions = new ArrayList<>();
        each(rule -> expressions.add(rule.path("expr").asText()));
        return expressions;
    }

    private void each(Consumer<JsonNode> action) {
        file.path("groups").forEach(group -> group.path("rules").forEach(action));
    }

    /**
     * Writes all rules to one file. Groups get unique names, because groups from different files can have the same name.
     *
     * @return these names, in order
     */
    List<String> write(Path path) throws IOException {
        ObjectNode numbered = file.deepCopy();
        List<String> names = new ArrayList<>();
        for (JsonNode group : numbered.path("groups")) {
            names.add("%d %s".formatted(names.size(), group.path("name").asText()));
            ((ObjectNode) group).put("name", names.getLast()).remove("interval");
        }
        Files.writeString(path, YAML.writeValueAsString(numbered));
        return names;
    }
}
