package muster.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import muster.engine.cluster.Store;
import muster.kubernetes.ApiRequests;

/**
 * All objects of one kind that have a run's label.
 *
 * @param group the API path of the kind's group: {@code /api/v1}
 * @param resource the resource name, such as {@code pods}
 * @param run the id of the run
 */
record RunObjects(String group, String resource, String run) {

    /** Returns the objects of a kind from the core group. */
    static RunObjects core(String resource, String run) {
        return new RunObjects("/api/v1", resource, run);
    }

    /** Returns the path of the collection. */
    String path() {
        return "%s/namespaces/%s/%s".formatted(group, RegisterMap.NAMESPACE, resource);
    }

    /** Returns the path of one object. */
    String path(String name) {
        return path() + "/" + name;
    }

    /** Returns all of them with a consistent read, through etcd's quorum. */
    JsonNode list(ApiFailover failover) throws InterruptedException {
        return failover.ask("listed " + resource, ApiRequests.Request.get(path() + selected()))
                .body()
                .path("items");
    }

    /**
     * Deletes all of them with one request, and waits until none is left or the deadline has expired.
     *
     * @throws muster.engine.error.ClusterException if no API server executes the request
     */
    Store.Removal remove(ApiFailover failover) throws InterruptedException {
        long there = list(failover).size();
        if (there == 0) {
            return new Store.Removal(0, 0);
        }
        // Keep each pod's grace period. If a pod disappears from the API immediately while kubelet 1.34 syncs it, the
        // record of its allocated resources is missing, and the kubelet crashes.
        failover.ask("deleted the run's " + resource, ApiRequests.Request.delete(path() + selected()));
        long left = list(failover).size();
        while (left > 0 && failover.awaitRetry()) {
            left = list(failover).size();
        }
        return new Store.Removal(there, left);
    }

    private String selected() {
        return "?labelSelector="
                + URLEncoder.encode(RegisterMap.LABEL + "=" + RegisterMap.label(run), StandardCharsets.UTF_8);
    }
}
