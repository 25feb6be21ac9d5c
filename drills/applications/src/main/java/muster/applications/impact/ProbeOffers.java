package muster.applications.impact;

import static muster.applications.cluster.ObjectValues.items;
import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.applications.cluster.Application;
import muster.applications.cluster.ClusterRoutes;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedNode;
import muster.applications.cluster.RecordedPod;
import muster.engine.application.ImpactReport;

/** Finds one address for each application that is reached from outside the cluster: that of a route, a load balancer or a node port. */
final class ProbeOffers {

    private static final int LONGEST_NAME = 34;
    private static final Pattern PLAIN_HOST = Pattern.compile("[a-z0-9.-]+");
    private static final Pattern PLAIN_PATH = Pattern.compile("/[\\w./-]*");

    private ProbeOffers() {}

    /** @param avoided the nodes whose addresses would show nothing */
    static List<ImpactReport.OfferedProbe> of(ImpactModel model, List<String> avoided) {
        List<ImpactReport.OfferedProbe> offers = new ArrayList<>();
        Map<String, Integer> names = new HashMap<>();
        for (ImpactModel.Profile profile : model.profiles()) {
            Application application = profile.application();
            Stream<String> routes = profile.routes().stream()
                    .filter(route -> PLAIN_HOST.matcher(route.host()).matches())
                    .map(route -> (route.tls() ? "https://" : "http://")
                            + route.host()
                            + (PLAIN_PATH.matcher(route.path()).matches() ? route.path() : "/"));
            Stream.concat(
                            routes,
                            profile.services().stream()
                                    .flatMap(service -> urls(model.cluster(), application, service, avoided)))
                    .findFirst()
                    .ifPresent(url -> {
                        String name = application.shortName().replace('.', '-');
                        name = name.substring(0, Math.min(name.length(), LONGEST_NAME));
                        int turn = names.merge(name, 1, Integer::sum);
                        offers.add(new ImpactReport.OfferedProbe(
                                turn == 1 ? name : name + "-" + turn, url, application.name()));
                    });
        }
        return offers;
    }

    /** The address of the application's own node would fail with it, wherever the new pod runs. */
    private static Stream<String> urls(
            RecordedCluster cluster, Application application, JsonNode service, List<String> avoided) {
        List<String> external = ClusterRoutes.externalAddresses(service);
        boolean local = text(service, "/spec/externalTrafficPolicy").equals("Local");
        return items(service, "/spec/ports")
                .filter(port -> !text(port, "/protocol").equals("UDP") && (port.has("nodePort") || !external.isEmpty()))
                .flatMap(port -> {
                    Set<String> own =
                            application.pods().stream().map(RecordedPod::node).collect(Collectors.toSet());
                    Stream<String> nodes = cluster.nodes().stream()
                            .filter(RecordedNode::ready)
                            .sorted(Comparator.<RecordedNode, Boolean>comparing(
                                            node -> own.contains(node.name()) != local)
                                    .thenComparing(node -> avoided.contains(node.name())))
                            .flatMap(node -> node.addresses().stream());
                    return external.isEmpty()
                            ? nodes.limit(1).map(host -> url(port, host, "nodePort"))
                            : Stream.of(url(
                                    port,
                                    nodes.filter(external::contains).findFirst().orElse(external.getFirst()),
                                    "port"));
                });
    }

    private static String url(JsonNode port, String host, String field) {
        String address = (host.contains(":") ? "[" + host + "]" : host) + ":"
                + port.path(field).asInt();
        boolean http = List.of(text(port, "/name"), text(port, "/appProtocol")).contains("http")
                || (!port.has("name") && port.path("port").asInt() == 80);
        return http ? "http://" + address + "/" : "tcp://" + address;
    }
}
