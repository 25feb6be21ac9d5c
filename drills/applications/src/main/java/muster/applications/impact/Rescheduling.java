package muster.applications.impact;

import static muster.applications.cluster.ObjectValues.items;
import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.applications.cluster.LabelSelector;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedNode;
import muster.applications.cluster.RecordedPod;

/** Places the replacements of displaced pods by the filters of kube-scheduler. Its scores only choose among nodes that fit, so they are left out. */
final class Rescheduling {

    static final String NODE_AFFINITY = "/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution";

    /** The filters, in the order in which they are blamed. From the anti-affinity on, pods compete with each other. */
    enum Rule {
        NO_NODE,
        VOLUME,
        NODE_NAME,
        NODE_SELECTOR,
        NODE_AFFINITY,
        TAINT,
        POD_AFFINITY,
        ANTI_AFFINITY,
        SPREAD,
        HOST_PORT,
        RESOURCE
    }

    /**
     * Why a pod may find no node.
     *
     * @param certain false if the scheduler's order, or a preemption, decides
     */
    record Obstacle(Rule rule, String reason, boolean certain) {}

    /** What the pods of a node take. */
    record Usage(Map<String, Double> requests, List<RecordedPod.HostPort> ports, int lowestPriority) {
        static final Usage NONE = of(List.of());

        static Usage of(List<RecordedPod> pods) {
            Map<String, Double> requests = new HashMap<>();
            pods.forEach(
                    pod -> pod.requests().forEach((resource, amount) -> requests.merge(resource, amount, Double::sum)));
            return new Usage(
                    requests,
                    pods.stream().flatMap(pod -> pod.hostPorts().stream()).toList(),
                    pods.stream().mapToInt(RecordedPod::priority).min().orElse(Integer.MAX_VALUE));
        }
    }

    private record Filter(Rule rule, String reason, Predicate<RecordedNode> admits) {}

    private final RecordedCluster cluster;
    private final PodTerms terms;
    private final Map<String, Usage> usage;
    private final Disruption disruption;
    private final List<RecordedNode> remaining;
    private final Set<String> displaced;
    private final Map<String, RecordedNode> placed = new HashMap<>();
    private final Map<String, List<RecordedPod>> arrived = new HashMap<>();
    private final Map<String, Obstacle> obstacles = new HashMap<>();

    Rescheduling(
            RecordedCluster cluster,
            PodTerms terms,
            Map<String, Usage> usage,
            Disruption disruption,
            List<RecordedPod> pods) {
        this.cluster = cluster;
        this.terms = terms;
        this.usage = usage;
        this.disruption = disruption;
        remaining = cluster.nodes().stream()
                .filter(node -> node.ready() && !disruption.nodes().contains(node.name()))
                .toList();
        displaced = pods.stream().map(RecordedPod::name).collect(Collectors.toSet());

        List<RecordedPod> waiting = new ArrayList<>(pods);
        waiting.sort(Comparator.comparingInt(RecordedPod::priority).reversed());
        // A pod may wait for the one that its affinity names.
        boolean progress = true;
        while (progress) {
            progress = waiting.removeIf(this::place);
        }
        waiting.forEach(pod -> obstacles.put(pod.name(), obstacle(pod)));
        waiting.stream()
                .filter(pod -> obstacleOf(pod).orElseThrow().rule().compareTo(Rule.ANTI_AFFINITY) >= 0)
                .forEach(this::markRivals);
    }

    /** Returns why a displaced pod may find no node; empty if it finds one. */
    Optional<Obstacle> obstacleOf(RecordedPod pod) {
        return Optional.ofNullable(obstacles.get(pod.name()));
    }

    private boolean place(RecordedPod pod) {
        Optional<RecordedNode> node = nodeFor(pod);
        node.ifPresent(found -> {
            placed.put(pod.name(), found);
            arrived.computeIfAbsent(found.name(), _ -> new ArrayList<>()).add(pod);
        });
        return node.isPresent();
    }

