package muster.applications.drill;

import java.net.URI;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.applications.cluster.Application;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedPod;
import muster.applications.error.ApplicationError;
import muster.applications.impact.ProbeRoute;
import muster.engine.drill.Drill;
import muster.engine.drill.Target;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import org.jspecify.annotations.Nullable;

/**
 * What the user has chosen for the targets {@code node-of} and {@code pod-of}, in place of the drill's own choice.
 *
 * @param application {@code NAMESPACE/NAME}
 */
public record ApplicationTargets(
        @Nullable String application, @Nullable String node) {

    /** Locates these targets. Without any application, a node is the one with the most pods. */
    Drill locate(Drill drill, RecordedCluster cluster, Collection<ProbeRoute> probes) {
        return drill.withTargets(target -> target instanceof Target.OfApplication of
                ? new Target.OfApplication(of.application(), of.pod(), member(drill, of, cluster, probes))
                : target);
    }

    private Member member(
            Drill drill, Target.OfApplication target, RecordedCluster cluster, Collection<ProbeRoute> probes) {
        if (node != null && !target.pod()) {
            return member(cluster.requireNode(node).name(), node);
        }
        String named = Objects.requireNonNullElse(application, target.application());
        Optional<Application> chosen = named.isEmpty()
                ? probes.stream()
                        .flatMap(probe -> Stream.ofNullable(probe.application()))
                        .findFirst()
                : Optional.of(cluster.requireApplication(named));
        if (chosen.isEmpty() && target.pod()) {
            throw UserException.usage(
                    ApplicationError.NO_APPLICATION_CHOSEN.with(drill.name()), "add --application NAMESPACE/NAME");
        }
        // The loss of the node that a probe calls says nothing about the pods behind it.
        Comparator<List<RecordedPod>> best = Comparator.<List<RecordedPod>>comparingInt(List::size)
                .thenComparing(pods -> probes.stream()
                        .noneMatch(probe -> pods.getFirst().node().equals(probe.node())));
        RecordedPod pod = chosen.map(Application::pods).orElse(cluster.pods()).stream()
                .filter(each -> each.ready() && (node == null || node.equals(each.node())))
                .collect(Collectors.groupingBy(RecordedPod::node, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .max(best)
                .orElseThrow(() -> new UserException(
                        ApplicationError.NO_READY_POD.with(
                                chosen.map(Application::name).orElse("the cluster"), node == null ? "" : " on " + node),
                        "kubectl get pods -A -o wide"))
                .getFirst();
        return member(target.pod() ? pod.name() : pod.node(), pod.node());
    }

    private static Member member(String name, String node) {
        return new Member(name, node, URI.create(""));
    }
}
