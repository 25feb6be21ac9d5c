package muster.kubernetes.ssh;

import java.nio.file.Path;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;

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
                    KubernetesError.SSH_HOST_KEY_CHANGED.with(node),
                    Suggestion.of(
                            "find out why it changed; then remove the old one with ssh-keygen -R, and: %s", byHand));
        }
        if (text.contains("Host key verification failed")) {
            return new UserException(KubernetesError.SSH_HOST_KEY_UNKNOWN.with(node), byHand);
        }
        if (text.contains("Permission denied") || text.contains("Too many authentication failures")) {
            return new UserException(KubernetesError.SSH_DENIED.with(node, text), byHand);
        }
        if (text.contains("Could not resolve hostname")) {
            return new UserException(
                    KubernetesError.SSH_HOST_UNRESOLVED.with(node),
                    Suggestion.of("name it in %s (Host %s, HostName …)", configuration, node));
        }
        if (text.contains("Bad configuration option") || text.contains("terminating, ")) {
            return new UserException(KubernetesError.SSH_FAILED.with(configuration, text), byHand);
        }
        String why = text.isEmpty() ? (ended.inTime() ? "the connection was lost" : "no answer in time") : text;
        return new ClusterException(KubernetesError.SSH_UNREACHABLE.with(node, why));
    }
}
