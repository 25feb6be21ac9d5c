package muster.engine.plan;

import java.util.ArrayList;
import java.util.List;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.Site;
import muster.engine.drill.Action;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;

/** Resolves a drill's actions to commands for the plan. Targets follow from the current roles. */
public final class PlannedActions {

    private final Site site;
    private final LeadershipView view;
    private final TargetResolver targets;

    PlannedActions(Site site, LeadershipView view) {
        this.site = site;
        this.view = view;
        this.targets = new TargetResolver(site.members());
    }

    List<Plan.PlannedAction> of(List<Step> timeline) {
        List<Plan.PlannedAction> plannedActions = new ArrayList<>();
        collect(timeline, new Target.Hit(), plannedActions);
        return plannedActions;
    }

    private void collect(List<Step> steps, Target around, List<Plan.PlannedAction> plannedActions) {
        for (Step step : steps) {
            switch (step) {
                case Step.Perform action ->
                    plannedActions.add(
                            planned(action, action.target() instanceof Target.Hit ? around : action.target()));
                case Step.Inject inject -> collect(inject.steps(), inject.target(), plannedActions);
                case Step.Steady _, Step.Provoke _ -> {}
                case Step.AwaitRedundancy _ -> {}
            }
        }
    }

    private Plan.PlannedAction planned(Step.Perform step, Target target) {
        Member member = targets.resolve(target, view).getFirst();
        ResolvedAction action = resolve(step.action(), member);
        String script = site.procedure(action)
                .map(Procedure::script)
                .orElseGet(() -> site.script(action).text());
        return new Plan.PlannedAction(step.action().id(), member.name(), member.node(), script);
    }

    public static ResolvedAction resolve(Action action, Member member) {
        return switch (action) {
            case Action.Promote promote -> new ResolvedAction.Promote(member);
            case Action.Rejoin rejoin -> new ResolvedAction.Rejoin(member);
            case Action.Rebuild rebuild -> new ResolvedAction.Rebuild(member);
            case Action.Replace replace -> new ResolvedAction.Replace(member);
            case Action.CancelWaiting cancel -> new ResolvedAction.CancelWaiting(member);
            case Action.Snapshot snapshot -> new ResolvedAction.Snapshot(member);
            case Action.Recover recover -> new ResolvedAction.Recover(member);
            case Action.Restore restore ->
                restore.toMark() ? new ResolvedAction.RestoreToMark(member) : new ResolvedAction.Restore(member);
            case Action.Mark _ -> new ResolvedAction.Mark(member);
            case Action.DeleteRows _ -> new ResolvedAction.DeleteRows(member);
        };
    }
}
