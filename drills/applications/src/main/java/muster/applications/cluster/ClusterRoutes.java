package muster.applications.cluster;

import static muster.applications.cluster.ObjectValues.items;
import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How the applications of a cluster are reached: their Services, and the routes of ingress controllers and gateways to those. */
public final class ClusterRoutes {

    private static final Pattern CONTROLLER = Pattern.compile(
            "(?:rke2-)?(?:ingress-)?(traefik|nginx(?=-ingress)|(?<=ingress-)nginx|haproxy(?=-ingress)|kong|caddy(?=-ingress))(?:-ingress)?(?:-controller|-microk8s)?");
    private static final Pattern TRAEFIK_HOST = Pattern.compile("Host\\(`([^`]+)`");
    private static final Pattern TRAEFIK_PATH = Pattern.compile("Path(?:Prefix)?\\(`([^`]+)`");

    /**
     * One rule of an Ingress, an IngressRoute or an HTTPRoute.
     *
     * @param host empty for any
     * @param service {@code NAMESPACE/NAME}
     * @param controllers the applications that may serve it; empty if none is recognized
     * @param served true if its status shows that some controller has taken it
     */
    public record Route(
            String host, String path, boolean tls, String service, List<Application> controllers, boolean served) {}

    private final RecordedCluster cluster;
    private final Map<String, List<Application>> controllersByProduct = new TreeMap<>();
    private final Map<String, List<Application>> gateways = new HashMap<>();
    private final Map<String, List<JsonNode>> servicesOfPod = new HashMap<>();
    private final Map<String, List<Route>> routesOfService = new LinkedHashMap<>();

    public ClusterRoutes(RecordedCluster cluster) {
        this.cluster = cluster;
        for (Application application : cluster.applications()) {
            labels(application, "app.kubernetes.io/name", "app", "name")
                    .map(CONTROLLER::matcher)
                    .filter(Matcher::matches)
                    .findFirst()
                    .filter(_ ->
                            labels(application, "app.kubernetes.io/component").noneMatch("default-backend"::equals))
                    .ifPresent(name -> controllersByProduct
                            .computeIfAbsent(name.group(1), _ -> new ArrayList<>())
                            .add(application));
            labels(application, "gateway.networking.k8s.io/gateway-name", "gateway.envoyproxy.io/owning-gateway-name")
                    .findFirst()
                    .ifPresent(gateway -> gateways.computeIfAbsent(gateway, _ -> new ArrayList<>())
                            .add(application));
        }
        cluster.all(ObjectKind.SERVICES)
                .forEach(service -> endpoints(service)
                        .forEach(pod -> servicesOfPod
                                .computeIfAbsent(pod.name(), _ -> new ArrayList<>())
                                .add(service)));
        cluster.all(ObjectKind.INGRESSES).forEach(this::addIngress);
        cluster.all(ObjectKind.TRAEFIK_ROUTES).forEach(this::addTraefikRoute);
        cluster.all(ObjectKind.HTTP_ROUTES).forEach(this::addHttpRoute);
    }

    /** Returns the pods that a Service selects. */
    public List<RecordedPod> endpoints(JsonNode service) {
        JsonNode selector = service.at("/spec/selector");
        return selector.isEmpty()
                ? List.of()
                : cluster.select(text(service, "/metadata/namespace"), LabelSelector.ofLabels(selector));
    }

    public List<JsonNode> services(Application application) {
        return application.pods().stream()
                .flatMap(pod -> servicesOfPod.getOrDefault(pod.name(), List.of()).stream())
                .distinct()
                .toList();
    }

    public List<Route> routes(Application application) {
        return services(application).stream()
                .flatMap(service -> routesOfService.getOrDefault(ObjectValues.name(service), List.of()).stream())
                .toList();
    }

    public Stream<Route> all() {
        return routesOfService.values().stream().flatMap(List::stream);
    }

