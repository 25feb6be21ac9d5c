package muster.sites.recovery;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.cluster.ManualStep;
import muster.engine.cluster.Shell;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.recover.RecoverableServer;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.settings.RecordedServer;
import muster.kubernetes.status.KnownNode;
import muster.sites.K3sCluster;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds the servers of a site whose API does not answer, on fake nodes. */
class RecoverableSiteTest {

    private static final String VOTERS =
            "voter https://10.0.0.1:2380 n1-a\nvoter https://10.0.0.2:2380 n2-b\nvoter https://10.0.0.3:2380 n3-c\n";

    @TempDir
    Path folder;

    private final Map<String, RecordedServer> surveys = new HashMap<>();
    private final Map<String, String> facts = new HashMap<>();

    private final ShellOnlyAccess access = node -> (command, limit) -> RecordedServer.answers(command)
            ? Objects.requireNonNull(surveys.get(node)).run(command, limit)
            : new Shell.Result(0, facts.getOrDefault(node, ""), "");

    /** Two of three servers have lost their data. */
    @BeforeEach
    void loseTwoServers() {
        surveys.put("n1", RecordedServer.installed("-d", "/data").state("unit active\nmember n1-a\nwal yes\n"));
        facts.put("n1", "unit k3s\naddresses 10.0.0.1\nauthority ca\n" + VOTERS);
        for (String node : List.of("n2", "n3")) {
            surveys.put(node, RecordedServer.installed("-d", "/data").state("unit failed\n"));
            facts.put(node, "unit k3s\naddresses 10.0.0.%s\nauthority ca\n".formatted(node.charAt(1)));
        }
    }

    /** n3 has only the role etcd, and was stored by a version that took it for an agent. */
    private RecoverableSite site() throws Exception {
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: home
                clusters: [{name: home, cluster: {server: "https://127.0.0.1:1"}}]
                users: [{name: ann, user: {token: t}}]
                contexts: [{name: home, context: {cluster: home, user: ann}}]
                """);
        SiteContext context =
                new SiteContext(new StateFolder(folder.resolve("state")), Map.of(), ManualStep.unattended());
        context.registry()
                .remember(
                        "home",
                        Stream.of("n1-a", "n2-b", "n3-c")
                                .map(member -> new KnownNode(
                                        member.substring(0, 2),
                                        "127.0.0.1",
                                        !member.equals("n3-c"),
                                        member,
                                        "127.0.0.1",
                                        null))
                                .toList());
        return new RecoverableSite(
                context, new K3sCluster("home", Kubeconfig.read(kubeconfig, null), null, false, true), Set.of());
    }

    @Test
    void lastKnownServers_areFound() throws Exception {
        assertThat(site().servers(access).servers())
                .extracting(RecoverableServer::node)
                .containsExactly("n1", "n2", "n3");
    }

    @Test
    void plan_rebuildsFromTheServerWithDataAndLeavesOutLostServers() throws Exception {
        facts.merge("n1", "wal yes\nterm 4\nindex 90\nroom 1000000000\n", String::concat);
        RecoveryEntry.Started plan = new QuorumRecoveryPlanner(
                        site(), access, new QuorumRecoveryPlanner.Choices(null, List.of("n3"), null))
                .plan();

        assertThat(plan.survivor()).isEqualTo("n1");
        assertThat(plan.servers()).extracting(RecoverableServer::node).containsExactly("n1", "n2");
    }

    @Test
    void voterThatIsNoKnownServer_isRefused() throws Exception {
        facts.merge(
                "n1", "voter https://10.0.0.4:2380 n4-d\nwal yes\nterm 4\nindex 90\nroom 1000000000\n", String::concat);
        QuorumRecoveryPlanner planner =
                new QuorumRecoveryPlanner(site(), access, new QuorumRecoveryPlanner.Choices(null, List.of(), null));
        assertThatThrownBy(planner::plan)
                .satisfies(error(KubernetesError.VOTER_UNKNOWN).with("voters", "n4-d (10.0.0.4)"));
    }

    @Test
    void lostServerOfAnotherCluster_isRefused() throws Exception {
        RecoverableSite site = site();

        assertThatThrownBy(() -> new QuorumRecoveryPlanner(
                        site, access, new QuorumRecoveryPlanner.Choices(null, List.of("n9"), null)))
                .satisfies(error(SiteError.UNKNOWN_LOST_SERVER).with("node", "n9"));
    }

    @Test
    void serverThatStartedANewCluster_isNamedInsteadOfItsQuorum() throws Exception {
        surveys.put("n2", RecordedServer.installed("-d", "/data").state("unit active\nmember n2-x\nwal yes\n"));
        facts.put("n2", "unit k3s\naddresses 10.0.0.2\nauthority ca\nvoter https://10.0.0.2:2380 n2-x\n");
        RecoverableSite site = site();
        assertThatThrownBy(() -> site.servers(access))
                .satisfies(error(KubernetesError.SEPARATE_ETCD_CLUSTER).with("host", "n2"))
                .isInstanceOfSatisfying(
                        UserException.class,
                        refused -> assertThat(refused.remedy())
                                .contains("ssh n2 'systemctl stop k3s && mv /data/server/db/etcd"));
    }
}
