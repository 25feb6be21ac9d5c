package muster.applications.impact;

import java.util.List;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedPod;

/**
 * What happens to a cluster.
 *
 * @param nodes the nodes that are lost or drained
 * @param pod {@code NAMESPACE/NAME} of the pod that is killed; else empty
 * @param election true if a lost node is known to lead etcd
 */
public record Disruption(Kind kind, List<String> nodes, String pod, boolean election) {

    /** The kinds for which there are rules. */
    public enum Kind {
        LOSS,
        DRAIN,
        POD_KILL
    }

    public static Disruption loss(List<String> nodes, boolean election) {
        return new Disruption(Kind.LOSS, nodes, "", election);
    }

    public static Disruption drain(List<String> nodes) {
        return new Disruption(Kind.DRAIN, nodes, "", false);
    }

    public static Disruption podKill(String pod) {
        return new Disruption(Kind.POD_KILL, List.of(), pod, false);
    }

    boolean isLoss() {
        return kind == Kind.LOSS;
    }

    boolean loses(String node) {
        return isLoss() && nodes.contains(node);
    }

    /** Returns the pods that it takes, or tries to evict. */
    public List<RecordedPod> pods(RecordedCluster cluster) {
        return (kind == Kind.POD_KILL
                        ? cluster.pods().stream().filter(each -> each.name().equals(pod))
                        : nodes.stream().flatMap(node -> cluster.podsOn(node).stream()))
                .filter(each -> !each.terminating() && !(kind == Kind.DRAIN && each.belongsToNode()))
                .toList();
    }

    String place() {
        return String.join(", ", nodes);
    }
}
