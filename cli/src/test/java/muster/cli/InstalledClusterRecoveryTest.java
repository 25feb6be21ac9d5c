package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import muster.engine.cluster.ManualStep;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.evidence.StateFolder;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.recover.EtcdRecovery;
import muster.kubernetes.recover.PlannedStep;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.RecoveryJournal;
import muster.kubernetes.settings.ServerLayout;
import muster.kubernetes.settings.ServerSettings;
import muster.sites.K3sCluster;
import muster.sites.SiteContext;
import muster.sites.recovery.QuorumRecoveryPlanner;
import muster.sites.recovery.RecoverableSite;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Recovers the etcd of three real servers, wherever their settings stand. n1 is the first server, and n3 has joined it. Needs
 * MUSTER_TEST_KUBECONFIG and MUSTER_TEST_SSH_CONFIG.
 */
@Tag("cluster")
@Tag("installation")
final class InstalledClusterRecoveryTest {

    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final Duration AMPLE = Duration.ofMinutes(4);
    private static final String DAMAGED = "/var/lib/muster-test-damaged-snapshot";

    /** Prints the digests of the operator's settings, and whatever a recovery would leave. */
    private static final ShellCommand SETTINGS = ShellCommand.script("""
            find /etc/rancher/k3s/config.yaml* /etc/systemd/system/k3s.service* /run/systemd/system/k3s.service.d \\
                /var/lib/muster/recovery* /var/lib/muster/launch* -type f -exec sha256sum {} + 2>/dev/null | sort
            """);

    /** etcd checks the digest at the end of a snapshot only when it restores it. K3s has moved the data away by then. */
    private static final ShellCommand DAMAGE = ShellCommand.script("""
            set -eu
            folder=$1 damaged=$2
            shift 2
            "$@" --name muster-test
            mv "$folder"/muster-test-* "$damaged"
            printf damaged | dd "of=$damaged" bs=1 "seek=$(($(stat -c %s "$damaged") - 7))" conv=notrunc
            """);

    @TempDir
    static Path state;

    private static RecoverableSite site;
    private static NodeAccess access;
    private static String settingsBefore;

    @BeforeAll
    static void addSite() throws Exception {
        String kubeconfig = Objects.requireNonNull(System.getenv("MUSTER_TEST_KUBECONFIG"));
        String context = Objects.requireNonNullElse(System.getenv("MUSTER_TEST_CONTEXT"), "default");
        String ssh = Objects.requireNonNull(System.getenv("MUSTER_TEST_SSH_CONFIG"));
        await().atMost(AMPLE)
                .until(() ->
                        typed("site", "add", "home", "--kubeconfig", kubeconfig, "--context", context, "--ssh", ssh)
                                        .exit()
                                == 0);
        SiteContext sites = new SiteContext(new StateFolder(state), Map.of(), ManualStep.unattended());
        site = new RecoverableSite(sites, K3sCluster.of(sites.registry().find("home")), Set.of());
        access = site.nodeAccess();
        awaitHealth();
        settingsBefore = settings();
        ServerLayout layout = layout("n3");
        on("n3", DAMAGE.with(layout.snapshots(), DAMAGED).with(layout.saveSnapshot()));
    }

    @AfterEach
    void clusterIsHealthyAndItsSettingsAreUnchanged() throws Exception {
        awaitHealth();
        assertThat(settings()).isEqualTo(settingsBefore);
        assertThat(typed("heal").err()).contains("Nothing to clean up.");
    }

    @AfterAll
    static void deleteCopies() throws InterruptedException {
        for (String node : NODES) {
            on(
                    node,
                    ShellCommand.script(
                            "cd \"$1/server/db\" && rm -rf \"$2\" etcd-lost etcd-old-* etcd-muster-2* muster-recovery-2*",
                            layout(node).data(),
                            DAMAGED));
        }
        access.close();
    }

    @Test
    void failingReset_rollsBackByItself() throws Exception {
        String member = member("n3");
        Typed failed = recover("--survivor", "n3", "--snapshot", DAMAGED, "--confirm", "home");
        assertThat(failed.exit()).as(failed.err()).isEqualTo(3);
        assertThat(oneLine(failed.err())).contains("the reset did not succeed", "was rolled back", "serves again");
        assertThat(member("n3")).isEqualTo(member);
    }

