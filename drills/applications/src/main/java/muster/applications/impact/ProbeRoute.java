package muster.applications.impact;

import static muster.applications.cluster.ObjectValues.items;
import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import muster.applications.cluster.Application;
import muster.applications.cluster.ClusterRoutes;
import muster.applications.cluster.ObjectKind;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedNode;
import muster.applications.cluster.RecordedPod;
import muster.applications.probe.ProbeAddress;
import org.jspecify.annotations.Nullable;

/**
 * The way of a probe's calls through the cluster.
 *
 * @param node the node whose address it calls; null if that is no node's
 * @param floating true if a load balancer holds the address
 * @param local true if the address leads only to the pods of its node
 * @param application the pods that answer; null if they are not known
 */
public record ProbeRoute(
        @Nullable String node,
        boolean floating,
        boolean local,
        List<JsonNode> services,
        List<ClusterRoutes.Route> routes,
        @Nullable Application application) {

    /**
     * Follows a probe's address.
     *
     * @param addresses its host, as a name and as an IP address
     * @param named the application that the user has named; null to find it
     */
    public static ProbeRoute of(
            ImpactModel model, ProbeAddress address, List<String> addresses, @Nullable String named) {
        RecordedCluster cluster = model.cluster();
        String node = cluster.nodes().stream()
                .filter(each -> !Collections.disjoint(each.addresses(), addresses))
                .map(RecordedNode::name)
                .findFirst()
                .orElse(null);
        Optional<JsonNode> entry = cluster.all(ObjectKind.SERVICES).stream()
                .filter(service -> listens(service, addresses, address.port(), node != null))
                .findFirst();
        List<RecordedPod> first = entry.map(model.routes()::endpoints)
                .orElseGet(() -> node == null
                        ? List.of()
                        : cluster.podsOn(node).stream()
                                .filter(pod -> pod.hostPorts().stream().anyMatch(port -> port.port() == address.port()))
                                .toList());
        Optional<ClusterRoutes.Route> route = model.routes()
                .all()
                .filter(each -> address.http()
                        && address.path().startsWith(each.path())
                        && matches(each.host(), address.virtualHost()))
                .filter(each -> first.isEmpty()
                        ? !each.host().isEmpty()
                        : !Collections.disjoint(each.controllers(), cluster.applicationsOf(first)))
                .max(Comparator.<ClusterRoutes.Route>comparingInt(
                                each -> each.host().length())
                        .thenComparingInt(each -> each.path().length()));
        Optional<JsonNode> service = route.map(each -> cluster.object(ObjectKind.SERVICES, each.service()))
                .or(() -> entry);
        boolean local = node != null
                && route.isEmpty()
                && entry.map(each -> text(each, "/spec/externalTrafficPolicy").equals("Local"))
                        .orElse(!first.isEmpty());
        boolean floating = node == null
                && entry.filter(each -> !addresses.contains(text(each, "/spec/clusterIP")))
                        .isPresent();
        List<RecordedPod> pods = service.map(model.routes()::endpoints).orElse(first).stream()
                .filter(pod -> !local || pod.node().equals(node))
                .toList();
        if (named != null
                && cluster.applicationsOf(pods).stream()
                        .noneMatch(each -> each.name().equals(named))) {
            Application application = cluster.requireApplication(named);
            return new ProbeRoute(
                    node,
                    floating,
                    false,
                    model.routes().services(application),
                    address.http() ? model.routes().routes(application) : List.of(),
                    application);
        }
        return new ProbeRoute(
                node,
                floating,
                local,
                service.stream().toList(),
                route.stream().toList(),
                together(cluster, pods).orElse(null));
    }

    /** Returns pods that serve together as one application, under the name of the first. */
    static Optional<Application> together(RecordedCluster cluster, List<RecordedPod> pods) {
        return cluster.applicationsOf(pods).stream()
                .findFirst()
                .map(first -> new Application(first.name(), first.kind(), pods));
    }

    private static boolean listens(JsonNode service, List<String> addresses, int port, boolean onNode) {
        boolean own = addresses.contains(text(service, "/spec/clusterIP"))
                || !Collections.disjoint(ClusterRoutes.externalAddresses(service), addresses);
        return items(service, "/spec/ports")
                .anyMatch(each -> (own && each.path("port").asInt() == port)
                        || (onNode && each.path("nodePort").asInt() == port));
    }

    private static boolean matches(String rule, String host) {
        return rule.isEmpty() || rule.equalsIgnoreCase(host) || rule.equalsIgnoreCase(host.replaceFirst("^[^.]+", "*"));
    }
}
