package muster.applications.drill;

import java.io.UncheckedIOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import muster.applications.cluster.ClusterApi;
import muster.applications.cluster.ClusterReader;
import muster.applications.cluster.RecordedNode;
import muster.applications.error.ApplicationError;
import muster.applications.impact.Disruption;
import muster.applications.impact.Forecast;
import muster.applications.impact.ImpactModel;
import muster.applications.impact.ProbeRoute;
import muster.engine.application.ApplicationImpact;
import muster.engine.application.ApplicationImpact.Effect;
import muster.engine.application.ImpactReport;
import muster.engine.application.PlannedImpact;
import muster.engine.application.ProbePrediction;
import muster.engine.application.ProbeSettings;
import muster.engine.check.AsPredicted;
import muster.engine.cluster.ClusterStateSource;
import muster.engine.cluster.ManagerRequest;
import muster.engine.cluster.ResolvedFault;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.UserException;
import muster.engine.fault.Fault;
import muster.engine.fault.NodeDrain;
import muster.engine.fault.NodeFault;
import muster.engine.fault.NodeLoss;
import muster.engine.fault.NodePartition;
import muster.engine.fault.PodKill;
import muster.engine.fault.PowerCut;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;
import muster.engine.plan.TargetResolver;
import muster.engine.run.load.RunApplications;

/** The applications of a Kubernetes cluster during one drill. Only pods that the plan has listed are ever evicted or deleted. */
public final class ClusterApplications implements RunApplications {

    /** A recovered node may take this long to report again, while the tolerations of its pods run on. */
    private static final Duration RETURN = Duration.ofSeconds(30);

    private final ClusterApi api;
    private final ProbeSet probes;
    private final ImpactModel planned;
    private final Map<ProbeSettings, ProbeRoute> routes;
    private final ControlPlaneProbes controlPlane;
    private final Drill drill;
    private boolean predicted;

    /**
     * Reads the cluster, and locates the targets of the drill.
     *
     * @throws UserException if a target or a probe's application does not exist
     */
    public ClusterApplications(ClusterApi api, ProbeSet probes, Drill drill, ApplicationTargets targets)
            throws InterruptedException {
        this.api = api;
        this.probes = probes;
        planned = new ImpactModel(new ClusterReader(api).read());
        routes = probes.routes(planned);
        controlPlane = new ControlPlaneProbes(api, planned.cluster());
        this.drill = targets.locate(drill, planned.cluster(), routes.values());
    }

    /** True if a drill cannot be planned or judged without the cluster's objects. */
    public static boolean neededBy(Drill drill) {
        return drill.expect().contains(new AsPredicted())
                || coldStart(drill)
                || drill.injects().stream()
                        .anyMatch(inject -> inject.target() instanceof Target.OfApplication
                                || inject.fault() instanceof NodeDrain
                                || (inject.fault() instanceof NodeLoss && drill.kind() != StoreKind.POSTGRES));
    }

    private static boolean coldStart(Drill drill) {
        return drill.injects().stream()
                .anyMatch(inject -> inject.fault() instanceof PowerCut && inject.target() instanceof Target.Every);
    }

    /** Returns the drill with its targets located. */
    public Drill drill() {
        return drill;
    }

    @Override
    public List<Probe> probes() {
        return Stream.concat(coldStart(drill) ? controlPlane.probes() : Stream.empty(), probes.probes().stream())
                .toList();
    }

