package muster.engine.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Site;
import muster.engine.cluster.Store;
import muster.engine.command.Suggestion;
import muster.engine.drill.Action;
import muster.engine.drill.Drill;
import muster.engine.drill.Step;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.fault.ChangedSettings;
import muster.engine.fault.LinkCut;
import muster.engine.fault.NetworkIsolation;
import muster.engine.fault.NodeFault;
import muster.engine.fault.QuotaFull;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.member.Quorum;
import muster.engine.member.StoreKind;
import muster.engine.member.Terminology;
import muster.engine.member.Timers;

/** Plans a drill: its targets, its effect on the quorum, and the write outage predicted from the timers in force. Changes nothing. */
public final class Planner {

    /** The time from the start of an etcd process to its first acknowledged write, without an election. 1.9 s was measured; doubled. */
    private static final Duration RESTART = Duration.ofSeconds(4);

    private static final Duration GUARANTEE_DEADLINE = Duration.ofSeconds(5);

    private final Site site;

    /**
     * @param site the site to run the drill on
     */
    public Planner(Site site) {
        this.site = site;
    }

    /**
     * Creates the plan.
     *
     * @param view the members' current status
     * @throws UserException if the cluster is not healthy, the drill names an unknown member, or the site does not support a fault
     */
    public Plan plan(Drill drill, LeadershipView view) {
        List<List<Step.Inject>> faultGroups = faultGroups(drill.timeline());
        List<Action> actions = actions(drill.timeline());
        if (!drill.kind().has(StoreKind.Capability.PREDICTION)) {
            return unpredicted(drill, view);
        }
        if (faultGroups.isEmpty() && actions.isEmpty()) {
            if (!drill.steps(Step.Provoke.class).isEmpty()) {
                requireHealthy(view, drill.kind());
                String own = "No server is touched; the fault stays within Muster's own clients, keys and tables";
                return plan(drill, "", new ImpactEstimate(own, false, new Prediction.NoGap()), List.of(), List.of());
            }
            return plan(
                    drill,
                    "",
                    new ImpactEstimate("no fault is injected", false, new Prediction.NoGap()),
                    List.of(),
                    List.of());
        }
        Terminology terms = Terminology.of(drill.store());
        requireHealthy(view, drill.kind());
        LeadershipView.AgreedLeader leader = (LeadershipView.AgreedLeader) view.leadership();
        List<Plan.PlannedFault> faults = new ArrayList<>();
        List<Plan.PlannedAction> plannedActions = new PlannedActions(site, view).of(drill.timeline());
        List<ImpactEstimate> verdicts = new ArrayList<>();
        for (List<Step.Inject> faultGroup : faultGroups) {
            Set<String> taken = new LinkedHashSet<>();
            for (Step.Inject inject : faultGroup) {
                nodeFault(inject, new TargetResolver(site.members()), view, faults, taken);
            }
            verdicts.add(
                    drill.kind().leader() == StoreKind.Leader.PROMOTED
                            ? new ManualFailoverEstimator(site.members(), view, leader.leader())
                                    .predict(faultGroup, faultGroups.size() > 1)
                            : predict(drill, faultGroup, taken, view, faultGroups.size()));
        }
        if (faultGroups.isEmpty()) {
            verdicts.add(estimateWithoutFaults(actions));
        }
        new SeveredLinks(new TargetResolver(site.members()), view, drill).refuse();
        String leads = terms.leaderTerm(leader.leader(), leader.term());
        return plan(
                drill, leads, leftAlone(withBlastRadius(worst(verdicts), drill, view), faults), faults, plannedActions);
    }

    /**
     * Like {@link #plan(Drill, LeadershipView)}, and asks the store what a failover can lose, unless the drill changes the settings itself.
     *
     * @throws InterruptedException if this thread is interrupted
     */
    public Plan plan(Drill drill, LeadershipView view, Store store) throws InterruptedException {
        Plan plan = plan(drill, view);
        boolean asksStore = actions(drill.timeline()).stream().anyMatch(Action.Promote.class::isInstance)
                && drill.injects().stream().noneMatch(inject -> inject.fault() instanceof ChangedSettings);
        return asksStore
                ? store.failoverGuarantee(GUARANTEE_DEADLINE)
                        .map(plan::tolerating)
                        .orElse(plan)
                : plan;
    }

