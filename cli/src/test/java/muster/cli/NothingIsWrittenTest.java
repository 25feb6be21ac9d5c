package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import muster.engine.command.ShellCommand;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.MachineCheck;
import muster.kubernetes.RecordingApi;
import muster.kubernetes.ssh.SshAccess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster on which drills are not allowed is never modified: a proxy records every request to its API server, and the files on its nodes are
 * compared. Needs MUSTER_TEST_KUBECONFIG, MUSTER_TEST_CONTEXT and MUSTER_TEST_SSH_CONFIG.
 */
@Tag("cluster")
final class NothingIsWrittenTest {

    private static final Duration AMPLE = Duration.ofSeconds(30);
    private static final String REVIEW = "POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    /**
     * Lists the files, units and packet filters that Muster could leave, with times and sizes. K3s itself writes k3s.yaml when it starts, and
     * runc a file in /tmp for each probe of a pod.
     */
    private static final ShellCommand FOUND = ShellCommand.script("""
            find /etc /run/systemd/system /var/lib/muster /root /usr/local /tmp -xdev -type f \\
                ! -path /etc/rancher/k3s/k3s.yaml ! -path '/tmp/runc-process*' -printf '%p %T@ %s\\n' 2>/dev/null | sort
            systemctl list-units --all --no-legend --plain 'muster*'
            nft list tables | grep muster
            exit 0
            """);

    @TempDir
    Path folder;

    private RecordingApi api;
    private SshAccess access;

    private static String named(String variable) {
        return Objects.requireNonNull(System.getenv(variable), variable);
    }

    @BeforeEach
    void connect() {
        api = new RecordingApi(Kubeconfig.read(Path.of(named("MUSTER_TEST_KUBECONFIG")), named("MUSTER_TEST_CONTEXT")));
        access = new SshAccess(Path.of(named("MUSTER_TEST_SSH_CONFIG")), folder.resolve("sockets"), MachineCheck.ANY);
    }

    @AfterEach
    void disconnect() {
        access.close();
        api.close();
    }

    private Typed muster(String... arguments) throws Exception {
        return Typed.muster(folder.resolve("a state"), Map.of(), arguments);
    }

    private Map<String, String> nodes() throws InterruptedException {
        Map<String, String> found = new TreeMap<>();
        for (String node : NODES) {
            found.put(node, access.shell(node).run(FOUND, AMPLE).out());
        }
        return found;
    }

    /** Two clusters have the same node names and share an SSH configuration, so that n1 reaches a machine of the other cluster. */
    @Test
    void wrongMachineBehindANodeName_isRefusedAndNotModified() throws Exception {
        Map<String, String> before = nodes();
        Path config = Path.of(named("MUSTER_TEST_SSH_CONFIG"));
        String host = Pattern.compile("(?m)^Host n2\\n(?<settings>(?:[ \\t].*\\n)+)")
                .matcher(Files.readString(config) + "\n")
                .results()
                .map(found -> found.group("settings"))
                .findFirst()
                .orElseThrow();
        Path mistaken = Files.writeString(folder.resolve("mistaken"), "Host n1\n" + host + Files.readString(config));
        String kubeconfig = api.kubeconfig(folder).toString();
        muster("site", "add", "prod", "--kubeconfig", kubeconfig, "--context", "test", "--ssh", mistaken.toString());
        muster("site", "allow", "prod");
        for (List<String> command : List.of(
                List.of("run", "etcd-leader-kill", "--site", "prod"),
                List.of("plan", "etcd-leader-kill", "--site", "prod"))) {
            Typed refused = muster(command.toArray(String[]::new));
            assertThat(refused.exit()).as(refused.out()).isNotZero();
            assertThat(refused.err().replaceAll("\\s+", " ")).contains("ssh n1 reaches another machine");
        }
        assertThat(nodes().get("n2")).isEqualTo(before.get("n2"));
    }

    @Test
    void readOnlyCommands_modifyNeitherApiNorNodes() throws Exception {
        Map<String, String> before = nodes();
        String kubeconfig = api.kubeconfig(folder).toString();
        String ssh = named("MUSTER_TEST_SSH_CONFIG");
        // The first responses of an API server that has just started take longer than our timeout.
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        muster("site", "add", "prod", "--kubeconfig", kubeconfig, "--context", "test", "--ssh", ssh)
                                        .exit()
                                == 0);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> muster("status", "--site", "prod").out().contains("3 voters, 3 follow the leader"));
        Typed status = muster("status", "--site", "prod");
        assertThat(status.out()).as(status.err()).contains("K3s v", "3 voters");
        Typed doctor = muster("doctor", "--site", "prod");
        assertThat(doctor.out()).as(doctor.err()).contains("root access through ssh", "3, an odd number");
        Typed plan = muster("plan", "etcd-leader-kill", "--site", "prod");
        assertThat(plan.exit()).as(plan.err()).isZero();
        assertThat(muster("drills").exit()).isZero();
        Typed refused = muster("run", "etcd-leader-kill", "--site", "prod");
        assertThat(refused.exit()).as(refused.out()).isNotZero();
        assertThat(refused.err()).contains("muster site allow prod");

        List<String> writes = api.requests().stream()
                .filter(request -> !request.startsWith("GET ") && !request.equals(REVIEW))
                .toList();
        assertThat(writes).isEmpty();
        assertThat(api.requests()).as("what was counted").contains(REVIEW, "GET /version", "GET /api/v1/nodes");
        assertThat(nodes()).isEqualTo(before);
    }
}
