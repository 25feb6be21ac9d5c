package muster.kubernetes.recover;

import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.settings.ServerLaunch;
import muster.kubernetes.settings.ServerSettings;
import muster.kubernetes.status.NodeSurvey;
import muster.kubernetes.status.ServerFitness;

/**
 * The script that runs every step on its node. Each call sends the script's text, so that it need not be installed
 * first.
 */
final class RecoveryScript {

    private static final String NOBODY = "none";
    private static final int WAS_RESET = 5;
    private static final Duration QUERY_LIMIT = Duration.ofSeconds(20);

    private final NodeAccess access;
    private final Procedure.Guards session;

    /**
     * Creates the script.
     *
     * @param session runs the steps; read-only queries use {@code access} directly
     */
    RecoveryScript(NodeAccess access, Procedure.Guards session) {
        this.access = access;
        this.session = session;
    }

    /** Creates a script that runs its steps directly. */
    RecoveryScript(NodeAccess access) {
        this(access, (node, command, limit) -> access.shell(node).run(command, limit));
    }

    /** Returns the report of a server. If the server cannot be queried, the report contains the reason. */
    MemberReport survey(RecoverableServer server) throws InterruptedException {
        try {
            Shell.Result result = run(server, "survey", NOBODY, "", QUERY_LIMIT);
            if (!result.ok()) {
                return MemberReport.failed(server.node(), result.describe());
            }
            MemberReport report = MemberReport.of(server.node(), result.out());
            return report.silent() ? report.withEnd(logEnd(server)) : report;
        } catch (CodedException e) {
            return MemberReport.failed(server.node(), String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether a server answers a linearizable read; false if it cannot be reached. */
    boolean serves(RecoverableServer server) throws InterruptedException {
        try {
            return MemberReport.of(
                            server.node(),
                            run(server, "survey", NOBODY, "", QUERY_LIMIT).out())
                    .serves();
        } catch (ClusterException _) {
            return false;
        }
    }

    /**
     * Without a quorum, a restarted member does not respond. Its log files contain the term and the index of its
     * last entry. The newest file has no entry if it was just created.
     */
    private Optional<WriteAheadLog.End> logEnd(RecoverableServer server) throws InterruptedException {
        Optional<WriteAheadLog.End> end = logEnd(server, 1);
        return end.isPresent() ? end : logEnd(server, 2);
    }

    private Optional<WriteAheadLog.End> logEnd(RecoverableServer server, int file) throws InterruptedException {
        WriteAheadLog log = new WriteAheadLog();
        for (int part = 0; !log.complete(); part++) {
            String text = require(server, run(server, "log", NOBODY, file + "." + part, Duration.ofSeconds(60)));
            if (text.isBlank()) {
                break;
            }
            log.read(text.strip());
        }
        return log.end();
    }

    /**
     * Returns the path of the snapshot that a drill recently saved on this server.
     *
     * @throws ClusterException if there is none, or if it is too old
     */
    String saved(RecoverableServer server) throws InterruptedException {
        return require(
                        server,
                        run(
                                server,
                                "saved",
                                NOBODY,
                                ServerSettings.read(server.node(), access.shell(server.node()))
                                        .layout()
                                        .snapshots(),
                                QUERY_LIMIT))
                .strip();
    }

    /** Returns every etcd key, as this server's member has it. */
    String keys(RecoverableServer server) throws InterruptedException {
        return require(server, run(server, "keys", NOBODY, "", Duration.ofSeconds(90)));
    }

    /**
     * Runs one step.
     *
     * @return the node's output
     * @throws ClusterException if the step was refused or failed
     */
    String step(RecoverableServer server, String verb, String id, String word, Duration limit)
            throws InterruptedException {
        return require(server, session.run(server.node(), command(server, verb, id, word), limit))
                .strip();
    }

    /**
     * Runs a planned step. Before a step that starts K3s with changed settings, it writes these to the server. They
     * bypass the gate, which would put their secrets on a command line.
     *
     * @throws CodedException if the step was refused or failed
     */
    String step(PlannedStep step, String id) throws InterruptedException {
        RecoverableServer server = step.server();
        if (List.of(PlannedStep.RESET, "aside", "join").contains(step.verb())) {
            NodeSurvey survey = NodeSurvey.of(server.node(), access.shell(server.node()));
            new ServerFitness(server.node(), survey).requireData(server.data());
            String snapshot = step.word().endsWith(".zip")
                    ? "%s/server/db/muster-recovery-%s/unpacked-snapshot".formatted(server.data(), id)
                    : step.word();
            ServerLaunch launch = step.verb().equals(PlannedStep.RESET)
                    ? survey.settings().reset(snapshot)
                    : survey.settings().join(step.word());
            require(
                    server,
                    access.shell(server.node())
                            .run(
                                    command(server, "stage", id, launch.script())
                                            .with(launch.files()),
                                    Duration.ofMinutes(2)));
        }
        return step(server, step.verb(), id, step.word(), step.limit());
    }

    /**
     * Lets a server run as it did before the recovery. Bypasses the gate, so that it works even if a drill has lost
     * its lock or drills were halted.
     *
     * @return the node's output; empty if the server was reset, and nothing was changed
     * @throws ClusterException if the step failed
     */
    Optional<String> drop(RecoverableServer server, String id) throws InterruptedException {
        Shell.Result result = run(server, "drop", id, "", PlannedStep.RESET_LIMIT);
        return result.exit() == WAS_RESET
                ? Optional.empty()
                : Optional.of(require(server, result).strip());
    }

    /** Returns a snapshot file on a server. Its methods throw a {@link ClusterException} if it does not exist. */
    SnapshotFile snapshot(RecoverableServer server, String path) {
        return new SnapshotFile(block -> {
            ShellCommand read = command(server, "read", NOBODY, path).with(Long.toString(block));
            String text = require(server, access.shell(server.node()).run(read, Duration.ofMinutes(2)));
            return Base64.getMimeDecoder().decode(text);
        });
    }

    private Shell.Result run(RecoverableServer server, String verb, String id, String word, Duration limit)
            throws InterruptedException {
        return access.shell(server.node()).run(command(server, verb, id, word), limit);
    }

    private static ShellCommand command(RecoverableServer server, String verb, String id, String word) {
        return ShellCommand.resource(RecoveryScript.class, "recover.sh", verb, server.node(), server.data(), id, word)
                .including(ShellCommand.resource(RecoveryScript.class, "recover-launch.sh"));
    }

    private static String require(RecoverableServer server, Shell.Result result) {
        if (!result.ok()) {
            String why =
                    result.err().isBlank() ? result.describe() : result.err().strip();
            throw new ClusterException(KubernetesError.RECOVERY_FAILED.with(
                    why.startsWith(server.node()) ? why : "%s: %s".formatted(server.node(), why)));
        }
        return result.out();
    }

    static String text() {
        return ShellCommand.resource(RecoveryScript.class, "recover.sh")
                .including(ShellCommand.resource(RecoveryScript.class, "recover-launch.sh"))
                .text();
    }
}
