package muster.applications.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.command.ForeignText;

/** Reads the values that Kubernetes objects have in common. What is missing is empty. */
public final class ObjectValues {

    private static final Pattern QUANTITY = Pattern.compile(
            "([+-]?(?:\\d{1,30}\\.?\\d{0,30}|\\.\\d{1,30})(?:[eE][+-]?\\d{1,2})?)([numkMGTPE]?|[KMGTPE]i)");

    private ObjectValues() {}

    /** Returns the text at a JSON pointer, on one line. */
    public static String text(JsonNode object, String pointer) {
        return ForeignText.line(object.at(pointer).asText(""));
    }

    /** Returns the elements of the list at a JSON pointer. */
    public static Stream<JsonNode> items(JsonNode object, String pointer) {
        return object.at(pointer).valueStream();
    }

    /** Returns {@code NAMESPACE/NAME}. */
    public static String name(JsonNode object) {
        return beside(object, text(object, "/metadata/name"));
    }

    /** Returns {@code NAMESPACE/NAME} of another object in this one's namespace. */
    static String beside(JsonNode object, String name) {
        return text(object, "/metadata/namespace") + "/" + name;
    }

    static Map<String, String> texts(JsonNode map) {
        return map.properties().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, entry -> entry.getValue().asText()));
    }

    static boolean isReady(JsonNode object) {
        return items(object, "/status/conditions")
                .anyMatch(condition -> text(condition, "/type").equals("Ready")
                        && text(condition, "/status").equals("True"));
    }

    /** Returns the reference to the object's controller. */
    static JsonNode controller(JsonNode object) {
        return items(object, "/metadata/ownerReferences")
                .filter(owner -> owner.path("controller").asBoolean())
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Returns a list of resources, each in thousandths of its unit. */
    static Map<String, Double> resources(JsonNode list) {
        Map<String, Double> amounts = new HashMap<>();
        list.properties()
                .forEach(entry ->
                        amounts.put(entry.getKey(), thousandths(entry.getValue().asText())));
        return amounts;
    }

    /** Parses a quantity such as {@code 250m} or {@code 1.5Gi}. An invalid one is NaN, which fits nowhere. */
    static double thousandths(String quantity) {
        Matcher parts = QUANTITY.matcher(quantity);
        if (!parts.matches()) {
            return Double.NaN;
        }
        String suffix = parts.group(2);
        double unit = suffix.endsWith("i")
                ? Math.pow(1024, "KMGTPE".indexOf(suffix.charAt(0)) + 1)
                : Math.pow(1000, "num kMGTPE".indexOf(suffix.isEmpty() ? " " : suffix) - 3);
        return Math.rint(Double.parseDouble(parts.group(1)) * unit * 1000);
    }
}