    /**
     * Plans a drill on a store without a prediction. A program starts only with the run, so it has no state yet. Only on the user's own
     * servers does an unknown impact need a confirmation.
     */
    private Plan unpredicted(Drill drill, LeadershipView view) {
        if (!drill.onProgram()) {
            requireHealthy(view, drill.kind());
        }
        List<Plan.PlannedFault> faults = new ArrayList<>();
        TargetResolver targets = new TargetResolver(site.members(), drill.onProgram());
        drill.injects().stream()
                .filter(inject -> !targets.hasNoLink(inject))
                .forEach(inject -> nodeFault(inject, targets, view, faults, new HashSet<>()));
        if (site.members().size() > 1) {
            new SeveredLinks(targets, view, drill).refuse();
        }
        String nodes = site.members().size() == 1
                ? "1 node, without faults of links"
                : site.members().size() + " nodes";
        String text = drill.onProgram()
                ? "the program starts anew on " + nodes
                : "the impact on the %s is not predicted".formatted(nodes);
        return plan(
                drill,
                "",
                new ImpactEstimate(text, !drill.kind().labOnly(), new Prediction.None()),
                faults,
                new PlannedActions(site, view).of(drill.timeline()));
    }

    /** Estimates the impact of a drill without faults. Of its actions, only a snapshot leaves a healthy cluster unchanged. */
    private static ImpactEstimate estimateWithoutFaults(List<Action> actions) {
        String text = actions.stream().map(Action::id).distinct().collect(Collectors.joining(", "));
        boolean changes = actions.stream().anyMatch(action -> !(action instanceof Action.Snapshot));
        return new ImpactEstimate(
                "no fault; this performs %s on a healthy cluster".formatted(text), changes, new Prediction.NoGap());
    }

    private static List<Action> actions(List<Step> steps) {
        List<Action> actions = new ArrayList<>();
        for (Step step : steps) {
            switch (step) {
                case Step.Perform action -> actions.add(action.action());
                case Step.Inject inject -> actions.addAll(actions(inject.steps()));
                case Step.Steady _, Step.Provoke _, Step.AwaitRedundancy _ -> {}
            }
        }
        return actions;
    }

    /** Adds what fails together with the targets, besides the members themselves. */
    private ImpactEstimate withBlastRadius(ImpactEstimate estimate, Drill drill, LeadershipView view) {
        TargetResolver targets = new TargetResolver(site.members());
        StringBuilder arithmetic = new StringBuilder(estimate.arithmetic());
        drill.injects().stream()
                .flatMap(inject -> targets.resolve(inject.target(), view).stream()
                        .map(member -> inject.fault().resolve(member, List.of(member))))
                .map(site::blastRadius)
                .flatMap(Optional::stream)
                .distinct()
                .forEach(blastRadius ->
                        arithmetic.append(" (").append(blastRadius).append(")"));
        return new ImpactEstimate(arithmetic.toString(), estimate.exceeds(), estimate.prediction());
    }

    private void nodeFault(
            Step.Inject inject,
            TargetResolver targets,
            LeadershipView view,
            List<Plan.PlannedFault> faults,
            Set<String> taken) {
        List<Member> hit = targets.resolve(inject.target(), view);
        List<Member> rest = targets.rest(hit, view);
        // A filter counts as removed when a peer is reached, and the filters are removed one after the other.
        if (rest.isEmpty()
                && hit.size() > 1
                && (inject.fault() instanceof LinkCut || inject.fault() instanceof NetworkIsolation)
                && inject.fault().takesVoter()) {
            throw new UserException(
                    EngineError.NO_PEER_LEFT.with(inject.fault().id()),
                    "change its target in the drill file to quorum");
        }
        for (Member member : hit) {
            FaultScripts scripts = site.scripts(inject.fault().resolve(member, rest));
            faults.add(new Plan.PlannedFault(
                    inject.fault().id(),
                    member.name(),
                    member.node(),
                    inject.holds(),
                    NodeFault.latest(targets.openAtMost(inject, view)),
                    scripts.inject().text(),
                    scripts.recover().text()));
            if (inject.fault().takesVoter() && site.members().contains(member)) {
                taken.add(member.name());
            }
        }
    }

    /**
     * Adds a warning for a site whose nodes are reached through the cluster that loses its quorum. There, only the nodes' own recovery
     * timers can revert the faults.
     */
    private ImpactEstimate leftAlone(ImpactEstimate estimate, List<Plan.PlannedFault> faults) {
        Duration most = site.maxUnattended().orElse(null);
        if (most == null || !estimate.exceeds() || faults.isEmpty()) {
            return estimate;
        }
        Duration longest = faults.stream()
                .map(Plan.PlannedFault::recoversWithin)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        if (longest.compareTo(most) > 0) {
            throw new UserException(
                    EngineError.RECOVERY_TOO_LATE.with(site.name(), longest.toSeconds(), most.toSeconds()),
                    Suggestion.of(
                            "shorten the drill's \"for\", or access the nodes by ssh: muster site remove %s && muster site add %s --kubeconfig FILE --context NAME --ssh CONFIG",
                            site.name(), site.name()));
        }
        return new ImpactEstimate(
                "%s; the nodes are reached through the API, which fails too: they recover by themselves after %d s at the latest, and recovery cannot be verified until the API is back"
                        .formatted(estimate.arithmetic(), longest.toSeconds()),
                true,
                estimate.prediction());
    }

