package muster.kubernetes.postgres;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import muster.kubernetes.ObjectField;

/**
 * A running pod that Patroni or CloudNativePG manages.
 *
 * @param name the pod's name, which is also the member's name
 * @param uid the pod's UID, which distinguishes it from an earlier pod with the same name
 * @param node the node on which it runs
 * @param address its cluster-internal IP address
 * @param api the URL of its Patroni REST API, {@code http://10.42.0.9:8008}, or of its instance manager,
 *     {@code https://10.42.0.9:8000}
 * @param synchronous true if Patroni lists it as a synchronous standby; while there is one, Patroni switches over
 *     only to such a standby
 */
public record ManagedPod(String name, String uid, String node, String address, String api, boolean synchronous) {

    /**
     * Returns the running pods, ordered by name.
     *
     * @param api returns the URL of a pod's management API
     * @param synchronous the names of the synchronous standbys
     * @throws muster.engine.error.UserException if a field of a pod is invalid
     */
    static List<ManagedPod> running(Stream<Pod> pods, Function<Pod, String> api, Set<String> synchronous) {
        return pods.filter(pod -> pod.getMetadata().getDeletionTimestamp() == null
                        && pod.getStatus() != null
                        && pod.getStatus().getPodIP() != null)
                .map(pod -> of(pod, api.apply(pod), synchronous))
                .sorted(Comparator.comparing(ManagedPod::name))
                .toList();
    }

    private static ManagedPod of(Pod pod, String api, Set<String> synchronous) {
        String name = pod.getMetadata().getName();
        String object = "pod %s/%s".formatted(pod.getMetadata().getNamespace(), name);
        return new ManagedPod(
                new ObjectField(object, "metadata.name", name).name(),
                new ObjectField(object, "metadata.uid", pod.getMetadata().getUid()).uid(),
                new ObjectField(object, "spec.nodeName", pod.getSpec().getNodeName()).name(),
                new ObjectField(object, "status.podIP", pod.getStatus().getPodIP()).address(),
                api,
                synchronous.contains(name));
    }
}