    /** The search starts at another node each time, as the scheduler spreads its pods. */
    private Optional<RecordedNode> nodeFor(RecordedPod pod) {
        List<Filter> filters = filters(pod);
        return IntStream.range(0, remaining.size())
                .mapToObj(index -> remaining.get((index + placed.size()) % remaining.size()))
                .filter(node ->
                        filters.stream().allMatch(filter -> filter.admits().test(node)))
                .findFirst();
    }

    /** A pod that would fit without a node's new pods has lost its place to them here. In the cluster, any of them may lose. */
    private void markRivals(RecordedPod loser) {
        Obstacle order = new Obstacle(
                Rule.RESOURCE,
                "not all displaced pods fit on the other nodes, and the scheduler's order decides",
                false);
        for (String node : List.copyOf(arrived.keySet())) {
            List<RecordedPod> rivals = Objects.requireNonNull(arrived.remove(node));
            rivals.forEach(rival -> placed.remove(rival.name()));
            boolean fits = nodeFor(loser).isPresent();
            arrived.put(node, rivals);
            rivals.forEach(rival -> placed.put(rival.name(), cluster.requireNode(node)));
            rivals.stream()
                    .filter(rival -> fits
                            && !rival.owner().equals(loser.owner())
                            && rival.priority() <= loser.priority()
                            && compete(loser, rival))
                    .forEach(rival -> {
                        obstacles.put(rival.name(), order);
                        obstacles.put(loser.name(), order);
                    });
        }
    }

    private static boolean compete(RecordedPod loser, RecordedPod rival) {
        return loser.requests().size() == 1
                || !rival.hostPorts().isEmpty()
                || rival.requests().size() > 1;
    }

    private Obstacle obstacle(RecordedPod pod) {
        List<RecordedNode> left = remaining;
        for (Filter filter : left.isEmpty() ? List.<Filter>of() : filters(pod)) {
            if (left.stream().noneMatch(filter.admits())) {
                boolean preempts = filter.rule() == Rule.RESOURCE
                        && !text(pod.spec(), "/preemptionPolicy").equals("Never")
                        && left.stream().anyMatch(node -> used(node).lowestPriority() < pod.priority());
                return new Obstacle(
                        filter.rule(),
                        filter.reason() + (preempts ? ", but it may preempt other pods" : ""),
                        !preempts);
            }
            left = left.stream().filter(filter.admits()).toList();
        }
        return new Obstacle(Rule.NO_NODE, "no other node is ready", true);
    }

    private List<Filter> filters(RecordedPod pod) {
        List<Filter> filters = new ArrayList<>();
        PodVolume.of(cluster, pod)
                .forEach(volume -> filters.add(new Filter(
                        Rule.VOLUME, "its volume " + volume.name() + " is on " + pod.node(), volume::reachableFrom)));
        if (cluster.namesItsNode(pod)) {
            filters.add(new Filter(
                    Rule.NODE_NAME,
                    "its nodeName is " + pod.node(),
                    node -> node.name().equals(pod.node())));
        }
        LabelSelector selector = LabelSelector.ofLabels(pod.spec().path("nodeSelector"));
        Predicate<RecordedNode> selected = node -> selector.matches(node.labels());
        Predicate<RecordedNode> affine = node -> node.selectedBy(pod.spec().at(NODE_AFFINITY));
        Predicate<RecordedNode> tolerated = node -> node.taints().stream().allMatch(pod::tolerates);
        filters.add(new Filter(Rule.NODE_SELECTOR, "its node selector fits no other node", selected));
        filters.add(new Filter(Rule.NODE_AFFINITY, "its node affinity fits no other node", affine));
        filters.add(new Filter(Rule.TAINT, "each other node that fits has a taint or a cordon", tolerated));
        items(pod.spec(), PodTerms.AFFINITY)
                .map(term -> terms.matching(pod, term))
                .forEach(group -> {
                    Set<String> domains = domains(group);
                    boolean first = domains.isEmpty() && group.pods().contains(pod);
                    filters.add(new Filter(
                            Rule.POD_AFFINITY,
                            "its pod affinity fits no other node",
                            node -> first
                                    ? node.labels().containsKey(group.topologyKey())
                                    : domains.contains(node.labels().get(group.topologyKey()))));
                });
        terms.avoidedBy(pod).forEach(group -> {
            Set<String> domains = domains(group);
            filters.add(new Filter(
                    Rule.ANTI_AFFINITY,
                    "a pod anti-affinity excludes each other node",
                    node -> !domains.contains(node.labels().get(group.topologyKey()))));
        });
        items(pod.spec(), "/topologySpreadConstraints")
                .filter(constraint -> text(constraint, "/whenUnsatisfiable").equals("DoNotSchedule"))
                .forEach(constraint -> filters.add(spread(pod, constraint, selected.and(affine), tolerated)));
        pod.hostPorts()
                .forEach(port -> filters.add(new Filter(
                        Rule.HOST_PORT,
                        "its host port " + port.port() + " is taken on each other node",
                        node -> Stream.concat(
                                        used(node).ports().stream(),
                                        arrivals(node).flatMap(other -> other.hostPorts().stream()))
                                .noneMatch(port::conflicts))));
        pod.requests()
                .forEach((resource, amount) -> filters.add(new Filter(
                        Rule.RESOURCE,
                        resource.equals("pods")
                                ? "each other node has its limit of pods"
                                : "no other node has enough free " + resource + " for its requests",
                        node -> amount
                                        + used(node).requests().getOrDefault(resource, 0.0)
                                        + arrivals(node)
                                                .mapToDouble(other ->
                                                        other.requests().getOrDefault(resource, 0.0))
                                                .sum()
                                <= node.allocatable().getOrDefault(resource, 0.0))));
        return filters;
    }

