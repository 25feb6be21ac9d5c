package muster.applications.impact;

import static muster.applications.cluster.ObjectValues.items;
import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import muster.applications.cluster.LabelSelector;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedPod;

/** The required pod affinities and spread constraints of a cluster, with the pods that each one matches. Not thread-safe. */
final class PodTerms {

    static final String AFFINITY = "/affinity/podAffinity/requiredDuringSchedulingIgnoredDuringExecution";
    static final String ANTI_AFFINITY = "/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution";
    private static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";

    /** Some pods, and the label of nodes whose values are the domains. */
    record Group(String topologyKey, List<RecordedPod> pods) {}

    private record Term(List<String> namespaces, LabelSelector selector, String topologyKey) {}

    private final RecordedCluster cluster;
    private final Map<Term, Group> matches = new HashMap<>();
    private final Map<String, List<Group>> repelling = new HashMap<>();

    PodTerms(RecordedCluster cluster) {
        this.cluster = cluster;
        Map<Term, List<RecordedPod>> holders = new HashMap<>();
        cluster.pods()
                .forEach(pod -> items(pod.spec(), ANTI_AFFINITY)
                        .forEach(term -> holders.computeIfAbsent(term(pod, term), _ -> new ArrayList<>())
                                .add(pod)));
        holders.forEach((term, pods) -> matching(term)
                .pods()
                .forEach(repelled -> repelling
                        .computeIfAbsent(repelled.name(), _ -> new ArrayList<>())
                        .add(new Group(term.topologyKey(), pods))));
    }

    /** Returns the pods that one term or constraint of a pod matches. */
    Group matching(RecordedPod pod, JsonNode term) {
        return matching(term(pod, term));
    }

    private Group matching(Term term) {
        return matches.computeIfAbsent(
                term,
                _ -> new Group(
                        term.topologyKey(),
                        term.namespaces().stream()
                                .flatMap(namespace -> cluster.select(namespace, term.selector()).stream())
                                .toList()));
    }

    /** Returns the pods that a pod must keep away from, by its own anti-affinity or by theirs. */
    Stream<Group> avoidedBy(RecordedPod pod) {
        return Stream.concat(
                items(pod.spec(), ANTI_AFFINITY).map(term -> matching(pod, term)),
                repelling.getOrDefault(pod.name(), List.of()).stream());
    }

    /** True if a term selects namespaces by other labels than their name, which are not recorded. */
    static boolean needsNamespaceLabels(RecordedPod pod) {
        return Stream.concat(items(pod.spec(), AFFINITY), items(pod.spec(), ANTI_AFFINITY))
                .filter(term -> term.hasNonNull("namespaceSelector"))
                .flatMap(term -> LabelSelector.of(term.path("namespaceSelector")).expressions().stream())
                .anyMatch(expression -> !expression.key().equals(NAMESPACE_NAME));
    }

    private Term term(RecordedPod pod, JsonNode term) {
        List<String> namespaces =
                new ArrayList<>(items(term, "/namespaces").map(JsonNode::asText).toList());
        if (term.hasNonNull("namespaceSelector")) {
            LabelSelector selector = LabelSelector.of(term.path("namespaceSelector"));
            cluster.namespaces().stream()
                    .filter(name -> selector.matches(Map.of(NAMESPACE_NAME, name)))
                    .forEach(namespaces::add);
        } else if (namespaces.isEmpty()) {
            namespaces.add(pod.namespace());
        }
        Stream<LabelSelector.Expression> own = items(term, "/matchLabelKeys")
                .map(JsonNode::asText)
                .flatMap(key -> Stream.ofNullable(pod.labels().get(key))
                        .map(value -> new LabelSelector.Expression(key, "In", List.of(value))));
        return new Term(namespaces, LabelSelector.of(term.path("labelSelector")).and(own), text(term, "/topologyKey"));
    }
}
