package muster.applications.impact;

import static muster.applications.cluster.ObjectValues.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import muster.applications.cluster.Application;
import muster.applications.cluster.ObjectKind;
import muster.applications.cluster.RecordedCluster;
import muster.applications.cluster.RecordedNode;
import muster.applications.cluster.RecordedPod;
import muster.engine.application.ApplicationImpact;
import muster.engine.application.ApplicationImpact.Effect;
import muster.engine.application.ApplicationImpact.Remedy;
import muster.engine.application.ApplicationImpact.Seconds;
import muster.engine.application.ImpactReport;
import muster.engine.command.ShellCommand;

/** What one disruption does to the pods of each application, by the rules of their controllers. Dependencies are left to {@link Forecast}. */
final class PodReplacement {

    /** A deleted pod may get new connections for so many seconds, until each kube-proxy has dropped it. */
    private static final long ENDPOINT_REMOVAL = 5;

    private static final Set<String> KNOWN_OWNERS =
            Set.of("", "Node", "DaemonSet", "ReplicaSet", "ReplicationController", "StatefulSet", "Job");

    private final ImpactModel model;
    private final RecordedCluster cluster;
    private final Disruption disruption;
    private final NodeLifecycle lifecycle;
    private final Map<String, ImpactReport.Blocker> blockers = new TreeMap<>();
    private final Set<String> taken = new HashSet<>();
    private final Rescheduling scheduling;

    PodReplacement(ImpactModel model, Disruption disruption, NodeLifecycle lifecycle) {
        this.model = model;
        this.cluster = model.cluster();
        this.disruption = disruption;
        this.lifecycle = lifecycle;
        List<RecordedPod> pods = disruption.pods(cluster);
        for (RecordedPod pod : pods) {
            blocker(pod).ifPresentOrElse(blocker -> blockers.put(pod.name(), blocker), () -> taken.add(pod.name()));
        }
        scheduling = model.reschedule(
                disruption, pods.stream().filter(this::isReplaced).toList());
        // A budget lets the next pod go only when the last one has been replaced.
        for (Application application :
                disruption.kind() == Disruption.Kind.DRAIN ? cluster.applicationsOf(pods) : List.<Application>of()) {
            application.ready().stream()
                    .filter(pod -> scheduling.obstacleOf(pod).isPresent())
                    .skip(model.budgets().allowed(application.pods().getFirst()))
                    .forEach(pod -> {
                        Rescheduling.Obstacle obstacle =
                                scheduling.obstacleOf(pod).orElseThrow();
                        taken.remove(pod.name());
                        blockers.put(
                                pod.name(),
                                new ImpactReport.Blocker(
                                        pod.name(),
                                        "its disruption budget waits for a replacement, but " + obstacle.reason(),
                                        new Remedies(cluster, application).against(obstacle.rule(), pod)));
                    });
        }
    }

    /** Returns the effect on an application that loses no pod. */
    static ApplicationImpact untouched(Application application) {
        return application.ready().isEmpty()
                ? ApplicationImpact.unknown(application.name(), "none of its pods is ready now")
                : ApplicationImpact.unaffected(application.name(), "it keeps all its pods");
    }

    List<ImpactReport.Blocker> blockers() {
        return List.copyOf(blockers.values());
    }

    /**
     * Predicts the effect on an application.
     *
     * @param services those through which it is reached
     * @param start the seconds that a new pod may take
     */
    ApplicationImpact of(Application application, List<JsonNode> services, long start) {
        String name = application.name();
        List<RecordedPod> ready = application.ready();
        List<RecordedPod> gone =
                ready.stream().filter(pod -> taken.contains(pod.name())).toList();

        if (gone.isEmpty()) {
            return ready.stream()
                    .flatMap(pod -> Stream.ofNullable(blockers.get(pod.name())))
                    .map(blocker -> ApplicationImpact.unaffected(name, "the drain is blocked: " + blocker.reason()))
                    .findFirst()
                    .orElseGet(() -> untouched(application));
        }
        RecordedPod first = gone.getFirst();
        boolean drain = disruption.kind() == Disruption.Kind.DRAIN;
        if (drain && cluster.refused(ObjectKind.BUDGETS)) {
            return ApplicationImpact.unknown(name, ObjectKind.BUDGETS.refusal());
        }
        if (!KNOWN_OWNERS.contains(first.ownerKind())) {
            return ApplicationImpact.unknown(name, "the operator of its %s decides".formatted(first.ownerKind()));
        }
        int atOnce = drain ? Math.clamp(model.budgets().allowed(first), 1, gone.size()) : gone.size();
        if (atOnce < ready.size()) {
            return partial(application, services, atOnce, ready.size());
        }
        return gone.stream()
                .map(pod -> replacement(application, pod, start))
                .min(Comparator.<ApplicationImpact>comparingLong(each -> each.interval() == null
                        ? Long.MAX_VALUE - 1
                        : each.interval().upper()))
                .orElseThrow();
    }

