package muster.applications.cluster;

import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.applications.error.ApplicationError;
import muster.engine.error.UserException;
import muster.engine.shape.SpellingSuggestion;

/** The objects of a cluster at one moment, with indexes, so that no question about one pod reads all others. */
public final class RecordedCluster {

    private record Label(String namespace, String key, String value) {}

    private record Owner(String name, String kind) {}

    private final String version;
    private final Map<String, RecordedNode> nodes = new LinkedHashMap<>();
    private final List<RecordedPod> pods;
    private final Map<String, List<RecordedPod>> byNode;
    private final Map<String, List<RecordedPod>> byNamespace;
    private final Map<Label, List<RecordedPod>> byLabel = new HashMap<>();
    private final Map<ObjectKind, Map<String, JsonNode>> objects = new EnumMap<>(ObjectKind.class);
    private final Map<String, Application> applications = new TreeMap<>();
    private final Map<String, Application> applicationOfPod = new HashMap<>();

    /** @param others the lists that were not refused */
    RecordedCluster(
            String version, List<RecordedNode> nodes, List<RecordedPod> pods, Map<ObjectKind, List<JsonNode>> others) {
        this.version = version;
        this.pods = pods;
        nodes.forEach(node -> this.nodes.put(node.name(), node));
        byNode = pods.stream().collect(Collectors.groupingBy(RecordedPod::node));
        byNamespace = pods.stream().collect(Collectors.groupingBy(RecordedPod::namespace));
        pods.forEach(pod -> pod.labels()
                .forEach((key, value) -> byLabel.computeIfAbsent(
                                new Label(pod.namespace(), key, value), _ -> new ArrayList<>())
                        .add(pod)));
        others.forEach((kind, list) -> objects.put(
                kind,
                list.stream()
                        .collect(Collectors.toMap(
                                ObjectValues::name, object -> object, (first, _) -> first, LinkedHashMap::new))));
        pods.stream()
                .filter(pod -> !pod.terminating() && !pod.ownerKind().equals("Job"))
                .collect(Collectors.groupingBy(this::owner, LinkedHashMap::new, Collectors.toList()))
                .forEach((owner, owned) -> {
                    String name = applications.containsKey(owner.name())
                            ? owner.name() + "." + owner.kind().toLowerCase(Locale.ROOT)
                            : owner.name();
                    Application application = new Application(name, owner.kind(), owned);
                    applications.put(name, application);
                    owned.forEach(pod -> applicationOfPod.put(pod.name(), application));
                });
    }

    private Owner owner(RecordedPod pod) {
        if (pod.ownerKind().isEmpty() || pod.ownerKind().equals("Node")) {
            return new Owner(pod.name(), "Pod");
        }
        JsonNode above = ObjectValues.controller(replicaSet(pod));
        if (!above.isMissingNode()) {
            return new Owner(pod.namespace() + "/" + text(above, "/name"), text(above, "/kind"));
        }
        String hash = "-" + pod.labels().get("pod-template-hash");
        return pod.owner().endsWith(hash)
                ? new Owner(pod.owner().substring(0, pod.owner().length() - hash.length()), "Deployment")
                : new Owner(pod.owner(), pod.ownerKind());
    }

    /** The API server's version, such as {@code v1.34.4+k3s1}. */
    public String version() {
        return version;
    }

    public Collection<RecordedNode> nodes() {
        return nodes.values();
    }

    public Optional<RecordedNode> node(String name) {
        return Optional.ofNullable(nodes.get(name));
    }

    /** Returns the node that a user has named, or throws a {@link UserException}. */
    public RecordedNode requireNode(String name) {
        List<String> names = List.copyOf(nodes.keySet());
        return node(name)
                .orElseThrow(() -> UserException.usage(
                        ApplicationError.UNKNOWN_NODE.with(
                                name, SpellingSuggestion.hint(SpellingSuggestion.to(name, names), names)),
                        "kubectl get nodes"));
    }

    public List<RecordedPod> pods() {
        return pods;
    }

    public List<RecordedPod> podsOn(String node) {
        return byNode.getOrDefault(node, List.of());
    }

    public Set<String> namespaces() {
        return byNamespace.keySet();
    }

    /** Returns the pods of a namespace that a selector matches. */
    public List<RecordedPod> select(String namespace, LabelSelector selector) {
        return selector.expressions().stream()
                .filter(each -> each.operator().equals("In") && each.values().size() == 1)
                .map(each -> byLabel.getOrDefault(
                        new Label(namespace, each.key(), each.values().getFirst()), List.of()))
                .min(Comparator.comparingInt(List::size))
                .orElse(byNamespace.getOrDefault(namespace, List.of()))
                .stream()
                .filter(pod -> selector.matches(pod.labels()))
                .toList();
    }

    /** Returns the applications by name. A Job is none. */
    public Collection<Application> applications() {
        return applications.values();
    }

    public Optional<Application> application(String name) {
        return Optional.ofNullable(applications.get(name));
    }

    /** Returns the application that a user has named, or throws a {@link UserException}. */
    public Application requireApplication(String name) {
        return application(name)
                .orElseThrow(() -> UserException.usage(
                        ApplicationError.UNKNOWN_APPLICATION.with(
                                name,
                                SpellingSuggestion.to(name, List.copyOf(applications.keySet()))
                                        .map("; did you mean %s?"::formatted)
                                        .orElse("")),
                        "kubectl get deployments,statefulsets,daemonsets -A"));
    }

    /** Returns the applications of some pods, each once. */
    public List<Application> applicationsOf(Collection<RecordedPod> some) {
        Map<String, Application> found = new LinkedHashMap<>();
        some.stream()
                .flatMap(pod -> Stream.ofNullable(applicationOfPod.get(pod.name())))
                .forEach(each -> found.put(each.name(), each));
        return List.copyOf(found.values());
    }

    public boolean refused(ObjectKind kind) {
        return kind != ObjectKind.NODES && kind != ObjectKind.PODS && !objects.containsKey(kind);
    }

    /** Returns a list; it is empty if it was {@link #refused}. */
    public Collection<JsonNode> all(ObjectKind kind) {
        return objects.getOrDefault(kind, Map.of()).values();
    }

    /** Returns an object by {@code NAMESPACE/NAME}, or by {@code /NAME} if it has no namespace; a missing node if there is none. */
    public JsonNode object(ObjectKind kind, String name) {
        return objects.getOrDefault(kind, Map.of()).getOrDefault(name, MissingNode.getInstance());
    }

    /** Returns the ReplicaSet of a pod; a missing node if there is none. */
    public JsonNode replicaSet(RecordedPod pod) {
        return pod.ownerKind().equals("ReplicaSet")
                ? object(ObjectKind.REPLICA_SETS, pod.owner())
                : MissingNode.getInstance();
    }

    /** True if the template of a pod sets its node, past the scheduler. */
    public boolean namesItsNode(RecordedPod pod) {
        return replicaSet(pod).at("/spec/template/spec").has("nodeName");
    }
}