    @Test
    void interruptedRecovery_isCanceled() throws Exception {
        interruptBefore("reset n3", DAMAGED);
        Typed canceled = recover("--cancel");
        assertThat(canceled.exit()).as(canceled.err()).isZero();
        assertThat(oneLine(canceled.err())).contains("Canceled the recovery", "serves again");
    }

    @Test
    void joinedServerSurvives_andTheFirstServerJoinsAgain() throws Exception {
        String cluster = clusterId("n1");
        String first = member("n1");
        for (String node : List.of("n1", "n2")) {
            on(
                    node,
                    ShellCommand.script(
                            "systemctl kill -s KILL --kill-whom=main k3s; systemctl stop k3s && cd \"$1/server/db\" && mv etcd etcd-lost",
                            layout(node).data()));
        }
        Typed plan = recover("--dry-run");
        assertThat(plan.exit()).as(plan.err()).isEqualTo(1);
        assertThat(plan.out()).contains("n3 continues with its own data");

        interruptBefore("start n3", null);
        Typed late = recover("--cancel");
        assertThat(late.exit()).as(late.err()).isEqualTo(4);
        assertThat(oneLine(late.err())).contains("n3 was reset", "to finish it: muster recover etcd --site home");

        Typed finished = recover();
        assertThat(finished.exit()).as(finished.err()).isZero();
        assertThat(finished.out()).contains("3 of 3 servers vote");
        awaitHealth();
        assertThat(member("n1")).isNotEqualTo(first);
        assertThat(clusterId("n1")).isEqualTo(cluster);
    }

    /** Leaves the servers and the journal as a Muster does that is killed before this step. */
    private static void interruptBefore(String name, @Nullable String snapshot) throws InterruptedException {
        RecoveryEntry.Started plan = new QuorumRecoveryPlanner(
                        site, access, new QuorumRecoveryPlanner.Choices("n3", List.of(), snapshot))
                .plan();
        try (RecoveryJournal journal = RecoveryJournal.begin(new StateFolder(state).recoveries(), plan)) {
            assertThatThrownBy(() -> new EtcdRecovery(access).run(journal, new EtcdRecovery.RecoveryListener() {
                        @Override
                        public void begins(PlannedStep step) {
                            if (step.name().equals(name)) {
                                throw new CancellationException();
                            }
                        }

                        @Override
                        public void done(PlannedStep step, String text) {}
                    }))
                    .isInstanceOf(CancellationException.class);
        }
    }

    /** Waits for the members, the API server of the kubeconfig, and the nodes' annotations. */
    private static void awaitHealth() {
        await().atMost(AMPLE).pollInterval(Duration.ofSeconds(3)).untilAsserted(() -> {
            Typed status = typed("status", "--site", "home");
            assertThat(oneLine(status.out()))
                    .as(status.err())
                    .contains("3 voters, 3 follow the leader")
                    .doesNotContain("API server", "belongs to no node", "has no vote", "is not ready");
        });
    }

    private static String clusterId(String node) throws InterruptedException {
        return on(
                node,
                ShellCommand.script(
                        "\"$1\" kubectl get namespace kube-system -o 'jsonpath={.metadata.uid}'",
                        layout(node).program()));
    }

    private static String member(String node) throws InterruptedException {
        return on(node, ShellCommand.of("cat", layout(node).data() + "/server/db/etcd/name"));
    }

    private static String settings() throws InterruptedException {
        StringBuilder all = new StringBuilder();
        for (String node : NODES) {
            all.append(on(node, SETTINGS));
        }
        return all.toString();
    }

    private static ServerLayout layout(String node) throws InterruptedException {
        return ServerSettings.read(node, access.shell(node)).layout();
    }

    private static String on(String node, ShellCommand command) throws InterruptedException {
        Shell.Result result = access.shell(node).run(command, AMPLE);
        assertThat(result.ok()).as("%s: %s", node, result.err()).isTrue();
        return result.out();
    }

    private static Typed recover(String... options) throws Exception {
        return typed(ShellCommand.of("recover", "etcd", "--site", "home")
                .with(options)
                .words()
                .toArray(String[]::new));
    }

    private static Typed typed(String... arguments) throws Exception {
        return Typed.muster(state, Map.of(), arguments);
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }
}
