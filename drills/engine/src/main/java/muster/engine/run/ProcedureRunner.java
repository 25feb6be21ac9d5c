package muster.engine.run;

import java.time.Duration;
import muster.engine.call.Interval;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.drill.Step;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.engine.error.EngineError;
import muster.engine.evidence.Event;
import muster.engine.fault.InjectionContext;
import muster.engine.fault.NodeGuard;
import muster.engine.member.Member;

/** Runs one action that involves several nodes. Each step runs through the guard of its node and has its own event. */
final class ProcedureRunner implements Procedure.ProgressListener {

    private final InjectionContext injectionContext;
    private final String place;
    private final Step.Perform step;
    private int steps;

    ProcedureRunner(InjectionContext injectionContext, String place, Step.Perform step) {
        this.injectionContext = injectionContext;
        this.place = place;
        this.step = step;
    }

    /**
     * Runs the procedure.
     *
     * @throws ClusterException if it did not complete; an event describes how to continue it
     * @throws InterruptedException if this thread was interrupted and nothing remains changed
     */
    void perform(Member member, Procedure procedure) throws InterruptedException {
        String text = "%s %s".formatted(step.action().id(), member.name());
        note(new Event.StepStarted(place, "action", text));
        note(new Event.ActionStarted(place, step.action().id(), member.name(), procedure.script()));
        long began = now();
        long end = began + step.within().toNanos();
        try {
            String output = procedure.perform((node, command, limit) -> through(node, command, limit, end), this);
            note(new Event.ActionCompleted(place, new Interval(began, now()), output));
            note(new Event.StepEnded(place, output));
        } catch (CodedException e) {
            note(new Event.ActionFailed(place, String.valueOf(e.getMessage())));
            throw new ClusterException(EngineError.ACTION_FAILED.with(text, e.getMessage()), e);
        } finally {
            procedure
                    .left()
                    .ifPresent(remedy ->
                            note(new Event.ActionIncomplete(place, "%s has not finished".formatted(text), remedy)));
        }
    }

    @Override
    public void begins(String name, String text) {
        steps++;
        note(new Event.StepStarted(inner(), name, text));
    }

    @Override
    public void done(String text) {
        note(new Event.StepEnded(inner(), text));
    }

    private Shell.Result through(String node, ShellCommand command, Duration limit, long end)
            throws InterruptedException {
        Duration left = Duration.ofNanos(end - now());
        if (!left.isPositive()) {
            throw new ClusterException(
                    EngineError.ACTION_TOO_SLOW.with(step.within().toSeconds()));
        }
        NodeGuard guard = new NodeGuard(injectionContext.site(), node);
        Shell.Result result =
                guard.perform(injectionContext.token(), command, limit.compareTo(left) < 0 ? limit : left);
        return result.ok() ? result : new Shell.Result(result.exit(), "", guard.why(result));
    }

    private String inner() {
        return "%s.%d".formatted(place, steps);
    }

    private void note(Event event) {
        injectionContext.journal().accept(event);
    }

    private long now() {
        return injectionContext.clock().getAsLong();
    }
}
