package muster.kubernetes.recover;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;

/**
 * The script that runs every step on its node. Each call sends the script's text, so that it need not be installed
 * first.
 */
final class RecoveryScript {

    private static final String NOBODY = "none";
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
        return require(server, run(server, "saved", NOBODY, "", QUERY_LIMIT)).strip();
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

    private Shell.Result run(RecoverableServer server, String verb, String id, String word, Duration limit)
            throws InterruptedException {
        return access.shell(server.node()).run(command(server, verb, id, word), limit);
    }

    private static ShellCommand command(RecoverableServer server, String verb, String id, String word) {
        return ShellCommand.resource(RecoveryScript.class, "recover.sh", verb, server.node(), server.data(), id, word);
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
        try (InputStream script = RecoveryScript.class.getResourceAsStream("recover.sh")) {
            if (script == null) {
                throw new IllegalStateException("resource missing: recover.sh");
            }
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
