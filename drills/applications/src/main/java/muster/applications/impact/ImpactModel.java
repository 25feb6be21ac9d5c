package muster.applications.impact;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.applications.cluster.Application;
import muster.applications.cluster.ClusterRoutes;
import muster.applications.cluster.ObjectKind;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedNode;
import muster.applications.cluster.RecordedPod;
import muster.engine.application.ApplicationImpact;
import muster.engine.application.ImpactReport;

/** What all predictions about one recorded cluster share. Not thread-safe. */
public final class ImpactModel {

    /** An application with what it depends on, and its impact if nothing of that is touched. */
    record Profile(
            Application application,
            List<JsonNode> services,
            List<ClusterRoutes.Route> routes,
            List<PodVolume> volumes,
            boolean resolvesNames,
            ApplicationImpact untouched) {}

    private final RecordedCluster cluster;
    private final ClusterRoutes routes;
    private final PodTerms terms;
    private final DisruptionBudgets budgets;
    private final Map<String, Rescheduling.Usage> usage = new HashMap<>();
    private final List<Profile> profiles;

    public ImpactModel(RecordedCluster cluster) {
        this.cluster = cluster;
        routes = new ClusterRoutes(cluster);
        terms = new PodTerms(cluster);
        budgets = new DisruptionBudgets(cluster);
        cluster.nodes().forEach(node -> usage.put(node.name(), Rescheduling.Usage.of(cluster.podsOn(node.name()))));
        profiles = cluster.applications().stream()
                .map(each -> profile(each, routes.services(each), routes.routes(each)))
                .toList();
    }

    /**
     * Predicts the loss or the drain of nodes.
     *
     * @param nodes those that go away together; empty for each node in turn
     * @param startWithin how long a new pod may take until it serves
     */
    public ImpactReport report(String site, List<String> nodes, boolean drain, Duration startWithin) {
        Stream<List<String>> groups = nodes.isEmpty()
                ? cluster.nodes().stream().map(node -> List.of(node.name()))
                : Stream.of(nodes.stream()
                        .distinct()
                        .map(name -> cluster.requireNode(name).name())
                        .toList());
        List<String> notes = new ArrayList<>();
        notes.add(
                "A new pod is taken to serve within %d s. Calls between applications are not visible here: only a probe finds them."
                        .formatted(startWithin.toSeconds()));
        if (!drain
                && cluster.nodes().stream().filter(RecordedNode::controlPlane).count() > 1) {
            notes.add("The loss of etcd's leader can take up to 35 s longer to notice.");
        }
        String refused = Stream.of(ObjectKind.values())
                .filter(cluster::refused)
                .map(ObjectKind::resource)
                .collect(Collectors.joining(", "));
        if (!refused.isEmpty()) {
            notes.add("These credentials may not list %s. The role in k8s-manifests/impact may.".formatted(refused));
        }
        return new ImpactReport(
                ImpactReport.SCHEMA,
                site,
                drain,
                groups.map(group -> forecast(drain ? Disruption.drain(group) : Disruption.loss(group, false))
                                .loss(startWithin))
                        .toList(),
                ProbeOffers.of(this, nodes),
                notes);
    }

    public Forecast forecast(Disruption disruption) {
        return new Forecast(this, disruption);
    }

    public RecordedCluster cluster() {
        return cluster;
    }

    ClusterRoutes routes() {
        return routes;
    }

    DisruptionBudgets budgets() {
        return budgets;
    }

    List<Profile> profiles() {
        return profiles;
    }

    Profile profile(Application application, List<JsonNode> services, List<ClusterRoutes.Route> ways) {
        List<RecordedPod> ready = application.ready();
        return new Profile(
                application,
                services,
                ways,
                ready.stream()
                        .flatMap(pod -> PodVolume.of(cluster, pod).stream())
                        .toList(),
                ready.stream().anyMatch(RecordedPod::usesClusterDns),
                PodReplacement.untouched(application));
    }

    Rescheduling reschedule(Disruption disruption, List<RecordedPod> pods) {
        return new Rescheduling(cluster, terms, usage, disruption, pods);
    }
}
