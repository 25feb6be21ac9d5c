package muster.applications.impact;

import static muster.applications.cluster.ObjectValues.text;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.applications.cluster.ObjectKind;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedNode;
import muster.applications.cluster.RecordedPod;
import muster.engine.application.ApplicationImpact.Seconds;
import muster.engine.member.Quorum;
import muster.engine.shape.QuantityFormat;
import org.jspecify.annotations.Nullable;

/**
 * What the node lifecycle controller does about lost nodes.
 *
 * @param detection the time until they are NotReady; without an end if no controller is left to notice
 * @param standstill why no pod is evicted; null if pods are
 * @param notes what else decides these times
 */
record NodeLifecycle(Seconds detection, @Nullable String standstill, List<String> notes) {

    /** The controller checks the nodes this often, in seconds. */
    static final int PERIOD = 5;

    /** It taints one node in this many seconds. */
    static final int TAINT_INTERVAL = 10;

    private static final int HEARTBEAT = 10;

    /** A successor waits for the lease of 15 s, starts its controllers, and begins the grace period anew. */
    private static final int TAKEOVER_LEAST = 10;

    private static final int TAKEOVER_MOST = 40;
    private static final double UNHEALTHY_ZONE = 0.55;
    private static final int LARGE_ZONE = 50;
    private static final Pattern GRACE = Pattern.compile("node-monitor-grace-period(?:=|\",\")([\\d.hms]+)");
    private static final Pattern BEFORE_1_32 = Pattern.compile("v1\\.([12]?\\d|3[01])\\..*");

    static NodeLifecycle of(RecordedCluster cluster, Disruption disruption) {
        if (!disruption.isLoss()) {
            return new NodeLifecycle(new Seconds(0, 0L), null, List.of());
        }
        Predicate<RecordedNode> away = node -> !node.ready() || disruption.loses(node.name());
        List<RecordedNode> servers =
                cluster.nodes().stream().filter(RecordedNode::controlPlane).toList();
        String stopped = stoppedControlPlane(cluster, servers, away);
        if (stopped != null) {
            return new NodeLifecycle(
                    Seconds.ENDLESS,
                    stopped,
                    List.of("The API stops, because %s. No pod moves, and dead endpoints stay.".formatted(stopped)));
        }
        List<Long> graces = servers.isEmpty()
                ? List.of(usualGrace(cluster))
                : servers.stream()
                        .map(server -> grace(cluster, server))
                        .sorted()
                        .toList();
        long least = Math.max(0, graces.getFirst() - HEARTBEAT);
        long most = graces.getLast() + PERIOD;
        String holder = text(
                        cluster.object(ObjectKind.LEASES, "kube-system/kube-controller-manager"),
                        "/spec/holderIdentity")
                .split("_", 2)[0];
        boolean serverLost = servers.stream().anyMatch(server -> disruption.loses(server.name()));
        List<String> notes = List.of();
        if (disruption.loses(holder)) {
            least = graces.getFirst() + TAKEOVER_LEAST;
            most = graces.getLast() + TAKEOVER_MOST;
            notes = List.of("%s holds the controller manager's lease, so its loss is noticed later.".formatted(holder));
        } else if (disruption.election() || (serverLost && cluster.node(holder).isEmpty())) {
            most = graces.getLast() + TAKEOVER_MOST;
            notes = List.of((disruption.election()
                            ? "An etcd election can cost the controller manager its lease"
                            : "The holder of the controller manager's lease is not known")
                    + ", so the loss may be noticed later.");
        }
        return new NodeLifecycle(
                new Seconds(least, most),
                evictionsStop(cluster, disruption, away) ? "evictions stop while most nodes are away" : null,
                notes);
    }

    /** K3s labels its etcd members. Elsewhere, each node of the control plane is taken to have one. A managed control plane has no nodes. */
    private static @Nullable String stoppedControlPlane(
            RecordedCluster cluster, List<RecordedNode> servers, Predicate<RecordedNode> away) {
        if (!servers.isEmpty() && servers.stream().allMatch(away)) {
            return "no server is left";
        }
        List<RecordedNode> labelled =
                cluster.nodes().stream().filter(node -> node.hasRole("etcd")).toList();
        List<RecordedNode> voters = labelled.isEmpty() && !cluster.version().contains("k3s") ? servers : labelled;
        return voters.isEmpty()
                        || new Quorum(voters.size(), (int)
                                        voters.stream().filter(away.negate()).count())
                                .held()
                ? null
                : "etcd loses its quorum";
    }

    private static boolean evictionsStop(RecordedCluster cluster, Disruption disruption, Predicate<RecordedNode> away) {
        return cluster.nodes().stream()
                .collect(Collectors.groupingBy(node -> node.labels().getOrDefault("topology.kubernetes.io/zone", "")))
                .values()
                .stream()
                .filter(zone ->
                        zone.size() <= LARGE_ZONE && zone.stream().anyMatch(node -> disruption.loses(node.name())))
                .anyMatch(zone -> {
                    long gone = zone.stream().filter(away).count();
                    return gone > 2 && gone < zone.size() && gone >= UNHEALTHY_ZONE * zone.size();
                });
    }

    private static long grace(RecordedCluster cluster, RecordedNode server) {
        return Stream.concat(
                        Stream.of(server.arguments()),
                        cluster.podsOn(server.name()).stream()
                                .filter(RecordedPod::belongsToNode)
                                .flatMap(pod -> pod.flags().stream()))
                .flatMap(arguments -> GRACE.matcher(arguments).results())
                .flatMap(flag -> QuantityFormat.LENGTH.value(flag.group(1)).stream())
                .map(Duration::toSeconds)
                .reduce((_, last) -> last)
                .orElse(usualGrace(cluster));
    }

    private static long usualGrace(RecordedCluster cluster) {
        return BEFORE_1_32.matcher(cluster.version()).matches() ? 40 : 50;
    }
}
