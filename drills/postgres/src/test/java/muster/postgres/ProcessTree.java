package muster.postgres;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Kills a server with its child processes. */
public final class ProcessTree {

    private ProcessTree() {}

    /** Sends SIGKILL to a child of this JVM and to its descendants, and waits until all have exited. */
    public static void kill(ProcessHandle root) {
        List<ProcessHandle> descendants = root.descendants().toList();
        root.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        // onExit would wait until init has reaped the orphans, which takes seconds on some machines.
        await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(1))
                .until(() -> !root.isAlive() && descendants.stream().allMatch(ProcessTree::hasExited));
    }

    private static boolean hasExited(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/%d/status".formatted(process.pid())))
                    .contains("State:\tZ");
        } catch (IOException e) {
            return !process.isAlive();
        }
    }
}
