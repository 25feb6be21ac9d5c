package muster.kubernetes.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import muster.kubernetes.ApiRequests;

/**
 * The namespace for the objects that drills create. It is never deleted, because somebody else may have created it
 * or may use it.
 */
final class RunNamespace {

    private RunNamespace() {}

    /** Creates the namespace if it does not exist. */
    static void make(ApiFailover failover) throws InterruptedException {
        int status = failover.ask(
                        "read the namespace " + RegisterMap.NAMESPACE,
                        ApiRequests.Request.get("/api/v1/namespaces/" + RegisterMap.NAMESPACE),
                        ApiOutcomes.NOT_FOUND)
                .status();
        if (status != ApiOutcomes.NOT_FOUND) {
            return;
        }
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("apiVersion", "v1").put("kind", "Namespace");
        object.putObject("metadata")
                .put("name", RegisterMap.NAMESPACE)
                .putObject("labels")
                .put("app.kubernetes.io/managed-by", "muster");
        failover.ask(
                "made the namespace " + RegisterMap.NAMESPACE,
                ApiRequests.Request.create("/api/v1/namespaces", object.toString()),
                ApiOutcomes.CONFLICT);
    }
}
