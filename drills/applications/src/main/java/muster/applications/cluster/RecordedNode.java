package muster.applications.cluster;

import static muster.applications.cluster.ObjectValues.items;
import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A node.
 *
 * @param labels also its name, as the field {@code metadata.name}
 * @param taints those that keep new pods away, also that of a cordon
 * @param allocatable in thousandths of each resource's unit
 * @param arguments those of K3s
 */
public record RecordedNode(
        String name,
        Map<String, String> labels,
        boolean ready,
        List<Taint> taints,
        Map<String, Double> allocatable,
        List<String> addresses,
        String bootId,
        String arguments) {

    /** What a pod must tolerate to run on a node. */
    public record Taint(String key, String value, String effect) {
        public static final Taint CORDON = new Taint("node.kubernetes.io/unschedulable", "", "NoSchedule");
        public static final Taint UNREACHABLE = new Taint("node.kubernetes.io/unreachable", "", "NoExecute");

        public boolean toleratedBy(JsonNode toleration) {
            return List.of("", effect).contains(toleration.path("effect").asText())
                    && List.of("", key).contains(toleration.path("key").asText())
                    && (toleration.path("operator").asText().equals("Exists")
                            || toleration.path("value").asText().equals(value));
        }
    }

    public static RecordedNode of(JsonNode node) {
        Map<String, String> labels = new HashMap<>(ObjectValues.texts(node.at("/metadata/labels")));
        labels.put("metadata.name", text(node, "/metadata/name"));
        Stream<Taint> taints = items(node, "/spec/taints")
                .map(taint -> new Taint(text(taint, "/key"), text(taint, "/value"), text(taint, "/effect")))
                .filter(taint -> !taint.effect().equals("PreferNoSchedule"));
        return new RecordedNode(
                text(node, "/metadata/name"),
                labels,
                ObjectValues.isReady(node),
                Stream.concat(
                                taints,
                                node.at("/spec/unschedulable").asBoolean() ? Stream.of(Taint.CORDON) : Stream.empty())
                        .toList(),
                ObjectValues.resources(node.at("/status/allocatable")),
                items(node, "/status/addresses")
                        .map(address -> text(address, "/address"))
                        .toList(),
                text(node, "/status/nodeInfo/bootID"),
                text(node, "/metadata/annotations/k3s.io~1node-args"));
    }

    public boolean hasRole(String role) {
        return labels.containsKey("node-role.kubernetes.io/" + role);
    }

    public boolean controlPlane() {
        return hasRole("control-plane") || hasRole("master");
    }

    /** True if a node selector is absent, or one of its terms matches. */
    public boolean selectedBy(JsonNode selector) {
        return !selector.isObject()
                || items(selector, "/nodeSelectorTerms")
                        .map(LabelSelector::of)
                        .anyMatch(term -> !term.expressions().isEmpty() && term.matches(labels));
    }
}
