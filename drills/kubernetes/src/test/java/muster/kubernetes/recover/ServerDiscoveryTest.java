package muster.kubernetes.recover;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import muster.engine.cluster.Shell;
import muster.engine.error.ClusterException;
import muster.engine.error.ExpectedError;
import muster.engine.error.FakeError;
import muster.engine.error.UserException;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.settings.RecordedServer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Finds the cluster of servers that are known only by their ssh names, and refuses those that cannot be recovered together. */
class ServerDiscoveryTest {

    private static final String VOTERS =
            "voter https://10.0.0.1:2380 n1-a\nvoter https://10.0.0.2:2380 n2-b\nvoter https://10.0.0.3:2380 n3-c\n";
    private static final List<String> ALL = List.of("n1", "n2", "n3");

    private final Map<String, RecordedServer> surveys = new HashMap<>();
    private final Map<String, String> facts = new HashMap<>();

    /** A server without an entry cannot be reached. */
    private final ShellOnlyAccess access = node -> (command, limit) -> {
        RecordedServer server = surveys.get(node);
        if (server == null) {
            throw new ClusterException(FakeError.FAILED.with("%s cannot be reached by ssh".formatted(node)));
        }
        return RecordedServer.answers(command)
                ? server.run(command, limit)
                : new Shell.Result(0, facts.getOrDefault(node, ""), "");
    };

    /** Two of three servers have lost their data. */
    @BeforeEach
    void loseTwoServers() {
        surveys.put("n1", RecordedServer.installed("-d", "/data").state("unit active\nmember n1-a\nwal yes\n"));
        facts.put("n1", "unit k3s\naddresses 10.0.0.1 10.42.0.1\nauthority ca\n" + VOTERS);
        for (String node : List.of("n2", "n3")) {
            surveys.put(node, RecordedServer.installed().state("unit failed\n"));
            facts.put(node, "unit k3s\naddresses 10.0.0.%s\nauthority ca\n".formatted(node.charAt(1)));
        }
    }

    private ServerDiscovery.DiscoveredCluster find(String... names) throws InterruptedException {
        return new ServerDiscovery(access).find(List.of(names), Set.of());
    }

    private static void assertRefused(ThrowingCallable call, ExpectedError expected, String next) {
        assertThatThrownBy(call)
                .isInstanceOf(UserException.class)
                .satisfies(expected)
                .satisfies(e -> assertThat(((UserException) e).remedy()).contains(next));
    }

    @Test
    void servers_areFoundWithAddressAndDataDirectory() throws Exception {
        ServerDiscovery.DiscoveredCluster discovered = find("n3", "n1", "n2");
        assertThat(discovered.servers())
                .containsExactly(
                        new RecoverableServer("n3", "10.0.0.3", "/var/lib/rancher/k3s"),
                        new RecoverableServer("n1", "10.0.0.1", "/data"),
                        new RecoverableServer("n2", "10.0.0.2", "/var/lib/rancher/k3s"));
        assertThat(discovered.authority()).isEqualTo("ca");
        discovered.requireEveryVoter();
    }

    @Test
    void omittedVoter_isNamed() throws Exception {
        ServerDiscovery.DiscoveredCluster discovered = find("n1", "n2");
        assertRefused(
                discovered::requireEveryVoter,
                error(KubernetesError.VOTER_UNKNOWN).with("voters", "n3-c (10.0.0.3)"),
                "add its server");
    }

    @Test
    void unreachableServer_countsAsTheRemainingVoter() throws Exception {
        surveys.remove("n3");
        ServerDiscovery.DiscoveredCluster discovered = find("n1", "n2", "n3");
        assertThat(discovered.servers()).extracting(RecoverableServer::node).containsExactlyElementsOf(ALL);
        discovered.requireEveryVoter();
    }

    @Test
    void stoppedSurvivor_mustBeStartedBecauseVotersAreUnknown() throws Exception {
        facts.put("n1", "unit k3s\naddresses 10.0.0.1\nauthority ca\n");
        ServerDiscovery.DiscoveredCluster discovered = find("n1", "n2", "n3");
        assertRefused(
                discovered::requireEveryVoter,
                error(KubernetesError.VOTERS_UNKNOWN).with("servers", "n1"),
                "ssh n1 systemctl start --no-block k3s, wait");
    }

    @Test
    void machineWithoutK3sServer_isRefused() {
        facts.put("n2", "addresses 10.0.0.2\n");
        assertRefused(
                () -> find("n1", "n2", "n3"),
                error(KubernetesError.NO_K3S_SERVER).with("host", "n2"),
                "--lost n2");
        facts.put("n2", "unit k3s-agent\naddresses 10.0.0.2\n");
        assertRefused(
                () -> find("n1", "n2", "n3"),
                error(KubernetesError.NODE_IS_K3S_AGENT).with("host", "n2"),
                "leave n2 out");
    }

    @Test
    void otherDatastores_areRefused() {
        surveys.put("n1", RecordedServer.installed("-d", "/data").state("unit active\nsqlite yes\n"));
        assertRefused(
                () -> find("n1"), error(KubernetesError.DATASTORE_IS_SQLITE).with("host", "n1"), "ssh n1 journalctl");
        surveys.put(
                "n1",
                RecordedServer.installed("-d", "/data")
                        .environment("K3S_DATASTORE_ENDPOINT=postgres://db")
                        .state("unit active\n"));
        assertRefused(
                () -> find("n1"),
                error(KubernetesError.DATASTORE_IS_EXTERNAL).with("endpoint", "postgres"),
                "recover that database");
    }

    @Test
    void serversOfDifferentClusters_areRefused() {
        facts.put("n3", "unit k3s\naddresses 10.0.0.3\nauthority other\n");
        assertRefused(
                () -> find("n3", "n1", "n2"),
                error(KubernetesError.ANOTHER_CERTIFICATE_AUTHORITY).with("host", "n3"),
                "leave n3 out of --servers");
    }

    @Test
    void serverThatStartedANewCluster_isNamedInsteadOfItsQuorum() {
        surveys.put("n2", RecordedServer.installed("-d", "/data").state("unit active\nmember n2-x\nwal yes\n"));
        facts.put("n2", "unit k3s\naddresses 10.0.0.2\nauthority ca\nvoter https://10.0.0.2:2380 n2-x\n");
        assertRefused(
                () -> find("n1", "n2", "n3"),
                error(KubernetesError.SEPARATE_ETCD_CLUSTER).with("host", "n2"),
                "mv /data/server/db/etcd /data/server/db/etcd-new");
    }

    @Test
    void twoNamesOfOneServer_areRefused() {
        surveys.put("old", RecordedServer.installed("-d", "/data").state("unit active\nmember n1-a\nwal yes\n"));
        facts.put("old", "unit k3s\naddresses 10.0.0.1 10.42.0.1\nauthority ca\n" + VOTERS);
        assertRefused(
                () -> find("n1", "old", "n2"),
                error(KubernetesError.SAME_SERVER_TWICE).with("first", "n1").with("second", "old"),
                "leave old out");
    }

    @Test
    void continuedRecovery_requiresTheSameCluster() throws Exception {
        List<RecoverableServer> servers = find("n1", "n2", "n3").servers();
        surveys.remove("n2");
        ServerDiscovery discovery = new ServerDiscovery(access);
        discovery.requireSame(servers, "ca");
        assertRefused(
                () -> discovery.requireSame(servers, "another"),
                error(KubernetesError.RECOVERY_OF_ANOTHER_CLUSTER).with("node", "n1"),
                "muster");
    }
}
