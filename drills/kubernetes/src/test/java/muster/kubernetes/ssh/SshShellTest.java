package muster.kubernetes.ssh;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
import muster.kubernetes.MachineCheck;
import muster.kubernetes.error.KubernetesError;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the shell on a real node, reached by the system's ssh. Needs MUSTER_TEST_SSH_CONFIG and MUSTER_TEST_NODE. */
@Tag("cluster")
final class SshShellTest extends ShellContract {

    private static final Duration AMPLE = Duration.ofSeconds(10);

    @TempDir
    static Path sockets;

    private static SshAccess access;

    @BeforeAll
    static void open() {
        access = new SshAccess(configuration(), sockets.resolve("a b"), MachineCheck.ANY);
    }

    @AfterAll
    static void close() {
        access.close();
    }

    private static Path configuration() {
        return Path.of(Objects.requireNonNull(System.getenv("MUSTER_TEST_SSH_CONFIG"), "MUSTER_TEST_SSH_CONFIG"));
    }

    private static String node() {
        return Objects.requireNonNullElse(System.getenv("MUSTER_TEST_NODE"), "n1");
    }

    @Override
    protected Shell shell() {
        return access.shell(node());
    }

    @Test
    void scripts_shareOneConnection() throws InterruptedException {
        assertThat(shell().run(ShellCommand.script("true"), AMPLE).ok()).isTrue();
        long before = System.nanoTime();
        for (int i = 0; i < 10; i++) {
            assertThat(shell().run(ShellCommand.script("true"), AMPLE).ok()).isTrue();
        }
        assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(5));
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
    void tunnel_reachesNodesLoopbackUntilAccessIsClosed() throws Exception {
        int port;
        try (SshAccess other = new SshAccess(configuration(), sockets.resolve("other"), MachineCheck.ANY)) {
            port = other.forward(node(), 22);
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                byte[] greeting = socket.getInputStream().readNBytes(4);
                assertThat(new String(greeting, StandardCharsets.US_ASCII)).isEqualTo("SSH-");
            }
        }
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                .isInstanceOf(IOException.class);
    }

    @Test
    void unknownHost_throwsUserException() {
        assertThatThrownBy(() -> access.shell("no-such-node.invalid").run(ShellCommand.script("true"), AMPLE))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.SSH_HOST_UNRESOLVED));
    }

    @Test
    void closedSshPort_throwsClusterException() throws Exception {
        Path elsewhere = Files.writeString(sockets.resolve("elsewhere"), "Host gone\n  HostName 127.0.0.1\n  Port 1\n");
        try (SshAccess other = new SshAccess(elsewhere, sockets.resolve("third"), MachineCheck.ANY)) {
            assertThatThrownBy(() -> other.shell("gone").run(ShellCommand.script("true"), AMPLE))
                    .isInstanceOf(ClusterException.class)
                    .satisfies(error(KubernetesError.SSH_UNREACHABLE).with("node", "gone"));
        }
    }

    /** As from outside a home network: only one host is reachable, and it is the jump host for the others. */
    @Test
    void nodeBehindJumpHost_isReachable() throws Exception {
        Path jump = Files.writeString(
                sockets.resolve("jump"),
                host("behind", "127.0.0.1", setting("user"), "ProxyJump " + node())
                        + Files.readString(configuration()));
        try (SshAccess other = new SshAccess(jump, sockets.resolve("fourth"), MachineCheck.ANY)) {
            assertThat(other.shell("behind")
                            .run(ShellCommand.script("uname -n"), AMPLE)
                            .out())
                    .isEqualTo(
                            shell().run(ShellCommand.script("uname -n"), AMPLE).out());
        }
    }

    @Test
    void userWithoutSudo_isRefusedWithRemedy() throws Exception {
        String user = "muster-test-" + ProcessHandle.current().pid();
        String keys = "$(getent passwd ${SUDO_USER:-root} | cut -d: -f6)/.ssh/authorized_keys";
        Shell.Result made = shell().run(TestCommand.of("""
                        useradd -m -s /bin/sh %1$s && mkdir ~%1$s/.ssh && cp "%2$s" ~%1$s/.ssh/authorized_keys &&
                        chown -R %1$s ~%1$s/.ssh && chmod 700 ~%1$s/.ssh""".formatted(user, keys)), AMPLE);
        assertThat(made.ok()).as(made.err()).isTrue();
        try (SshAccess other = new SshAccess(
                Files.writeString(sockets.resolve("plain"), host("plain", setting("hostname"), user, "")),
                sockets.resolve("fifth"),
                MachineCheck.ANY)) {
            assertThatThrownBy(() -> other.shell("plain").run(ShellCommand.script("true"), AMPLE))
                    .isInstanceOfSatisfying(UserException.class, refused -> {
                        assertThat(refused.getMessage()).contains("plain").hasLineCount(1);
                        assertThat(refused.remedy()).contains("allow sudo without a password");
                    });
        } finally {
            shell().run(ShellCommand.of("userdel", "-r", user), AMPLE);
        }
    }

    private static String host(String name, String address, String user, String more) throws InterruptedException {
        return """
                Host %s
                  HostName %s
                  User %s
                  IdentityFile %s
                  StrictHostKeyChecking no
                  UserKnownHostsFile /dev/null
                  LogLevel ERROR
                  BatchMode yes
                  %s
                """.formatted(name, address, user, setting("identityfile"), more);
    }

    /** Returns a setting of the node, as the system's ssh reads it from the configuration. */
    private static String setting(String word) throws InterruptedException {
        SshProgram.ProcessResult asked =
                SshProgram.run(List.of("ssh", "-G", "-F", configuration().toString(), node()), "", AMPLE);
        return asked.out()
                .lines()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> line.substring(word.length() + 1))
                .findFirst()
                .orElseThrow();
    }
}
