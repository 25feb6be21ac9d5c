package muster.engine.run.monitor;

import java.time.Duration;
import muster.engine.evidence.Event;

/**
 * Measures the resources that this process uses from now on.
 *
 * @param clock the run's clock
 * @param beganNanos the start of the measurement by that clock
 * @param before the CPU time that the process had used at the start
 * @param loadBefore the machine's load at the start
 */
public record CostMeter(RunClock clock, long beganNanos, Duration before, MachineLoad loadBefore) {

    public static CostMeter start(RunClock clock) {
        return new CostMeter(clock, clock.getAsLong(), processorTime(), MachineLoad.measure(Duration.ZERO));
    }

    /**
     * Ends the measurement.
     *
     * @param closedLoop true if the run saturates the machine on purpose, so that only the load before it tells of other work
     */
    public Event.OwnCost stop(boolean closedLoop) {
        Duration elapsed = Duration.ofNanos(clock.getAsLong() - beganNanos);
        MachineLoad load =
                closedLoop ? loadBefore : MachineLoad.measure(Duration.ZERO).since(loadBefore, elapsed);
        return new Event.OwnCost(
                elapsed, processorTime().minus(before), Runtime.getRuntime().totalMemory(), load.percent());
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
