package muster.kubernetes.recover;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.command.ShellCommand;

/**
 * One step of a recovery.
 *
 * @param server the server on which it runs
 * @param verb the verb of the nodes' script
 * @param word the argument of the verb; empty if there is none
 * @param limit the timeout
 * @param command the equivalent command on the server, without the server's own settings
 */
public record PlannedStep(RecoverableServer server, String verb, String word, Duration limit, ShellCommand command) {

    /** The first step that cannot be reverted once it has succeeded. */
    static final String RESET = "reset";

    /** The script waits 280 s for a reset, and may copy the data before and after it. */
    static final Duration RESET_LIMIT = Duration.ofMinutes(15);

    /** Returns a name that is unique within the recovery: {@code reset n1}. */
    public String name() {
        return "%s %s".formatted(verb, server.node());
    }

    /**
     * Returns all steps in order: stop every server, copy and reset the survivor, then let the others join it one
     * at a time.
     */
    static List<PlannedStep> of(RecoveryEntry.Started startEntry) {
        List<PlannedStep> steps = new ArrayList<>();
        RecoverableServer survivor = startEntry.servers().stream()
                .filter(server -> server.node().equals(startEntry.survivor()))
                .findFirst()
                .orElseThrow();
        for (RecoverableServer server : startEntry.servers()) {
            steps.add(new PlannedStep(
                    server, "stop", "", Duration.ofSeconds(100), ShellCommand.of("systemctl", "stop", "k3s")));
        }
        String database = survivor.data() + "/server/db";
        steps.add(new PlannedStep(
                survivor,
                "copy",
                "",
                Duration.ofMinutes(10),
                ShellCommand.of(
                        "cp",
                        "-a",
                        database + "/etcd",
                        database + "/snapshots",
                        "%s/muster-recovery-%s/".formatted(database, startEntry.id()))));
        ShellCommand reset = ShellCommand.of("k3s", "server", "--cluster-reset");
        steps.add(new PlannedStep(
                survivor,
                RESET,
                startEntry.snapshot(),
                RESET_LIMIT,
                startEntry.snapshot().isEmpty()
                        ? reset
                        : reset.with("--cluster-reset-restore-path=" + startEntry.snapshot())));
        steps.add(new PlannedStep(
                survivor, "start", "", Duration.ofMinutes(3), ShellCommand.of("systemctl", "start", "k3s")));
        for (RecoverableServer server : startEntry.servers()) {
            if (!server.equals(survivor)) {
                steps.add(new PlannedStep(
                        server,
                        "aside",
                        survivor.joinUrl(),
                        Duration.ofMinutes(2),
                        ShellCommand.of(
                                "mv",
                                server.data() + "/server/db/etcd",
                                "%s/server/db/etcd-muster-%s".formatted(server.data(), startEntry.id()))));
                steps.add(new PlannedStep(
                        server,
                        "join",
                        survivor.joinUrl(),
                        Duration.ofMinutes(5),
                        ShellCommand.of("k3s", "server", "--server", survivor.joinUrl())));
            }
        }
        return steps;
    }
}