    /** Returns the time from the disruption until a pod's replacement serves, if nothing keeps it from starting. */
    Seconds untilReplaced(RecordedPod pod, long start) {
        long toleration = pod.toleration().orElse(0L);
        boolean waitsForOld = pod.ownerKind().equals("StatefulSet")
                || PodVolume.of(cluster, pod).stream()
                        .anyMatch(volume -> volume.attachedBy().isPresent() || volume.hasMode("ReadWriteOncePod"));
        // A deleted pod may serve on while its replacement starts.
        return switch (disruption.kind()) {
            case LOSS ->
                lifecycle
                        .detection()
                        .plus(
                                toleration + pod.startDelay(),
                                toleration
                                        + pod.startDelay()
                                        + start
                                        + NodeLifecycle.PERIOD
                                        + NodeLifecycle.TAINT_INTERVAL
                                                * (disruption.nodes().size() - 1L));
            case DRAIN -> new Seconds(0, pod.startDelay() + start + (waitsForOld ? pod.gracePeriod() : 0));
            case POD_KILL -> new Seconds(0, pod.startDelay() + start);
        };
    }

    /** Returns the seconds for which a pod may still answer. */
    long servesFor(RecordedPod pod) {
        return disruption.isLoss() ? 0 : pod.gracePeriod() + ENDPOINT_REMOVAL;
    }

    private ApplicationImpact partial(Application application, List<JsonNode> services, int gone, int ready) {
        String reason = gone + " of " + ready + " replicas " + (gone == 1 ? "is " : "are ")
                + (disruption.isLoss() ? "on " + disruption.place() : "removed at once");
        Seconds length = disruption.isLoss() ? lifecycle.detection() : new Seconds(0, ENDPOINT_REMOVAL);
        List<JsonNode> balanced = services.stream()
                .filter(service -> !text(service, "/spec/clusterIP").equals("None"))
                .toList();
        Remedy remedy = null;
        if (length.mostSeconds() == null) {
            reason += "; " + lifecycle.standstill();
            remedy = Remedies.moreServers();
        } else if (disruption.isLoss()) {
            for (JsonNode service : balanced) {
                if (remedy == null
                        && service.at("/spec/publishNotReadyAddresses").asBoolean()) {
                    length = Seconds.ENDLESS;
                    reason += "; its Service has publishNotReadyAddresses";
                    remedy = new Remedy(
                            "Let the Service drop dead pods",
                            ShellCommand.of(
                                            "kubectl",
                                            "-n",
                                            application.namespace(),
                                            "patch",
                                            "service",
                                            text(service, "/metadata/name"),
                                            "-p",
                                            "{\"spec\": {\"publishNotReadyAddresses\": false}}")
                                    .text());
                }
            }
        }
        return new ApplicationImpact(
                application.name(),
                Effect.DEGRADED,
                length,
                services.isEmpty() ? null : (Double) ((double) gone / ready),
                reason,
                remedy);
    }

    private ApplicationImpact replacement(Application application, RecordedPod pod, long start) {
        String name = application.name();
        Remedies remedies = new Remedies(cluster, application);
        if (lifecycle.standstill() != null) {
            return ApplicationImpact.untilNode(
                    name, "nothing moves: " + lifecycle.standstill(), Remedies.moreServers());
        }
        if (disruption.isLoss() && pod.belongsToNode()) {
            return ApplicationImpact.untilNode(
                    name,
                    pod.ownerKind().equals("Node")
                            ? "a static pod stays on its node"
                            : "a DaemonSet's pod stays on its node",
                    null);
        }
        if (pod.ownerKind().isEmpty()) {
            return pod.toleration().isEmpty()
                    ? ApplicationImpact.untilNode(name, "a pod without an owner is not replaced", remedies.controller())
                    : new ApplicationImpact(
                            name,
                            Effect.DOWN,
                            Seconds.ENDLESS,
                            null,
                            "a pod without an owner is deleted, and not replaced",
                            remedies.controller());
        }
        Optional<ApplicationImpact> stuck = scheduling
                .obstacleOf(pod)
                .filter(Rescheduling.Obstacle::certain)
                .map(obstacle ->
                        ApplicationImpact.untilNode(name, obstacle.reason(), remedies.against(obstacle.rule(), pod)));
        return unknowable(pod)
                .map(reason -> ApplicationImpact.unknown(name, reason))
                .or(() -> stuck)
                .or(() -> disruption.isLoss() ? heldByLostNode(name, pod, remedies) : Optional.empty())
                .orElseGet(() -> new ApplicationImpact(
                        name,
                        Effect.DOWN,
                        untilReplaced(pod, start),
                        null,
                        moves(application, pod),
                        remedies.sooner(pod, disruption.isLoss())));
    }