    @Override
    public Optional<PlannedImpact> plan(Drill located, List<Member> members, LeadershipView view)
            throws InterruptedException {
        List<ApplicationImpact> affected = new ArrayList<>();
        List<ProbePrediction> predictions = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        List<String> deleted = new ArrayList<>();
        for (Step.Inject inject : located.injects()) {
            List<Member> targets = new TargetResolver(members).resolve(inject.target(), view);
            Disruption disruption = disruption(inject.fault(), targets, view).orElse(null);
            if (disruption == null) {
                continue;
            }
            for (Member target : targets) {
                requirePossible(inject.fault(), target);
            }
            Forecast forecast = planned.forecast(disruption);
            deleted.addAll(forecast.deletions(NodeFault.latest(inject.atMost())
                    .plus(inject.fault().downtime())
                    .plus(RETURN)));
            if (inject.equals(located.injects().getFirst())) {
                ImpactReport.Loss loss = forecast.loss(ProbeSettings.START_WITHIN);
                loss.applications().stream()
                        .filter(each -> each.effect() != Effect.UNAFFECTED)
                        .forEach(affected::add);
                notes.addAll(loss.notes());
                loss.blockers()
                        .forEach(blocker -> notes.add(
                                "The drain is blocked at %s: %s.".formatted(blocker.pod(), blocker.reason())));
                routes.forEach((probe, route) -> predictions.add(forecast.probe(probe, route)));
            }
        }
        if (routes.isEmpty()) {
            notes.add("No probe measures an application: add --probe NAME=URL. muster impact offers some.");
        }
        return Optional.of(new PlannedImpact(affected, probes.shown(), predictions, notes, deleted));
    }

    /** Pods and leases may have moved since the plan. After the first fault, the API may be away, and its objects out of date. */
    @Override
    public List<ProbePrediction> predict(Fault fault, List<Member> targets, LeadershipView view)
            throws InterruptedException {
        if (fault instanceof PowerCut) {
            controlPlane.cutting(targets.stream().map(Member::node).toList());
        }
        Optional<Disruption> disruption = disruption(fault, targets, view).filter(_ -> !predicted && !routes.isEmpty());
        predicted = true;
        if (disruption.isEmpty()) {
            return List.of();
        }
        ImpactModel now = new ImpactModel(new ClusterReader(api).read());
        Forecast forecast = now.forecast(disruption.get());
        return probes.routes(now).entrySet().stream()
                .map(probe -> forecast.probe(probe.getKey(), probe.getValue()))
                .toList();
    }

    @Override
    public Optional<ManagerRequest> order(ResolvedFault fault) {
        return removal(fault).map(ManagerRequest.class::cast);
    }

    @Override
    public ClusterStateSource states() {
        return new ApplicationStates(
                api,
                routes.values().stream()
                        .flatMap(route -> Stream.ofNullable(route.application()))
                        .toList());
    }

    private Optional<PodRemoval> removal(ResolvedFault fault) {
        String node = fault.member().node();
        return switch (fault) {
            case ResolvedFault.Drain _ ->
                Optional.of(new PodRemoval(
                        api, node, Disruption.drain(List.of(node)).pods(planned.cluster()), true));
            case ResolvedFault.KillPod(Member pod) ->
                Optional.of(
                        new PodRemoval(api, node, Disruption.podKill(pod.name()).pods(planned.cluster()), false));
            default -> Optional.empty();
        };
    }

    private void requirePossible(Fault fault, Member target) throws InterruptedException {
        Optional<PodRemoval> removal = removal(fault.resolve(target, List.of()));
        if (removal.isPresent()) {
            removal.get().requirePossible();
        } else if (isThisMachine(planned.cluster().requireNode(target.node()))) {
            throw new UserException(
                    ApplicationError.RUNS_ON_TARGET.with(target.node(), fault.id()),
                    "run it from a machine outside the cluster");
        }
    }

    private static boolean isThisMachine(RecordedNode node) {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .anyMatch(own -> node.addresses().contains(own.getHostAddress()));
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A drill on another store does not know etcd's leader, so any server may be it. */
    private Optional<Disruption> disruption(Fault fault, List<Member> targets, LeadershipView view) {
        List<String> nodes = targets.stream().map(Member::node).distinct().toList();
        boolean election = (drill.kind().leader() == StoreKind.Leader.ELECTED
                        && view.leadership() instanceof LeadershipView.AgreedLeader agreed)
                ? nodes.contains(agreed.leader())
                : nodes.stream()
                        .anyMatch(node -> planned.cluster().requireNode(node).hasRole("etcd"));
        return switch (fault) {
            case NodeLoss _, NodePartition _, PowerCut _ -> Optional.of(Disruption.loss(nodes, election));
            case NodeDrain _ -> Optional.of(Disruption.drain(nodes));
            case PodKill _ -> Optional.of(Disruption.podKill(targets.getFirst().name()));
            default -> Optional.empty();
        };
    }
}
