package muster.engine.run.monitor;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How busy the machine is on which Muster runs.
 *
 * @param average the load average of the last minute; negative if the system does not tell it
 * @param cores the number of cores that Muster may use
 * @param pause the longest time for which Muster's own threads were not scheduled
 */
public record MachineLoad(double average, int cores, Duration pause) {

    /** An idle machine pauses a JVM for a few milliseconds. */
    private static final Duration LONG_PAUSE = Duration.ofMillis(100);

    /** Up to 1, every task has a core. The drill's own load must not count as the cause. */
    private static final double BUSY_PER_CORE = 1.5;

    /** The kernel's average forgets a load exponentially, with this time constant. */
    private static final double DECAY_MILLIS = 60_000;

    public static MachineLoad measure(Duration pause) {
        return new MachineLoad(
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                Runtime.getRuntime().availableProcessors(),
                pause);
    }

    /** Returns this load without what the average still remembers of a higher one, which was measured some time ago. */
    MachineLoad since(MachineLoad earlier, Duration elapsed) {
        double remembered = Math.exp(-elapsed.toMillis() / DECAY_MILLIS);
        if (average < 0 || earlier.average <= average || remembered >= 1) {
            return this;
        }
        return new MachineLoad(Math.max(0, (average - earlier.average * remembered) / (1 - remembered)), cores, pause);
    }

    /** True if this machine can explain late and failed calls. */
    public boolean overloaded() {
        return pause.compareTo(LONG_PAUSE) >= 0 || average > BUSY_PER_CORE * cores;
    }

    public String describe() {
        String paused = "Muster paused for up to %d ms".formatted(pause.toMillis());
        return average < 0
                ? paused
                : String.format(
                        Locale.ROOT, "load %.1f on %d %s; %s", average, cores, cores == 1 ? "core" : "cores", paused);
    }

    /** Returns the load average in percent of the cores; null if the system does not tell it. */
    public @Nullable Long percent() {
        return average < 0 ? null : (Long) Math.round(100 * average / cores);
    }
}