    private Optional<String> unknowable(RecordedPod pod) {
        if (pod.ownerKind().equals("ReplicaSet") && cluster.refused(ObjectKind.REPLICA_SETS)) {
            return Optional.of(ObjectKind.REPLICA_SETS.refusal());
        }
        if (!List.of("", "default-scheduler").contains(text(pod.spec(), "/schedulerName"))) {
            return Optional.of("the scheduler %s decides".formatted(text(pod.spec(), "/schedulerName")));
        }
        if (pod.spec().has("resourceClaims")) {
            return Optional.of("the driver of its resource claims decides");
        }
        if (PodTerms.needsNamespaceLabels(pod)) {
            return Optional.of("its affinity selects namespaces by labels, which Muster does not read");
        }
        return PodVolume.of(cluster, pod).stream()
                .flatMap(volume -> volume.unread(cluster).stream())
                .findFirst()
                .or(() -> scheduling
                        .obstacleOf(pod)
                        .filter(obstacle -> !obstacle.certain())
                        .map(Rescheduling.Obstacle::reason));
    }

    private Optional<ApplicationImpact> heldByLostNode(String name, RecordedPod pod, Remedies remedies) {
        List<PodVolume> volumes = PodVolume.of(cluster, pod);
        for (PodVolume volume : volumes) {
            if (cluster.nodes().stream()
                    .filter(volume::reachableFrom)
                    .allMatch(node -> disruption.loses(node.name()))) {
                return Optional.of(ApplicationImpact.untilNode(
                        name,
                        "its volume %s is on %s%s"
                                .formatted(
                                        volume.name(),
                                        pod.node(),
                                        pod.ownerKind().equals("StatefulSet")
                                                ? ", and a StatefulSet's pod is not replaced"
                                                : ""),
                        Remedies.sharedStorage()));
            }
        }
        Optional<String> driver =
                volumes.stream().flatMap(volume -> volume.attachedBy().stream()).findFirst();
        if (driver.isPresent()) {
            return Optional.of(new ApplicationImpact(
                    name,
                    Effect.UNKNOWN,
                    null,
                    null,
                    "it stops, and %s decides when its volume is detached".formatted(driver.get()),
                    Remedies.outOfService(pod.node())));
        }
        if (pod.ownerKind().equals("StatefulSet")) {
            return Optional.of(ApplicationImpact.untilNode(
                    name, "a StatefulSet's pod is not replaced", Remedies.outOfService(pod.node())));
        }
        if (pod.toleration().isEmpty()) {
            return Optional.of(ApplicationImpact.untilNode(
                    name, "it tolerates an unreachable node forever", remedies.shorterToleration(pod)));
        }
        return volumes.stream()
                .filter(volume -> volume.hasMode("ReadWriteOncePod"))
                .findFirst()
                .map(volume -> ApplicationImpact.untilNode(
                        name,
                        "its old pod keeps the volume %s (ReadWriteOncePod)".formatted(volume.name()),
                        Remedies.outOfService(pod.node())));
    }

    private String moves(Application application, RecordedPod pod) {
        int replicas = application.ready().size();
        List<String> data = Stream.concat(
                        pod.localData().stream(),
                        PodVolume.of(cluster, pod).stream()
                                .filter(volume -> volume.spec().has("hostPath"))
                                .map(_ -> "hostPath"))
                .distinct()
                .toList();
        return (replicas == 1 ? "1 replica" : "all " + replicas + " replicas are on " + disruption.place())
                + (disruption.isLoss() ? "; it tolerates " + pod.toleration().orElseThrow() + " s" : "")
                + (data.isEmpty() ? "" : "; it starts without the data of its " + String.join(" and ", data));
    }

    private Optional<ImpactReport.Blocker> blocker(RecordedPod pod) {
        if (disruption.kind() != Disruption.Kind.DRAIN) {
            return Optional.empty();
        }
        return pod.ownerKind().isEmpty()
                ? Optional.of(new ImpactReport.Blocker(
                        pod.name(),
                        "a pod without an owner is not evicted",
                        new Remedies(cluster, new Application(pod.name(), "Pod", List.of(pod))).controller()))
                : model.budgets().blocker(pod);
    }

    /** A killed pod leaves its own place free, so it needs no other. Neither does one that a cordon cannot keep away. */
    private boolean isReplaced(RecordedPod pod) {
        boolean stays = disruption.isLoss()
                ? (pod.toleration().isEmpty() || pod.ownerKind().equals("StatefulSet"))
                : (pod.tolerates(RecordedNode.Taint.CORDON) || cluster.namesItsNode(pod));
        return disruption.kind() != Disruption.Kind.POD_KILL
                && taken.contains(pod.name())
                && !stays
                && !pod.belongsToNode()
                && !pod.ownerKind().isEmpty();
    }
}
