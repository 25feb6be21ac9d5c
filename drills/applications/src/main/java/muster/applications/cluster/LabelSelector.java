package muster.applications.cluster;

import static muster.applications.cluster.ObjectValues.items;
import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Conditions on labels that must all be true. */
public record LabelSelector(List<Expression> expressions) {

    /** One condition, with an operator of Kubernetes such as {@code NotIn}. */
    public record Expression(String key, String operator, List<String> values) {
        boolean matches(@Nullable String value) {
            return switch (operator) {
                case "In" -> value != null && values.contains(value);
                case "NotIn" -> value == null || !values.contains(value);
                case "Exists" -> value != null;
                case "DoesNotExist" -> value == null;
                case "Gt" -> compare(value) > 0;
                case "Lt" -> compare(value) < 0;
                default -> false;
            };
        }

        private int compare(@Nullable String value) {
            return value != null
                            && values.size() == 1
                            && Stream.of(value, values.getFirst()).allMatch(number -> number.matches("-?\\d{1,18}"))
                    ? Long.compare(Long.parseLong(value), Long.parseLong(values.getFirst()))
                    : 0;
        }
    }

    /** Reads a label selector, or a term of a node selector. An absent one matches nothing, and an empty one everything. */
    public static LabelSelector of(JsonNode selector) {
        if (!selector.isObject()) {
            return new LabelSelector(List.of(new Expression("", "In", List.of())));
        }
        return ofLabels(selector.path("matchLabels"))
                .and(Stream.concat(items(selector, "/matchExpressions"), items(selector, "/matchFields"))
                        .map(each -> new Expression(
                                text(each, "/key"),
                                text(each, "/operator"),
                                items(each, "/values").map(JsonNode::asText).toList())));
    }

    /** Reads a plain map of labels, as in a Service. */
    public static LabelSelector ofLabels(JsonNode labels) {
        return new LabelSelector(labels.properties().stream()
                .map(label -> new Expression(
                        label.getKey(), "In", List.of(label.getValue().asText())))
                .toList());
    }

    public LabelSelector and(Stream<Expression> more) {
        return new LabelSelector(Stream.concat(expressions.stream(), more).toList());
    }

    public boolean matches(Map<String, String> labels) {
        for (Expression each : expressions) {
            if (!each.matches(labels.get(each.key()))) {
                return false;
            }
        }
        return true;
    }
}
