package muster.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import muster.engine.check.Quantities;
import muster.engine.cluster.ClusterStateSource;
import muster.engine.member.Member;
import muster.kubernetes.ApiRequests;
import muster.kubernetes.Kubeconfig;

/**
 * Reads the state of all nodes, and of the pods in some namespaces. Sends each request to all API servers at once
 * and uses the first response. The reads are consistent, through etcd's quorum: a server that is partitioned from
 * the majority cannot respond.
 */
public final class KubernetesStateSource implements ClusterStateSource {

    private static final int OK = 200;

    private final ApiConnections connections;
    private final List<Member> servers;
    private final List<String> namespaces;

    /**
     * Creates the source. It connects at the first request.
     *
     * @param kubeconfig the credentials
     * @param servers the API servers, one for each node
     * @param namespaces the namespaces whose pods are read
     */
    public KubernetesStateSource(Kubeconfig kubeconfig, List<Member> servers, List<String> namespaces) {
        this.connections = new ApiConnections(kubeconfig);
        this.servers = List.copyOf(servers);
        this.namespaces = List.copyOf(namespaces);
    }

    @Override
    public Map<String, String> inspect(Duration deadline) throws InterruptedException {
        Map<String, String> seen = new TreeMap<>();
        items("/api/v1/nodes", deadline).forEach(node -> seen.put("node " + name(node), node(node)));
        for (String namespace : namespaces) {
            items("/api/v1/namespaces/%s/pods".formatted(namespace), deadline)
                    .forEach(pod -> seen.put("pod " + shortName(pod), pod(pod)));
        }
        return seen;
    }

    /**
     * Describes a node's condition {@code Ready}. Its status becomes {@code Unknown} if the node does not renew its
     * lease within the node monitor's grace period.
     */
    static String node(JsonNode node) {
        String ready = condition(node, "Ready");
        return switch (ready) {
            case "True" -> "Ready";
            case "False" -> "NotReady";
            default -> "NotReady (%s)".formatted(ready.isEmpty() ? "never reported" : ready);
        };
    }

    /** Describes a pod's phase, its readiness, and how often its containers were restarted. */
    static String pod(JsonNode pod) {
        long restarts = 0;
        for (JsonNode container : pod.path("status").path("containerStatuses")) {
            restarts += container.path("restartCount").asLong();
        }
        String ready = condition(pod, "Ready").equals("True") ? "ready" : "not ready";
        String phase = pod.path("metadata").has("deletionTimestamp")
                ? "Terminating"
                : pod.path("status").path("phase").asText("unknown");
        return "%s, %s, %s".formatted(phase, ready, Quantities.count(restarts, "restart"));
    }

    @Override
    public void close() {
        connections.close();
    }

    private static String name(JsonNode object) {
        return object.path("metadata").path("name").asText();
    }

    /** Removes the prefix with the drill's name from pods that a drill created. */
    private static String shortName(JsonNode pod) {
        String name = name(pod);
        boolean made = pod.path("metadata").path("labels").has(RegisterMap.LABEL);
        int own = name.lastIndexOf("-" + Manifests.WEB + "-");
        return made && own > 0 ? name.substring(own + 1) : name;
    }

    private static String condition(JsonNode object, String type) {
        for (JsonNode condition : object.path("status").path("conditions")) {
            if (condition.path("type").asText().equals(type)) {
                return condition.path("status").asText();
            }
        }
        return "";
    }

    private Iterable<JsonNode> items(String path, Duration deadline) throws InterruptedException {
        return first(ApiRequests.Request.get(path), deadline)
                .<Iterable<JsonNode>>map(list -> list.path("items"))
                .orElse(List.of());
    }

    private Optional<JsonNode> first(ApiRequests.Request request, Duration deadline) throws InterruptedException {
        CompletableFuture<JsonNode> first = new CompletableFuture<>();
        for (Member server : servers) {
            var _ = connections.of(server).send(request, deadline).thenAccept(reply -> {
                if (reply.status() == OK) {
                    first.complete(ApiResponse.tree(reply.text()));
                }
            });
        }
        try {
            return Optional.of(first.get(deadline.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException("an answer that is completed by us cannot fail", e.getCause());
        }
    }
}
