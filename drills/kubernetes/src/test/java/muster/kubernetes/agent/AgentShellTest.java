package muster.kubernetes.agent;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import muster.engine.cluster.Shell;
import muster.engine.cluster.ShellContract;
import muster.engine.command.ShellCommand;
import muster.engine.command.TestCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.MachineCheck;
import muster.kubernetes.ManifestFiles;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.ssh.SshAccess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the shell on a real node, reached through the API. Needs MUSTER_TEST_KUBECONFIG, MUSTER_TEST_CONTEXT and MUSTER_TEST_NODE, and
 * MUSTER_TEST_SSH_CONFIG to install the agent, which stays installed.
 */
@Tag("cluster")
final class AgentShellTest extends ShellContract {

    private static final Duration AMPLE = Duration.ofSeconds(10);

    @TempDir
    static Path sockets;

    private static Kubeconfig kubeconfig;
    private static AgentAccess access;

    @BeforeAll
    static void open() throws Exception {
        String configuration =
                Objects.requireNonNull(System.getenv("MUSTER_TEST_SSH_CONFIG"), "MUSTER_TEST_SSH_CONFIG");
        try (SshAccess ssh = new SshAccess(Path.of(configuration), sockets.resolve("s"), MachineCheck.ANY)) {
            ManifestFiles manifests = new ManifestFiles(ssh.shell(node()));
            manifests.applyAll();
            manifests.forget();
        }
        String file = Objects.requireNonNull(System.getenv("MUSTER_TEST_KUBECONFIG"), "MUSTER_TEST_KUBECONFIG");
        kubeconfig = Kubeconfig.read(Path.of(file), System.getenv("MUSTER_TEST_CONTEXT"));
        access = through(kubeconfig.server());
    }

    @AfterAll
    static void close() {
        access.close();
    }

    private static AgentAccess through(URI... servers) {
        return new AgentAccess(kubeconfig, () -> List.of(servers));
    }

    private static String node() {
        return Objects.requireNonNullElse(System.getenv("MUSTER_TEST_NODE"), "n1");
    }

    @Override
    protected Shell shell() {
        return access.shell(node());
    }

    @Test
    void script_leavesNoFileOnTheNode() throws InterruptedException {
        shell().run(ShellCommand.script("echo said"), AMPLE);
        String listed = shell().run(ShellCommand.script("ls -d /run/muster.* | wc -l"), AMPLE)
                .out()
                .strip();
        assertThat(listed).as("only the folder of the script that counts").isEqualTo("1");
    }

    @Test
    void run_usesNamespacesOfTheNodesInitProcess() throws InterruptedException {
        String compare = "for n in mnt uts ipc net pid; do "
                + "[ \"$(readlink /proc/1/ns/$n)\" = \"$(readlink /proc/self/ns/$n)\" ] || echo $n; done";
        assertThat(shell().run(TestCommand.of(compare), AMPLE).out()).isEmpty();
        assertThat(shell().run(ShellCommand.script("systemctl is-active k3s"), AMPLE)
                        .out())
                .isEqualTo("active\n");
    }

    @Test
    void repeatedLongOutput_isNeverTruncated() throws InterruptedException {
        for (int i = 0; i < 20; i++) {
            assertThat(shell().run(ShellCommand.script("seq 1 30000"), AMPLE)
                            .out()
                            .lines())
                    .as("time %d", i)
                    .hasSize(30_000);
        }
    }

    @Test
    void excessiveOutput_throwsClusterException() {
        assertThatThrownBy(() -> shell().run(ShellCommand.script("head -c 9000000 /dev/zero"), AMPLE))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("printed more than 8388608 bytes");
    }

    @Test
    void forward_connectsToTheNodesLoopback() throws Exception {
        try (AgentAccess other = through(kubeconfig.server());
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), other.forward(node(), 22))) {
            socket.setSoTimeout(10_000);
            byte[] greeting = socket.getInputStream().readNBytes(4);
            assertThat(new String(greeting, StandardCharsets.US_ASCII)).isEqualTo("SSH-");
        }
    }

    @Test
    void unreachableApiServer_isSkippedForTheNext() throws InterruptedException {
        try (AgentAccess other = through(URI.create("https://127.0.0.1:1/"), kubeconfig.server())) {
            assertThat(other.shell(node())
                            .run(ShellCommand.script("echo said"), AMPLE)
                            .out())
                    .isEqualTo("said\n");
        }
    }

    @Test
    void noReachableApiServer_throwsClusterException() {
        try (AgentAccess other = through(URI.create("https://127.0.0.1:1/"))) {
            assertThatThrownBy(() -> other.shell(node()).run(ShellCommand.script("true"), AMPLE))
                    .isInstanceOf(ClusterException.class)
                    .hasMessageContaining("the API server https://127.0.0.1:1/ refuses the connection");
        }
    }

    @Test
    void nodeWithoutAgent_errorNamesNodesThatHaveOne() {
        assertThatThrownBy(() -> access.shell("no-such-node").run(ShellCommand.script("true"), AMPLE))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.NO_AGENT_ON_NODE)
                        .with("node", "no-such-node")
                        .containing("nodes", node()));
    }
}
