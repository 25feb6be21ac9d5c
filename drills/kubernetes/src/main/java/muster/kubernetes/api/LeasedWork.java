package muster.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import muster.engine.cluster.Call;
import muster.engine.member.StoreKind;

/**
 * Work of the control plane that only one server does at a time: the holder of a lease. An object requests the
 * work, and shows when it is done. The objects start no processes.
 */
public enum LeasedWork {
    /** The scheduler assigns a pod to a node. */
    SCHEDULING(
            StoreKind.K3S_SCHEDULER.id(),
            "kube-scheduler",
            "/api/v1",
            "pods",
            "a write creates a pod, and is acknowledged when the same API server says that it is bound to a node") {
        @Override
        ObjectNode manifest(String run, Call call) {
            return Manifests.unscheduled(run, call);
        }

        @Override
        boolean done(JsonNode pod) {
            return !pod.path("spec").path("nodeName").asText("").isEmpty();
        }
    },

    /** The ReplicaSet controller in the controller-manager observes a ReplicaSet with 0 replicas. */
    CONTROLLING(
            StoreKind.K3S_CONTROLLERS.id(),
            "kube-controller-manager",
            "/apis/apps/v1",
            "replicasets",
            "a write creates an empty ReplicaSet, and is acknowledged when the same API server says that its controller observed it") {
        @Override
        ObjectNode manifest(String run, Call call) {
            return Manifests.uncontrolled(run, call);
        }

        @Override
        boolean done(JsonNode set) {
            return set.path("status").path("observedGeneration").asLong(0) > 0;
        }
    };

    private final String store;
    private final String lease;
    private final String group;
    private final String resource;
    private final String write;

    LeasedWork(String store, String lease, String group, String resource, String write) {
        this.store = store;
        this.lease = lease;
        this.group = group;
        this.resource = resource;
        this.write = write;
    }

    /** Returns the name of the store in a drill. */
    public String store() {
        return store;
    }

    /** Returns the name of the lease in {@code kube-system}. */
    String lease() {
        return lease;
    }

    /** Describes a write, for the report. */
    String write() {
        return write;
    }

    /** Returns the resource name of the objects. */
    String resource() {
        return resource;
    }

    /** Returns the objects of a run. */
    RunObjects objects(String run) {
        return new RunObjects(group, resource, run);
    }

    /** Returns the object that a write creates. */
    abstract ObjectNode manifest(String run, Call call);

    /** Returns whether the work for an object is done. */
    abstract boolean done(JsonNode object);
}
