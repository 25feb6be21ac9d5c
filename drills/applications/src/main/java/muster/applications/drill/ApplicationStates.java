package muster.applications.drill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import muster.applications.cluster.Application;
import muster.applications.cluster.ClusterApi;
import muster.applications.cluster.ClusterReader;
import muster.applications.cluster.RecordedPod;
import muster.engine.check.AsPredicted;
import muster.engine.cluster.ClusterStateSource;
import muster.engine.error.CodedException;

/** The state of the nodes, and of the pods of the probed applications. */
record ApplicationStates(ClusterApi api, List<Application> applications) implements ClusterStateSource {

    /** Whole namespaces are listed, on servers that the drill has weakened. */
    private static final Duration PAUSE = Duration.ofMillis(1_500);

    @Override
    public Map<String, String> inspect(Duration deadline) throws InterruptedException {
        Thread.sleep(PAUSE);
        ClusterReader reader = new ClusterReader(api, deadline);
        Map<String, String> states = new TreeMap<>();
        List<RecordedPod> pods = new ArrayList<>();
        try {
            reader.nodes().forEach(node -> states.put("node " + node.name(), node.ready() ? "Ready" : "NotReady"));
            for (String namespace :
                    applications.stream().map(Application::namespace).distinct().toList()) {
                pods.addAll(reader.pods("metadata.namespace=" + namespace));
            }
        } catch (CodedException away) {
            // The API may be what the drill has broken.
            return Map.of();
        }
        for (Application application : applications) {
            states.put(
                    AsPredicted.PODS_OF + application.name(),
                    pods.stream()
                            .filter(pod -> application.pods().stream()
                                    .anyMatch(old -> old.name().equals(pod.name())
                                            || (!old.ownerKind().isEmpty()
                                                    && old.owner().equals(pod.owner()))))
                            .map(pod -> pod.state() + (pod.node().isEmpty() ? "" : " on " + pod.node()))
                            .sorted()
                            .reduce((one, other) -> one + " and " + other)
                            .orElse("no pod"));
        }
        return states;
    }
}