    /** A lost node stays a domain without pods, unless the constraint honours taints. */
    private Filter spread(
            RecordedPod pod, JsonNode constraint, Predicate<RecordedNode> selected, Predicate<RecordedNode> tolerated) {
        PodTerms.Group group = terms.matching(pod, constraint);
        String key = group.topologyKey();
        boolean anyAffinity = text(constraint, "/nodeAffinityPolicy").equals("Ignore");
        boolean anyTaint = !text(constraint, "/nodeTaintsPolicy").equals("Honor");
        Predicate<RecordedNode> eligible = node -> node.labels().containsKey(key)
                && (anyAffinity || selected.test(node))
                && (anyTaint || (!disruption.nodes().contains(node.name()) && tolerated.test(node)));
        Map<String, Integer> counts = new HashMap<>();
        cluster.nodes().stream()
                .filter(eligible)
                .forEach(node -> counts.put(node.labels().get(key), 0));
        group.pods().stream()
                .filter(other -> !other.terminating())
                .flatMap(other -> nodesOf(other, false))
                .filter(eligible)
                .forEach(node -> counts.merge(node.labels().get(key), 1, Integer::sum));
        int fewest = counts.size() < Math.max(1, constraint.path("minDomains").asInt())
                ? 0
                : Collections.min(counts.values());
        int most = fewest + constraint.path("maxSkew").asInt() - (group.pods().contains(pod) ? 1 : 0);
        return new Filter(
                Rule.SPREAD,
                "its topology spread allows no other node",
                node -> counts.getOrDefault(node.labels().get(key), Integer.MAX_VALUE) <= most);
    }

    /** A pod on a lost node stays Terminating, and still counts for affinities. */
    private Set<String> domains(PodTerms.Group group) {
        return group.pods().stream()
                .flatMap(pod -> nodesOf(pod, disruption.isLoss()))
                .flatMap(node -> Stream.ofNullable(node.labels().get(group.topologyKey())))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Stream<RecordedNode> nodesOf(RecordedPod pod, boolean lingers) {
        return Stream.concat(
                cluster.node(pod.node()).filter(_ -> lingers || !displaced.contains(pod.name())).stream(),
                Stream.ofNullable(placed.get(pod.name())));
    }

    private Usage used(RecordedNode node) {
        return usage.getOrDefault(node.name(), Usage.NONE);
    }

    private Stream<RecordedPod> arrivals(RecordedNode node) {
        return arrived.getOrDefault(node.name(), List.of()).stream();
    }
}
