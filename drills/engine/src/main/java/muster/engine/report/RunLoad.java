package muster.engine.report;

import muster.engine.drill.LoadSettings;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;

/**
 * The load under which a run was measured. Figures of different loads do not compare.
 *
 * @param callsPerSecond the rate of all clients together
 * @param busyMachine true if Muster's machine was so busy that the run's times may be too long
 */
public record RunLoad(int callsPerSecond, boolean busyMachine) {
    /** On a calm machine, 99% of the delays of Muster's own threads are far shorter. */
    private static final long BUSY_STALL_NANOS = 10_000_000;

    /** A lab and its clients alone stay below this. */
    private static final long BUSY_LOAD_PERCENT = 300;

    /** A closed loop delays Muster by itself, so there the delays tell nothing. */
    static RunLoad of(LoadSettings load, Evidence evidence) {
        boolean delayed = evidence.events(Event.PausesMeasured.class).stream()
                .anyMatch(pauses -> pauses.p99Nanos() > BUSY_STALL_NANOS);
        // Calls that fail under a fault say nothing about the machine.
        boolean failed = evidence.events(Event.StepEnded.class).stream()
                .anyMatch(step -> step.busyMachine() != null && step.doubt() != null);
        boolean loaded = evidence.events(Event.OwnCost.class).stream()
                .anyMatch(cost -> cost.loadPercent() != null && cost.loadPercent() > BUSY_LOAD_PERCENT);
        return new RunLoad(load.ratePerSecond(), failed || loaded || (delayed && !load.closedLoop()));
    }
}
