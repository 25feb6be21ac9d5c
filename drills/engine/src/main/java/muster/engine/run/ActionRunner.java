package muster.engine.run;

import java.time.Duration;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import muster.engine.call.Interval;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.ClusterException;
import muster.engine.error.EngineError;
import muster.engine.evidence.Event;
import muster.engine.fault.InjectionContext;
import muster.engine.fault.NodeGuard;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.plan.PlannedActions;
import muster.engine.plan.TargetResolver;
import muster.engine.run.monitor.LiveStats;
import org.jspecify.annotations.Nullable;

/**
 * Runs an operator's actions and records when each started and ended. An action runs through the guard of the member's node, which refuses
 * it if the drill has lost the site's lock.
 */
final class ActionRunner {

    private final InjectionContext injectionContext;
    private final LiveStats liveStats;
    private @Nullable LeadershipView before;

    ActionRunner(InjectionContext injectionContext, LiveStats liveStats) {
        this.injectionContext = injectionContext;
        this.liveStats = liveStats;
    }

    /**
     * Remembers the roles at the start of the outermost fault. Actions within the fault resolve their targets by these roles, because there
     * may be no leader while the fault is open.
     */
    void faultBegins(LeadershipView view) {
        if (before == null) {
            before = view;
        }
    }

    /** From now on, actions resolve their targets by the current roles again. */
    void faultEnds() {
        before = null;
    }

    /**
     * Runs one action.
     *
     * @param hit the targets of the faults around the step, innermost first
     * @throws ClusterException if the action was refused, or did not succeed in time
     * @throws InterruptedException if this thread is interrupted; the command is killed
     */
    void perform(String place, Step.Perform step, Deque<Member> hit) throws InterruptedException {
        Member member = member(step.target(), hit);
        ResolvedAction action = PlannedActions.resolve(step.action(), member);
        Optional<Procedure> procedure = injectionContext.site().procedure(action);
        if (procedure.isPresent()) {
            new ProcedureRunner(injectionContext, place, step).perform(member, procedure.get());
            return;
        }
        ShellCommand command = injectionContext.site().script(action);
        String text = "%s %s".formatted(step.action().id(), member.name());
        note(new Event.StepStarted(place, "action", text));
        note(new Event.ActionStarted(place, step.action().id(), member.name(), command.text()));
        long began = now();
        NodeGuard guard = new NodeGuard(injectionContext.site(), member.node());
        Shell.Result result = runOnNode(guard, place, command, step.within());
        if (!result.ok()) {
            note(new Event.ActionFailed(place, guard.why(result)));
            throw new ClusterException(EngineError.ACTION_FAILED.with(text, guard.why(result)));
        }
        note(new Event.ActionCompleted(place, new Interval(began, now()), result.describe()));
        note(new Event.StepEnded(place, result.describe()));
    }

    private Shell.Result runOnNode(NodeGuard guard, String place, ShellCommand command, Duration within)
            throws InterruptedException {
        try {
            return guard.perform(injectionContext.token(), command, within);
        } catch (ClusterException e) {
            note(new Event.ActionFailed(place, String.valueOf(e.getMessage())));
            throw e;
        }
    }

    private Member member(Target target, Deque<Member> hit) {
        if (target instanceof Target.Hit && !hit.isEmpty()) {
            return hit.getFirst();
        }
        LeadershipView view = Objects.requireNonNullElseGet(before, liveStats::view);
        return new TargetResolver(injectionContext.site().members())
                .resolve(target, view)
                .getFirst();
    }

    private void note(Event event) {
        injectionContext.journal().accept(event);
    }

    private long now() {
        return injectionContext.clock().getAsLong();
    }
}