    /** Returns the highest impact of several consecutive faults. Each one is recovered before the next, so their impacts do not add up. */
    private static ImpactEstimate worst(List<ImpactEstimate> verdicts) {
        return verdicts.stream()
                .max(Comparator.comparing(estimate -> estimate.prediction().allowed()))
                .orElseThrow();
    }

    /** The estimated impact of faults that are open at the same time. */
    record ImpactEstimate(String arithmetic, boolean exceeds, Prediction prediction) {}

    private Plan plan(
            Drill drill,
            String leader,
            ImpactEstimate estimate,
            List<Plan.PlannedFault> faults,
            List<Plan.PlannedAction> plannedActions) {
        return new Plan(
                drill.name(),
                drill.title(),
                drill.believes(),
                site.name(),
                site.members(),
                leader,
                estimate.arithmetic(),
                estimate.exceeds(),
                estimate.prediction(),
                faults,
                plannedActions,
                drill.length(),
                null,
                Plan.PlannedProgram.of(drill).orElse(null),
                null);
    }

    private ImpactEstimate predict(
            Drill drill, List<Step.Inject> faultGroup, Set<String> taken, LeadershipView view, int faultGroups) {
        Step.Inject first = faultGroup.getFirst();
        String leader = ((LeadershipView.AgreedLeader) view.leadership()).leader();
        Quorum whole = new Quorum(site.members().size(), site.members().size());
        Quorum left = new Quorum(whole.voters(), whole.voters() - taken.size());
        boolean recovers = first.steps().stream()
                .anyMatch(step -> step instanceof Step.Perform action && action.action() instanceof Action.Recover);
        String arithmetic = "%s, quorum %d, tolerates %d; this drill affects %d%s%s%s"
                .formatted(
                        whole.voters() == 1 ? "1 voter" : whole.voters() + " voters",
                        whole.needed(),
                        whole.tolerates(),
                        taken.size(),
                        faultGroups > 1 ? " at a time" : "",
                        first.fault() instanceof QuotaFull ? " and fills every member's database" : "",
                        recovers ? ", until the drill has rebuilt the cluster" : "");
        boolean leased = drill.kind().leader() == StoreKind.Leader.LEASED;
        Prediction prediction = !left.held() || first.fault() instanceof QuotaFull
                ? untilRecovered(first)
                : leased && taken.contains(leader)
                        ? new Prediction.LeaseTaken(timers())
                        : cost(faultGroup, leader, view);
        return new ImpactEstimate(arithmetic, prediction instanceof Prediction.UntilRecovery, prediction);
    }

    /** Returns the cost of faults that leave a majority: the highest cost of a single one. */
    private Prediction cost(List<Step.Inject> faultGroup, String leader, LeadershipView view) {
        TargetResolver targets = new TargetResolver(site.members());
        return faultGroup.stream()
                .map(inject -> {
                    boolean leads = targets.resolve(inject.target(), view).stream()
                            .anyMatch(member -> member.name().equals(leader));
                    return inject.fault().cost(timers(), leads);
                })
                .max(Comparator.comparing(Prediction::allowed))
                .orElseThrow();
    }

    private Prediction untilRecovered(Step.Inject inject) {
        Duration most = inject.length()
                .plus(inject.fault().downtime())
                .plus(timers().election().multipliedBy(4))
                .plus(RESTART);
        return new Prediction.UntilRecovery(inject.length(), most);
    }

    private Timers timers() {
        return Objects.requireNonNull(site.timers(), "this store has no elections");
    }

    private void requireHealthy(LeadershipView view, StoreKind store) {
        ClusterHealth.problem(view, store).ifPresent(problem -> {
            throw new UserException(EngineError.CLUSTER_UNHEALTHY.with(problem), inspect());
        });
    }

    /** Returns the command that shows the site's state. */
    private Suggestion inspect() {
        return site.name().equals("lab")
                ? Suggestion.of("muster status")
                : Suggestion.of("muster status --site %s", site.name());
    }

    /** Groups the faults of a timeline. Each group has the faults that are open at the same time, outermost first. */
    private static List<List<Step.Inject>> faultGroups(List<Step> steps) {
        List<List<Step.Inject>> faultGroups = new ArrayList<>();
        for (Step step : steps) {
            switch (step) {
                case Step.Inject inject -> {
                    List<Step.Inject> faultGroup = new ArrayList<>(List.of(inject));
                    faultGroups(inject.steps()).forEach(faultGroup::addAll);
                    faultGroups.add(faultGroup);
                }
                case Step.Steady _, Step.Provoke _ -> {}
                case Step.Perform action -> {}
                case Step.AwaitRedundancy await -> {}
            }
        }
        return faultGroups;
    }
}
