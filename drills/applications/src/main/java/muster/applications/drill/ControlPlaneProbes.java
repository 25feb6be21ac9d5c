package muster.applications.drill;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import muster.applications.cluster.ClusterApi;
import muster.applications.cluster.ClusterReader;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedNode;
import muster.applications.probe.ApplicationProbe;
import muster.engine.application.ProbeSettings;
import muster.engine.error.ClusterException;
import muster.engine.run.load.RunApplications;

/** The probes that time a cold start: until the API serves, and until the nodes are Ready. */
final class ControlPlaneProbes {

    private final ClusterApi api;
    private final List<RecordedNode> before;
    private volatile List<String> cut = List.of();
    private volatile boolean wentDown;

    ControlPlaneProbes(ClusterApi api, RecordedCluster cluster) {
        this.api = api;
        this.before = cluster.nodes().stream().filter(RecordedNode::ready).toList();
    }

    Stream<RunApplications.Probe> probes() {
        return Stream.of(
                ApplicationProbe.of(ProbeSettings.of("API", "any API server"), this::listNodes),
                ApplicationProbe.of(ProbeSettings.of("Nodes", "the API, for the condition Ready"), this::requireReady));
    }

    /** Called before these nodes lose their power. */
    void cutting(List<String> nodes) {
        cut = nodes;
    }

    private List<RecordedNode> listNodes(int millis) throws InterruptedException {
        try {
            return new ClusterReader(api, Duration.ofMillis(millis)).nodes();
        } catch (ClusterException e) {
            wentDown = !cut.isEmpty();
            throw e;
        }
    }

    /** After a power cut, etcd still has the old condition. Only a report from the new boot counts. */
    private void requireReady(int millis) throws IOException, InterruptedException {
        List<RecordedNode> now = listNodes(millis);
        for (RecordedNode old : before) {
            boolean boots = wentDown && cut.contains(old.name());
            if (now.stream()
                    .noneMatch(node -> node.name().equals(old.name())
                            && node.ready()
                            && !(boots && node.bootId().equals(old.bootId())))) {
                throw new IOException("node \"%s\" is not Ready".formatted(old.name()));
            }
        }
    }
}
