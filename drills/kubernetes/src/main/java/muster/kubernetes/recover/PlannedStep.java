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
 * @param command the equivalent command, as an operator would type it on the server
 */
public record PlannedStep(RecoverableServer server, String verb, String word, Duration limit, ShellCommand command) {

    /** The first step that cannot be reverted. */
    static final String RESET = "reset";

    /** Returns a name that is unique within the recovery: {@code reset n1}. */
    public String name() {
        return "%s %s".formatted(verb, server.node());
    }

    /**
     * Returns all steps in order: stop every server, copy and reset the survivor, then let the others join it one
     * at a time.
     */
    static List<PlannedStep> of(RecoveryEntry.Started begun) {
        List<PlannedStep> steps = new ArrayList<>();
        RecoverableServer survivor = begun.servers().stream()
                .filter(server -> server.node().equals(begun.survivor()))
                .findFirst()
                .orElseThrow();
        for (RecoverableServer server : begun.servers()) {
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
                        "%s/muster-recovery-%s/".formatted(database, begun.id()))));
        ShellCommand reset = ShellCommand.of("k3s", "server", "--cluster-reset");
        steps.add(new PlannedStep(
                survivor,
                RESET,
                begun.snapshot(),
                Duration.ofMinutes(4),
                begun.snapshot().isEmpty() ? reset : reset.with("--cluster-reset-restore-path=" + begun.snapshot())));
        steps.add(new PlannedStep(
                survivor, "start", "", Duration.ofMinutes(3), ShellCommand.of("systemctl", "start", "k3s")));
        for (RecoverableServer server : begun.servers()) {
            if (!server.equals(survivor)) {
                steps.add(new PlannedStep(
                        server,
                        "aside",
                        "",
                        Duration.ofMinutes(2),
                        ShellCommand.of(
                                "mv",
                                server.data() + "/server/db/etcd",
                                "%s/server/db/etcd-muster-%s".formatted(server.data(), begun.id()))));
                steps.add(new PlannedStep(
                        server,
                        "join",
                        survivor.address(),
                        Duration.ofMinutes(5),
                        ShellCommand.of("k3s", "server", "--server", "https://%s:6443".formatted(survivor.address()))));
            }
        }
        return steps;
    }
}
