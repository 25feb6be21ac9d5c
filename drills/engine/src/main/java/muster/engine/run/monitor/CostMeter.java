package muster.engine.run.monitor;

import java.time.Duration;
import muster.engine.evidence.Event;

/**
 * Measures the resources that this process uses from now on.
 *
 * @param clock the run's clock
 * @param beganNanos the start of the measurement by that clock
 * @param before the CPU time that the process had used at the start
 */
public record CostMeter(RunClock clock, long beganNanos, Duration before) {

    public static CostMeter start(RunClock clock) {
        return new CostMeter(clock, clock.getAsLong(), processorTime());
    }

    public Event.OwnCost stop() {
        return new Event.OwnCost(
                Duration.ofNanos(clock.getAsLong() - beganNanos),
                processorTime().minus(before),
                Runtime.getRuntime().totalMemory(),
                MachineLoad.measure(Duration.ZERO).percent());
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
