package muster.applications.cluster;

import static muster.applications.cluster.ObjectValues.items;
import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import muster.applications.error.ApplicationError;
import muster.engine.error.UserException;

/** Lists the objects of a cluster, page by page, so that only what a prediction needs stays in memory. */
public record ClusterReader(ClusterApi api, Duration deadline) {

    private static final int PAGE = 500;

    /** Creates a reader that waits for a busy server. */
    public ClusterReader(ClusterApi api) {
        this(api, Duration.ofSeconds(20));
    }

    /**
     * Records the cluster. Any other list than those of nodes and pods may be refused.
     *
     * @throws UserException if one of those two is
     * @throws ClusterException if no server answers, or one fails
     */
    public RecordedCluster read() throws InterruptedException {
        List<RecordedNode> nodes = nodes();
        List<RecordedPod> pods = pods("");
        Map<ObjectKind, List<JsonNode>> others = new EnumMap<>(ObjectKind.class);
        for (ObjectKind kind : EnumSet.complementOf(EnumSet.of(ObjectKind.NODES, ObjectKind.PODS))) {
            list(kind, "", ClusterReader::trimmed).ifPresent(objects -> others.put(kind, objects));
        }
        return new RecordedCluster(
                text(api.send("GET", "/version", null, deadline).body(), "/gitVersion"), nodes, pods, others);
    }

    public List<RecordedNode> nodes() throws InterruptedException {
        return list(ObjectKind.NODES, "", RecordedNode::of).orElseThrow(() -> forbidden(ObjectKind.NODES));
    }

    /** Lists the pods that have not ended, by a field selector such as {@code spec.nodeName=n2}, or all for an empty one. */
    public List<RecordedPod> pods(String selector) throws InterruptedException {
        return list(
                        ObjectKind.PODS,
                        "status.phase!=Succeeded,status.phase!=Failed" + (selector.isEmpty() ? "" : "," + selector),
                        RecordedPod::of)
                .orElseThrow(() -> forbidden(ObjectKind.PODS));
    }

    private <T> Optional<List<T>> list(ObjectKind kind, String selector, Function<JsonNode, T> convert)
            throws InterruptedException {
        List<T> all = new ArrayList<>();
        String next = "";
        do {
            String path = "%s?limit=%d&fieldSelector=%s&continue=%s"
                    .formatted(
                            kind.path(),
                            PAGE,
                            URLEncoder.encode(selector, StandardCharsets.UTF_8),
                            URLEncoder.encode(next, StandardCharsets.UTF_8));
            ClusterApi.Response page = api.send("GET", path, null, deadline);
            if (page.status() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            boolean notInstalled = page.status() == HttpURLConnection.HTTP_NOT_FOUND
                    && (kind == ObjectKind.TRAEFIK_ROUTES || kind == ObjectKind.HTTP_ROUTES);
            if (!notInstalled && !(page.ok() && page.body().has("items"))) {
                throw page.failure("list " + kind.resource());
            }
            items(page.body(), "/items").map(convert).forEach(all::add);
            next = text(page.body(), "/metadata/continue");
        } while (!next.isEmpty());
        return Optional.of(all);
    }

    private static JsonNode trimmed(JsonNode object) {
        if (object.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
        if (object.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.retain("kubernetes.io/ingress.class");
        }
        if (object.at("/spec/template/spec") instanceof ObjectNode pod) {
            pod.retain("nodeName", "tolerations");
        }
        return object;
    }

    private UserException forbidden(ObjectKind kind) {
        return new UserException(ApplicationError.LIST_FORBIDDEN.with(kind.resource()), api.grant("impact"));
    }
}
