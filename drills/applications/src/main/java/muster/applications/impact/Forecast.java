package muster.applications.impact;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.applications.cluster.Application;
import muster.applications.cluster.ClusterRoutes;
import muster.applications.cluster.LabelSelector;
import muster.applications.cluster.ObjectKind;
import muster.applications.cluster.RecordedCluster;
import muster.engine.application.ApplicationImpact;
import muster.engine.application.ApplicationImpact.Effect;
import muster.engine.application.ImpactReport;
import muster.engine.application.ProbePrediction;
import muster.engine.application.ProbeSettings;
import muster.engine.check.Quantities;
import muster.engine.json.StoredNames;
import org.jspecify.annotations.Nullable;

/** What one disruption costs each application: through its own pods, its storage, its ingress controller and the cluster's DNS. */
public final class Forecast {

    private static final long USUAL_START = ProbeSettings.START_WITHIN.toSeconds();
    private static final LabelSelector DNS =
            new LabelSelector(List.of(new LabelSelector.Expression("k8s-app", "In", List.of("kube-dns"))));

    private final ImpactModel model;
    private final RecordedCluster cluster;
    private final Disruption disruption;
    private final NodeLifecycle lifecycle;
    private final PodReplacement pods;
    private final Set<String> touched;
    private final Map<String, String> lostAddresses = new HashMap<>();
    private final Map<String, ApplicationImpact> controllers = new TreeMap<>();
    private final @Nullable ApplicationImpact dns;

    Forecast(ImpactModel model, Disruption disruption) {
        this.model = model;
        this.cluster = model.cluster();
        this.disruption = disruption;
        lifecycle = NodeLifecycle.of(cluster, disruption);
        pods = new PodReplacement(model, disruption, lifecycle);
        touched = cluster.applicationsOf(disruption.pods(cluster)).stream()
                .map(Application::name)
                .collect(Collectors.toSet());
        disruption.nodes().stream()
                .filter(disruption::loses)
                .forEach(node ->
                        cluster.requireNode(node).addresses().forEach(address -> lostAddresses.put(address, node)));
        model.routes()
                .controllers()
                .forEach(controller ->
                        shared(controller).ifPresent(impact -> controllers.put(controller.name(), impact)));
        dns = ProbeRoute.together(cluster, cluster.select("kube-system", DNS))
                .flatMap(this::shared)
                .orElse(null);
    }

    private Optional<ApplicationImpact> shared(Application application) {
        return Optional.of(pods.of(application, model.routes().services(application), USUAL_START))
                .filter(impact -> impact.effect() != Effect.UNAFFECTED);
    }

    /** Predicts the effect on every application. */
    public ImpactReport.Loss loss(Duration startWithin) {
        List<ApplicationImpact> all = model.profiles().stream()
                .map(profile -> withDependencies(
                        profile,
                        touched.contains(profile.application().name())
                                ? pods.of(profile.application(), profile.services(), startWithin.toSeconds())
                                : profile.untouched()))
                .toList();
        List<String> notes = new ArrayList<>(lifecycle.notes());
        if (dns != null) {
            notes.add("The cluster's DNS (%s): %s. Pods that resolve names may fail with it."
                    .formatted(dns.name(), dns.describe()));
        }
        return new ImpactReport.Loss(disruption.nodes(), sentence(all), all, pods.blockers(), notes);
    }

    /** Predicts what a probe sees, which also depends on the address that it calls. */
    public ProbePrediction probe(ProbeSettings probe, ProbeRoute route) {
        Application application = route.application();
        String name = application == null ? "" : application.name();
        String entry = route.node();
        if (entry != null && disruption.loses(entry)) {
            return new ProbePrediction(
                    probe.name(), ApplicationImpact.untilNode(name, "the probe's address is that of " + entry, null));
        }
        if (application == null) {
            return new ProbePrediction(
                    probe.name(),
                    ApplicationImpact.unknown(name, "no Service or Ingress has its address: name its application"));
        }
        long start = probe.startWithin().toSeconds();
        ApplicationImpact impact = withDependencies(
                model.profile(application, route.services(), route.routes()),
                pods.of(application, route.services(), start));
        if (route.local() && impact.effect() == Effect.DOWN) {
            impact = ApplicationImpact.unknown(
                    name, "its address reaches only pods on %s, and the new pod may start elsewhere".formatted(entry));
        } else if (route.floating() && disruption.isLoss()) {
            impact = worse(
                    impact,
                    ApplicationImpact.unknown(name, "a load balancer decides which node has the probe's address"));
        }
        long settles = application.pods().stream()
                .map(pod -> pods.untilReplaced(pod, start))
                .flatMap(time -> Stream.ofNullable(time.mostSeconds()))
                .reduce(0L, Math::max);
        long serves = impact.effect() == Effect.DOWN_UNTIL_NODE
                ? application.pods().stream().map(pods::servesFor).reduce(0L, Math::max)
                : 0;
        return new ProbePrediction(probe.name(), impact, Duration.ofSeconds(settles), Duration.ofSeconds(serves));
    }

