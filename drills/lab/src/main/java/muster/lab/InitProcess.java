package muster.lab;

import java.time.Duration;
import java.util.OptionalLong;
import muster.engine.error.ClusterException;

/**
 * Identifies the first process of a lab. A process id alone is not sufficient, because the kernel reuses it.
 *
 * @param pid its process id in the machine's PID namespace
 * @param startTicks its start time, in clock ticks since boot
 * @param bootId the kernel's boot id at that time
 */
public record InitProcess(long pid, long startTicks, String bootId) {

    private static final Duration END_LIMIT = Duration.ofSeconds(10);

    /**
     * Returns the identity of a running process.
     *
     * @throws ClusterException if there is no process with this id
     */
    static InitProcess of(long pid) {
        long start = ProcessTable.startTicks(pid)
                .orElseThrow(() -> new ClusterException(LabError.INIT_PROCESS_ENDED.with()));
        return new InitProcess(pid, start, ProcessTable.bootId());
    }

    /** Returns whether this process is still running. */
    public boolean alive() {
        OptionalLong start = ProcessTable.startTicks(pid);
        return start.isPresent()
                && start.getAsLong() == startTicks
                && ProcessTable.bootId().equals(bootId);
    }

    /**
     * Kills the process, and thereby every process of the lab. The kernel removes it only after all others have
     * ended. Does nothing if it has already ended.
     *
     * @throws ClusterException if it still exists after ten seconds
     */
    public void end() throws InterruptedException {
        if (!alive()) {
            return;
        }
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        long giveUp = System.nanoTime() + END_LIMIT.toNanos();
        while (alive()) {
            if (System.nanoTime() > giveUp) {
                throw new ClusterException(LabError.LAB_NOT_ENDED.with(pid));
            }
            Thread.sleep(Duration.ofMillis(5));
        }
    }
}
