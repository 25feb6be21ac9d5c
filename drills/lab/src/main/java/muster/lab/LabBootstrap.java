package muster.lab;

import java.io.IOException;
import java.io.Writer;
import java.util.Optional;
import muster.engine.error.ClusterException;

/**
 * A lab that is starting: the process {@code unshare}, and its child, which is the lab's init process. The first
 * process reads from a pipe to this process, and ends with it until {@link #letStay} is called.
 *
 * @param process the process {@code unshare}
 */
public record LabBootstrap(Process process) {

    /** Returns the id of the first process; empty if it has not started yet or has ended. */
    Optional<Long> pid() {
        return ProcessTable.children(process.pid()).stream().findFirst();
    }

    /**
     * Returns the first process.
     *
     * @throws ClusterException if it has ended
     */
    public InitProcess first() {
        return InitProcess.of(pid().orElseThrow(() -> new ClusterException(LabError.LAB_GONE.with())));
    }

    /**
     * Lets the lab continue to run after this process has ended.
     *
     * @throws ClusterException if the first process has ended
     */
    public void letStay() {
        try (Writer pipe = process.outputWriter()) {
            pipe.write("stay\n");
        } catch (IOException e) {
            throw new ClusterException(LabError.LAB_GONE.with(), e);
        }
    }

    /**
     * Kills the first process, or {@code unshare} if it has not started the first process yet. Never kills both:
     * {@code unshare} ends only after the first process and all its descendants have ended, so that {@link #end}
     * can wait for it.
     */
    void kill() {
        pid().flatMap(ProcessHandle::of).ifPresentOrElse(ProcessHandle::destroyForcibly, process::destroyForcibly);
    }

    /**
     * Kills the lab and waits until all its processes have ended, because a new lab may need the same ports
     * immediately. Restores the thread's interrupt status afterwards.
     */
    public void end() {
        boolean interrupted = Thread.interrupted();
        kill();
        while (true) {
            try {
                process.waitFor();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