    /** Describes each pod that is deleted if the disruption lasts this long. None of them moves back. */
    public List<String> deletions(Duration length) {
        long notReady = length.toSeconds() - lifecycle.detection().leastSeconds();
        return disruption.pods(cluster).stream()
                .filter(pod -> !disruption.isLoss()
                        || (lifecycle.standstill() == null
                                && pod.toleration()
                                        .filter(seconds -> seconds <= notReady)
                                        .isPresent()))
                .map(pod -> pod.name()
                        + (pod.localData().isEmpty()
                                ? ""
                                : ", with the data of its "
                                        + String.join(" and ", pod.localData())
                                                .replace("hostPath", "hostPath left behind"))
                        + (pod.ownerKind().isEmpty() ? "; nothing replaces it" : ""))
                .toList();
    }

    private ApplicationImpact withDependencies(ImpactModel.Profile profile, ApplicationImpact own) {
        String name = own.name();
        ApplicationImpact impact = own;
        for (PodVolume volume : disruption.isLoss() ? profile.volumes() : List.<PodVolume>of()) {
            impact = worse(impact, storage(name, volume));
        }
        if (!profile.routes().isEmpty()) {
            impact = worse(
                    impact,
                    profile.routes().stream()
                            .flatMap(route -> Stream.ofNullable(ingress(name, route)))
                            .max(Comparator.comparing(ApplicationImpact::effect))
                            .orElse(null));
        }
        if (!controllers.isEmpty()
                && !controllers.containsKey(name)
                && profile.routes().isEmpty()
                && (!profile.services().isEmpty() || cluster.refused(ObjectKind.SERVICES))) {
            impact = worse(
                    impact,
                    model.routes()
                            .refused()
                            .map(kind -> ApplicationImpact.unknown(
                                    name, "an ingress controller is affected, and " + kind.refusal()))
                            .orElse(null));
        }
        // A resolver repeats its query, so the loss of one DNS pod of several only delays it.
        if (dns != null
                && dns.effect() != Effect.DEGRADED
                && profile.resolvesNames()
                && impact.effect() == Effect.UNAFFECTED) {
            return ApplicationImpact.unknown(
                    name, "it fails if it resolves names: the cluster's DNS is " + dns.describe());
        }
        return impact;
    }

    private @Nullable ApplicationImpact storage(String name, PodVolume volume) {
        String server = lostAddresses.get(volume.server());
        if (server != null) {
            return ApplicationImpact.untilNode(
                    name,
                    "%s is the NFS server of its volume %s".formatted(server, volume.name()),
                    Remedies.sharedStorage());
        }
        if (volume.mayLiveOn(disruption.nodes().size())) {
            return ApplicationImpact.unknown(name, "Longhorn may serve its volume only from " + disruption.place());
        }
        return volume.unread(cluster)
                .map(reason -> ApplicationImpact.unknown(name, reason))
                .orElse(null);
    }

    private @Nullable ApplicationImpact ingress(String name, ClusterRoutes.Route route) {
        if (route.controllers().isEmpty()) {
            return route.served() && !touched.isEmpty() && disruption.kind() != Disruption.Kind.POD_KILL
                    ? ApplicationImpact.unknown(name, "the pods of its ingress controller are not known")
                    : null;
        }
        for (Application controller : route.controllers()) {
            ApplicationImpact lost = controllers.get(controller.name());
            if (lost != null && !lost.name().equals(name)) {
                return route.controllers().size() > 1
                        ? ApplicationImpact.unknown(name, "it may be behind the ingress controller " + lost.name())
                        : new ApplicationImpact(
                                name,
                                lost.effect(),
                                lost.interval(),
                                lost.failing(),
                                "it is behind the ingress controller " + lost.name(),
                                lost.remedy());
            }
        }
        return null;
    }

    /** Of two partial outages on one path, a call must pass both. */
    private static ApplicationImpact worse(ApplicationImpact one, @Nullable ApplicationImpact other) {
        // An outage with an end says nothing about the end of an unknown one.
        if (other == null || (one.effect() == Effect.UNKNOWN && other.effect() == Effect.DOWN)) {
            return one;
        }
        if (one.effect() != other.effect() || one.interval() == null || other.interval() == null) {
            return other.effect().compareTo(one.effect()) > 0 ? other : one;
        }
        ApplicationImpact longer = other.interval().upper() > one.interval().upper() ? other : one;
        return one.failing() == null || other.failing() == null
                ? longer
                : new ApplicationImpact(
                        one.name(),
                        Effect.DEGRADED,
                        longer.interval(),
                        1 - (1 - one.failing()) * (1 - other.failing()),
                        one.reason() + "; " + other.reason(),
                        longer.remedy());
    }

    private String sentence(List<ApplicationImpact> all) {
        long stopped = all.stream().filter(each -> each.effect().stops()).count();
        StringBuilder sentence = new StringBuilder("If %s %s %s, %d of %s %s"
                .formatted(
                        disruption.place(),
                        disruption.nodes().size() == 1 ? "is" : "are",
                        disruption.isLoss() ? "lost" : "drained",
                        stopped,
                        Quantities.count(all.size(), "application"),
                        stopped == 1 ? "stops" : "stop"));
        for (Effect effect : List.of(Effect.DEGRADED, Effect.UNKNOWN)) {
            long count = all.stream().filter(each -> each.effect() == effect).count();
            if (count > 0) {
                sentence.append(
                        ", %d %s %s".formatted(count, count == 1 ? "is" : "are", StoredNames.kebab(effect.name())));
            }
        }
        return sentence + (pods.blockers().isEmpty() ? "." : ". The drain is blocked.");
    }
}
