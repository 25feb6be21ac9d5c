package muster.engine.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.call.Interval;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import org.jspecify.annotations.Nullable;

/**
 * A completed steady step that no fault encloses.
 *
 * @param step the step's number in the timeline
 * @param afterChange true if a fault or an action came before it
 * @param afterMissedWait true if the last wait for redundancy before it ran out, and no fault followed that
 * @param busyMachine the load of Muster's machine; null unless it was overloaded
 */
public record SteadyPeriod(
        String step,
        Interval time,
        boolean afterChange,
        boolean afterMissedWait,
        @Nullable String busyMachine) {

    /** Returns those of a run, in order. */
    public static List<SteadyPeriod> of(Evidence evidence) {
        List<SteadyPeriod> steps = new ArrayList<>();
        Map<String, Long> begun = new HashMap<>();
        boolean changed = false;
        boolean missed = false;
        for (JournalEntry entry : evidence.journal()) {
            switch (entry.event()) {
                case Event.StepStarted step
                when step.name().equals("steady") && !step.step().contains(".") ->
                    begun.put(step.step(), entry.atNanos());
                case Event.StepEnded step
                when begun.containsKey(step.step()) ->
                    steps.add(new SteadyPeriod(
                            step.step(),
                            new Interval(Objects.requireNonNull(begun.get(step.step())), entry.atNanos()),
                            changed,
                            missed,
                            step.busyMachine()));
                case Event.FaultInjected _, Event.ActionStarted _ -> {
                    changed = true;
                    missed = false;
                }
                case Event.RedundancyMissed _ -> missed = true;
                case Event.RedundancyReached _ -> missed = false;
                default -> {}
            }
        }
        return steps;
    }
}
