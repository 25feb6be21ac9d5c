package muster.applications.cluster;

import static muster.applications.cluster.ObjectValues.items;
import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A pod that has not ended. It keeps no environment variable.
 *
 * @param name {@code NAMESPACE/NAME}
 * @param node empty if it is not scheduled
 * @param state its phase, with the reason why it is not ready
 * @param ownerKind the kind of its controller; empty if it has none
 * @param owner {@code NAMESPACE/NAME} of that
 * @param spec the fields that decide where it runs, and how it ends
 * @param requests in thousandths of each resource's unit
 * @param startDelay the seconds before its first readiness probe
 * @param flags those arguments of its containers that set a controller's timer or ingress class
 */
public record RecordedPod(
        String name,
        String uid,
        Map<String, String> labels,
        String node,
        boolean ready,
        boolean terminating,
        String state,
        String ownerKind,
        String owner,
        JsonNode spec,
        List<JsonNode> volumes,
        Map<String, Double> requests,
        List<HostPort> hostPorts,
        long startDelay,
        List<String> flags) {

    private static final List<String> KEPT = List.of(
            "nodeSelector",
            "affinity",
            "tolerations",
            "topologySpreadConstraints",
            "priority",
            "preemptionPolicy",
            "schedulerName",
            "resourceClaims",
            "dnsPolicy",
            "hostNetwork",
            "terminationGracePeriodSeconds");
    private static final List<String> WITHOUT_DATA =
            List.of("projected", "configMap", "secret", "downwardAPI", "image");

    /** A port of the node; an empty address stands for all. */
    public record HostPort(String address, int port, String protocol) {
        public boolean conflicts(HostPort other) {
            return port == other.port
                    && protocol.equals(other.protocol)
                    && (address.isEmpty() || other.address.isEmpty() || address.equals(other.address));
        }
    }

    public static RecordedPod of(JsonNode pod) {
        ObjectNode spec = JsonNodeFactory.instance.objectNode();
        KEPT.stream()
                .filter(pod.path("spec")::hasNonNull)
                .forEach(field -> spec.set(field, pod.path("spec").get(field)));
        List<JsonNode> containers = items(pod, "/spec/containers").toList();
        boolean terminating = pod.path("metadata").hasNonNull("deletionTimestamp");
        JsonNode owner = ObjectValues.controller(pod);
        return new RecordedPod(
                ObjectValues.name(pod),
                text(pod, "/metadata/uid"),
                ObjectValues.texts(pod.at("/metadata/labels")),
                text(pod, "/spec/nodeName"),
                !terminating && ObjectValues.isReady(pod),
                terminating,
                terminating ? "Terminating" : stateOf(pod),
                text(owner, "/kind"),
                ObjectValues.beside(pod, text(owner, "/name")),
                spec,
                items(pod, "/spec/volumes")
                        .filter(volume -> WITHOUT_DATA.stream().noneMatch(volume::has))
                        .toList(),
                requestsOf(pod.path("spec")),
                containers.stream()
                        .flatMap(container -> items(container, "/ports"))
                        .filter(port -> port.path("hostPort").asInt() > 0)
                        .map(port -> new HostPort(
                                text(port, "/hostIP").equals("0.0.0.0") ? "" : text(port, "/hostIP"),
                                port.path("hostPort").asInt(),
                                port.path("protocol").asText("TCP")))
                        .toList(),
                containers.stream()
                        .flatMap(container ->
                                Stream.of(container.path("readinessProbe"), container.path("startupProbe")))
                        .mapToLong(probe -> probe.path("initialDelaySeconds").asLong())
                        .max()
                        .orElse(0),
                containers.stream()
                        .flatMap(container -> Stream.concat(items(container, "/command"), items(container, "/args")))
                        .map(JsonNode::asText)
                        .filter(flag -> flag.startsWith("--node-monitor-") || flag.startsWith("--controller-class="))
                        .toList());
    }

    private static String stateOf(JsonNode pod) {
        if (ObjectValues.isReady(pod)) {
            return "ready";
        }
        return text(pod, "/status/phase") + ", "
                + Stream.concat(
                                Stream.concat(
                                                items(pod, "/status/initContainerStatuses"),
                                                items(pod, "/status/containerStatuses"))
                                        .map(container -> text(container, "/state/waiting/reason")),
                                items(pod, "/status/conditions")
                                        .filter(condition ->
                                                text(condition, "/type").equals("PodScheduled"))
                                        .map(condition -> text(condition, "/reason")))
                        .filter(reason -> !reason.isEmpty())
                        .findFirst()
                        .orElse("not ready");
    }

    /** An init container runs alone, beside the sidecars before it. */
    private static Map<String, Double> requestsOf(JsonNode spec) {
        Map<String, Double> running = new HashMap<>(Map.of("pods", 1000.0));
        Map<String, Double> starting = new HashMap<>();
        for (JsonNode container : spec.path("initContainers")) {
            if (text(container, "/restartPolicy").equals("Always")) {
                requested(container).forEach((resource, amount) -> running.merge(resource, amount, Double::sum));
            } else {
                requested(container)
                        .forEach((resource, amount) ->
                                starting.merge(resource, amount + running.getOrDefault(resource, 0.0), Math::max));
            }
        }
        spec.path("containers")
                .forEach(container -> requested(container)
                        .forEach((resource, amount) -> running.merge(resource, amount, Double::sum)));
        starting.forEach((resource, amount) -> running.merge(resource, amount, Math::max));
        running.putAll(requested(spec));
        ObjectValues.resources(spec.path("overhead"))
                .forEach((resource, amount) -> running.merge(resource, amount, Double::sum));
        running.values().removeIf(amount -> amount == 0);
        return new TreeMap<>(running);
    }

    private static Map<String, Double> requested(JsonNode container) {
        return ObjectValues.resources(container.at("/resources/requests"));
    }

    public String namespace() {
        return name.substring(0, name.indexOf('/'));
    }

    public String shortName() {
        return name.substring(name.indexOf('/') + 1);
    }

    public int priority() {
        return spec.path("priority").asInt();
    }

    /** True for the pod of a DaemonSet and for a static pod, which neither move nor are drained. */
    public boolean belongsToNode() {
        return ownerKind.equals("DaemonSet") || ownerKind.equals("Node");
    }

    public boolean tolerates(RecordedNode.Taint taint) {
        return items(spec, "/tolerations").anyMatch(taint::toleratedBy);
    }

    /** Returns the seconds for which it stays on an unreachable node, by its first matching toleration; empty if it stays forever. */
    public Optional<Long> toleration() {
        return items(spec, "/tolerations")
                .filter(RecordedNode.Taint.UNREACHABLE::toleratedBy)
                .findFirst()
                .map(first -> Optional.of(first.path("tolerationSeconds"))
                        .filter(JsonNode::isNumber)
                        .map(seconds -> Math.clamp(seconds.asLong(), 0L, (long) Integer.MAX_VALUE)))
                .orElse(Optional.of(0L));
    }

    public long gracePeriod() {
        return spec.path("terminationGracePeriodSeconds").asLong(30);
    }

    /** Returns the kinds of its volumes whose data does not move with it. */
    public List<String> localData() {
        return Stream.of("emptyDir", "hostPath", "ephemeral")
                .filter(kind -> volumes.stream().anyMatch(volume -> volume.has(kind)))
                .toList();
    }

    public boolean usesClusterDns() {
        String policy = spec.path("dnsPolicy").asText("ClusterFirst");
        return policy.equals("ClusterFirstWithHostNet")
                || (policy.equals("ClusterFirst") && !spec.path("hostNetwork").asBoolean());
    }
}
