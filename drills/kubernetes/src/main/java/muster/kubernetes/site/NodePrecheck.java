package muster.kubernetes.site;

import java.time.Duration;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;

/** Read-only checks that run on a node before a fault on it is planned. */
final class NodePrecheck {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private static final int NO_CURL = 3;
    private static final int NOT_THERE = 4;
    private static final int JOINS_WRONG_SERVER = 6;
    private static final int SSH_IN_TUNNEL = 7;

    private NodePrecheck() {}

    /**
     * Returns the error for a failed check. The node provides the reason. The suggested command depends only on the
     * exit status, so that a node cannot choose what the operator types.
     */
    static UserException refusal(Shell.Result result) {
        Suggestion remedy = switch (result.exit()) {
            case NO_CURL -> Suggestion.of("install a curl that speaks HTTP/2 on every server");
            case NOT_THERE -> Suggestion.of("choose another drill: muster drills");
            case JOINS_WRONG_SERVER ->
                Suggestion.of("name another server, one that runs, in its --server, its config.yaml or its K3S_URL");
            case SSH_IN_TUNNEL ->
                Suggestion.of(
                        "set the HostName of that node in your ssh configuration to its address in the local network");
            default -> Suggestion.of("muster doctor --site NAME");
        };
        return new UserException(KubernetesError.NODE_CHECK_FAILED.with(result.describe()), remedy);
    }

    /**
     * Runs a read-only command.
     *
     * @throws UserException if this thread is interrupted; its interrupt status stays set
     */
    static Shell.Result ask(NodeAccess access, String node, ShellCommand command) {
        try {
            return access.shell(node).run(command, LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserException(KubernetesError.CANCELLED.with(node), "start again", e);
        }
    }
}
