package muster.kubernetes.ssh;

import java.nio.file.Path;
import muster.engine.command.ErrorMessage;
import muster.engine.command.Suggestion;
import muster.engine.history.ClusterException;
import muster.engine.history.UserException;

/**
 * Converts a failure of {@code ssh} to an exception, based on OpenSSH's messages. Distinguishes problems that the
 * operator must fix from those of the cluster.
 */
final class SshRefusal {

    private SshRefusal() {}

    static RuntimeException of(String node, Path configuration, SshProgram.ProcessResult ended) {
        String text = ended.describe();
        Suggestion byHand = Suggestion.of("ssh -F %s %s true", configuration, node);
        if (text.contains("REMOTE HOST IDENTIFICATION HAS CHANGED")) {
            return new UserException(
                    ErrorMessage.of(
                            "ssh-host-key-changed", "%s: its SSH host key differs from the one in known_hosts", node),
                    Suggestion.of(
                            "find out why it changed; then remove the old one with ssh-keygen -R, and: %s", byHand));
        }
        if (text.contains("Host key verification failed")) {
            return new UserException(
                    ErrorMessage.of("ssh-host-key-unknown", "%s: its SSH host key is not in known_hosts", node),
                    byHand);
        }
        if (text.contains("Permission denied") || text.contains("Too many authentication failures")) {
            return new UserException(
                    ErrorMessage.of("ssh-denied", "%s: SSH access was denied: %s", node, text), byHand);
        }
        if (text.contains("Could not resolve hostname")) {
            return new UserException(
                    ErrorMessage.of("ssh-host-unresolved", "%s: ssh cannot resolve this host name", node),
                    Suggestion.of("name it in %s (Host %s, HostName …)", configuration, node));
        }
        if (text.contains("Bad configuration option") || text.contains("terminating, ")) {
            return new UserException(ErrorMessage.of("ssh-failed", "%s: %s", configuration, text), byHand);
        }
        String why = text.isEmpty() ? (ended.inTime() ? "the connection was lost" : "no answer in time") : text;
        return new ClusterException(ErrorMessage.of("ssh-unreachable", "%s cannot be reached by ssh: %s", node, why));
    }
}
