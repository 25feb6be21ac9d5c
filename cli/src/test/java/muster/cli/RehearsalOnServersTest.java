package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows a runbook page on the servers of a real cluster. Installs {@code etcdctl} there, which K3s does not have. Needs MUSTER_TEST_KUBECONFIG
 * and MUSTER_TEST_SSH_CONFIG; the nodes are n1, n2 and n3.
 */
@Tag("cluster")
final class RehearsalOnServersTest {

    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private static final String PLACE = "/usr/local/bin/etcdctl";

    @TempDir
    static Path state;

    @AfterAll
    static void remove() throws Exception {
        for (String node : NODES) {
            ssh(node, "rm -f " + PLACE, new File("/dev/null"));
        }
    }

    @Test
    void page_isFollowedOnTheNodes() throws Exception {
        remove();
        String context = Objects.requireNonNullElse(System.getenv("MUSTER_TEST_CONTEXT"), "default");
        Typed added = muster(
                "site",
                "add",
                "real",
                "--kubeconfig",
                environment("MUSTER_TEST_KUBECONFIG"),
                "--context",
                context,
                "--ssh",
                environment("MUSTER_TEST_SSH_CONFIG"));
        assertThat(added.exit()).as(added.err()).isZero();
        assertThat(muster("site", "allow", "real").exit()).isZero();

        Typed refused = muster("runbook", "rehearse", "etcd-follower-kill", "--site", "real");
        assertThat(refused.exit()).as(refused.err()).isEqualTo(3);
        assertThat(refused.err()).contains("fails before any fault").contains("etcdctl");
        assertThat(state.resolve("runs")).doesNotExist();

        for (String node : NODES) {
            ssh(node, "cat >%1$s && chmod 755 %1$s".formatted(PLACE), new File("/usr/bin/etcdctl"));
        }
        Typed done = muster("runbook", "rehearse", "etcd-follower-kill", "--site", "real");
        assertThat(done.exit()).as(done.err() + done.out()).isZero();
        assertThat(done.out())
                .containsPattern("(?s)systemctl show k3s.*\nActiveState=")
                .containsPattern("(?s)Verify\n.*\netcdctl endpoint health\n.*(successfully committed proposal.*){3}");
    }

    private static void ssh(String node, String script, File input) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("ssh", "-F", environment("MUSTER_TEST_SSH_CONFIG"), node, script)
                .redirectInput(input)
                .redirectErrorStream(true)
                .start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(text).isZero();
    }

    private static Typed muster(String... arguments) throws Exception {
        return Typed.muster(state, Map.of(), arguments);
    }

    private static String environment(String name) {
        return Objects.requireNonNull(System.getenv(name), name);
    }
}
