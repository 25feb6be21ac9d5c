package muster.kubernetes.ssh;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;
import org.junit.jupiter.api.Test;

/** Tests how the errors of OpenSSH are classified: as errors of the user or of the cluster. */
final class SshRefusalTest {

    private static RuntimeException refusal(String text) {
        return SshRefusal.of("n2", Path.of("/c"), new SshProgram.ProcessResult(255, "", text, true, true));
    }

    private static void operators(String text, String message, String next) {
        assertThat(refusal(text)).isInstanceOfSatisfying(UserException.class, refused -> {
            assertThat(refused).hasMessageStartingWith("n2").hasMessageContaining(message);
            assertThat(refused.getMessage()).doesNotContain("\n");
            assertThat(refused.remedy()).contains(next);
        });
    }

    @Test
    void changedHostKey_remedyRemovesTheOldKey() {
        operators(
                "@@@@\n@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @\n@@@@\nHost key verification failed.\n",
                "host key differs",
                "ssh-keygen -R");
    }

    @Test
    void unknownHostKey_remedyIsManualConnection() {
        operators("Host key verification failed.\n", "is not in known_hosts", "ssh -F /c n2 true");
    }

    @Test
    void deniedLogin_remedyIsManualConnection() {
        operators("root@n2: Permission denied (publickey).\n", "access was denied", "ssh -F /c n2 true");
    }

    @Test
    void unknownHostName_remedyIsSshConfiguration() {
        operators(
                "ssh: Could not resolve hostname n2: Name or service not known\n",
                "cannot resolve this host name",
                "Host n2");
    }

    @Test
    void unreachableNode_givesClusterException() {
        assertThat(refusal("ssh: connect to host 10.0.0.2 port 22: Connection timed out\n"))
                .isInstanceOf(ClusterException.class)
                .satisfies(error(KubernetesError.SSH_UNREACHABLE)
                        .with("node", "n2")
                        .containing("reason", "port 22: Connection timed out"));
        assertThat(refusal(""))
                .isInstanceOf(ClusterException.class)
                .satisfies(error(KubernetesError.SSH_UNREACHABLE).containing("reason", "connection was lost"));
    }
}