    /** Returns the ingress controllers and gateways. */
    public List<Application> controllers() {
        return Stream.concat(controllersByProduct.values().stream(), gateways.values().stream())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns a list of routes that was refused, so that any application may be behind a controller. */
    public Optional<ObjectKind> refused() {
        return Stream.of(ObjectKind.SERVICES, ObjectKind.INGRESSES, ObjectKind.TRAEFIK_ROUTES, ObjectKind.HTTP_ROUTES)
                .filter(cluster::refused)
                .findFirst();
    }

    /** Returns the addresses at which a Service has its own ports outside the cluster. */
    public static List<String> externalAddresses(JsonNode service) {
        return Stream.concat(
                        items(service, "/status/loadBalancer/ingress")
                                .map(each -> text(each, each.has("ip") ? "/ip" : "/hostname")),
                        items(service, "/spec/externalIPs").map(JsonNode::asText))
                .toList();
    }

    private void addIngress(JsonNode ingress) {
        List<Application> controllers = ofClass(ingress.at("/spec/ingressClassName")
                .asText(text(ingress, "/metadata/annotations/kubernetes.io~1ingress.class")));
        boolean tls = !ingress.at("/spec/tls").isEmpty();
        boolean served = !externalAddresses(ingress).isEmpty();
        for (JsonNode rule : ingress.at("/spec/rules")) {
            for (JsonNode path : rule.at("/http/paths")) {
                add(new Route(
                        text(rule, "/host"),
                        path.path("path").asText("/"),
                        tls,
                        backend(ingress, path.at("/backend/service")),
                        controllers,
                        served));
            }
        }
        if (ingress.path("spec").has("defaultBackend")) {
            add(new Route(
                    "", "", tls, backend(ingress, ingress.at("/spec/defaultBackend/service")), controllers, served));
        }
    }

    /** Two installations of one controller differ in their Helm release, or in the class that they are started with. */
    private List<Application> ofClass(String name) {
        JsonNode ingressClass = cluster.object(ObjectKind.INGRESS_CLASSES, "/" + name);
        String controller = ingressClass.at("/spec/controller").asText(name);
        List<Application> products = controllersByProduct.entrySet().stream()
                .filter(product -> name.isEmpty() || controller.contains(product.getKey()))
                .flatMap(product -> product.getValue().stream())
                .toList();
        String release = text(ingressClass, "/metadata/labels/app.kubernetes.io~1instance");
        List<Application> own = products.stream()
                .filter(each -> labels(each, "app.kubernetes.io/instance").anyMatch(release::equals)
                        || each.pods().getFirst().flags().contains("--controller-class=" + controller))
                .toList();
        return own.isEmpty() ? products : own;
    }

    private void addTraefikRoute(JsonNode route) {
        for (JsonNode rule : route.at("/spec/routes")) {
            Matcher host = TRAEFIK_HOST.matcher(text(rule, "/match"));
            Matcher path = TRAEFIK_PATH.matcher(text(rule, "/match"));
            for (JsonNode service : rule.path("services")) {
                add(new Route(
                        host.find(0) ? host.group(1) : "",
                        path.find(0) ? path.group(1) : "/",
                        route.path("spec").has("tls"),
                        backend(route, service),
                        controllersByProduct.getOrDefault("traefik", List.of()),
                        true));
            }
        }
    }

    private void addHttpRoute(JsonNode route) {
        boolean traefik = items(route, "/status/parents")
                .anyMatch(parent -> text(parent, "/controllerName").contains("traefik"));
        List<Application> controllers = traefik
                ? controllersByProduct.getOrDefault("traefik", List.of())
                : items(route, "/spec/parentRefs")
                        .map(parent -> text(parent, "/name"))
                        .distinct()
                        .flatMap(gateway -> gateways.getOrDefault(gateway, List.of()).stream())
                        .toList();
        boolean plain = items(route, "/spec/parentRefs")
                .allMatch(parent -> List.of("http", "web").contains(text(parent, "/sectionName")));
        for (JsonNode rule : route.at("/spec/rules")) {
            for (JsonNode service : rule.path("backendRefs")) {
                add(new Route(
                        text(route, "/spec/hostnames/0"),
                        rule.at("/matches/0/path/value").asText("/"),
                        !plain,
                        backend(route, service),
                        controllers,
                        !route.at("/status/parents").isEmpty()));
            }
        }
    }

    private void add(Route route) {
        routesOfService.computeIfAbsent(route.service(), _ -> new ArrayList<>()).add(route);
    }

    private static String backend(JsonNode route, JsonNode reference) {
        return reference.path("namespace").asText(text(route, "/metadata/namespace")) + "/" + text(reference, "/name");
    }

    private static Stream<String> labels(Application application, String... keys) {
        return Stream.of(keys)
                .flatMap(key ->
                        Stream.ofNullable(application.pods().getFirst().labels().get(key)));
    }
}
