package muster.lab;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;

/**
 * Runs commands on a node of the lab: in its network namespace and in the lab's PID namespace, as the lab's root
 * user.
 */
final class LabShell implements Shell {

    private final InitProcess init;
    private final String node;
    private final long holderPid;

    LabShell(InitProcess init, String node, long holderPid) {
        this.init = init;
        this.node = node;
        this.holderPid = holderPid;
    }

    /**
     * Returns the {@code nsenter} command that precedes a command to run it on the node. It works from inside and
     * from outside the lab's user namespace.
     */
    List<String> enterCommand() {
        List<String> words = new ArrayList<>(List.of("nsenter", "--target", String.valueOf(init.pid())));
        if (!ProcessTable.namespace(init.pid(), "user").equals(ProcessTable.ownNamespace("user"))) {
            // An ordinary user may not drop supplementary groups, which nsenter would try without this option.
            words.addAll(List.of("--user", "--preserve-credentials"));
        }
        words.addAll(List.of("--mount", "--pid", "--net=/proc/%d/ns/net".formatted(holderPid), "--"));
        return words;
    }

    @Override
    public Result run(ShellCommand command, Duration deadline) throws InterruptedException {
        requireFirst();
        List<String> words = enterCommand();
        words.addAll(List.of("sh", "-c", command.text()));
        LabProcess.Result result = LabProcess.run(words, deadline);
        if (!result.inTime()) {
            throw new ClusterException(LabError.SCRIPT_KILLED.with(node, deadline.toMillis(), result.describe()));
        }
        if (!result.ok()) {
            // A failure of nsenter looks like a failure of the script. Therefore check whether the lab has ended in
            // the meantime.
            requireFirst();
        }
        return result.shell();
    }

    private void requireFirst() {
        if (!init.alive()) {
            throw new ClusterException(LabError.INIT_PROCESS_GONE.with(node, init.pid()));
        }
    }
}
