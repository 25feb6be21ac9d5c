package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Drills on a real cluster: on its etcd, and on the PostgreSQL pods that the tests of the manifests have deployed. Needs
 * MUSTER_TEST_KUBECONFIG and MUSTER_TEST_SSH_CONFIG.
 */
@Tag("cluster")
final class ClusterDrillTest {

    @TempDir
    static Path state;

    @BeforeAll
    static void addSite() throws Exception {
        String kubeconfig = environment("MUSTER_TEST_KUBECONFIG");
        String context = Objects.requireNonNullElse(System.getenv("MUSTER_TEST_CONTEXT"), "default");
        String ssh = environment("MUSTER_TEST_SSH_CONFIG");
        // The first responses of an API server that has just started take longer than our timeout.
        await().atMost(Duration.ofMinutes(2))
                .until(() ->
                        typed("site", "add", "drilled", "--kubeconfig", kubeconfig, "--context", context, "--ssh", ssh)
                                        .exit()
                                == 0);
        done("site", "allow", "drilled");
    }

    /** Waits until the cluster has recovered from the previous test. */
    @BeforeEach
    void awaitHealthyCluster() {
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            Typed status = typed("status", "--site", "drilled");
            assertThat(status.out()).as(status.err()).contains("3 voters, 3 follow the leader");
        });
    }

    @Test
    void switchover_losesNoWritesAndRestoresReplication() throws Exception {
        Typed run = typed("run", "postgres-switchover", "--site", "drilled", "--confirm", "drilled");
        SoundRun.require(run, state, "postgres-switchover");
        assertThat(run.out()).containsPattern("an\\s+SSH\\s+tunnel\\s+to\\s+its\\s+node");
        Typed again = typed("reconcile", "--site", "drilled", "--dry-run");
        assertThat(again.exit()).as(again.err()).isZero();
        assertThat(again.err()).contains("Nothing to reconcile");
    }

    @Test
    void partitionedPrimary_recoversAndItsWritesAreSalvaged() throws Exception {
        Path drill = Files.writeString(state.resolve("alone.yaml"), """
                title: A server is alone for a while
                believes: Its primary goes on, and its rows are salvaged.
                teaches: [partition]
                store: postgres
                also-observe: [etcd]
                workload: {clients: 4, rate: 40/s, keys: 16, reads: 50%, deadline: 1s}
                timeline:
                  - steady: 5s
                  - inject:
                      fault: node-partition
                      target: primary
                      for: 12s
                      steps:
                        - action: {do: promote, target: standby, within: 10s}
                  - await: {redundancy: full, within: 2m}
                expect:
                  - losses-salvaged
                runbook: {symptom: none, first: none, decide: none, verify: none}
                """);
        Typed run = typed("run", drill.toString(), "--site", "drilled", "--confirm", "drilled");
        SoundRun.require(run, state, "alone");
        assertThat(run.out())
                .containsPattern("secondary-lost-writes +holds")
                .containsPattern("node-partition begins, with postgres-[01] on\\s+it")
                .containsPattern("the last of [0-9 ]+ writes? that it\\s+acknowledged\\s+while");
        assertThat(typed("heal").err()).contains("Nothing to clean up.");
    }

    @Test
    void metrics_areRecordedForEachEtcdMember() throws Exception {
        Path drill = Files.writeString(state.resolve("paused.yaml"), """
                title: A follower stops for a moment
                believes: The leader serves on.
                teaches: [metrics]
                store: etcd
                workload: {clients: 3, rate: 30/s, keys: 4, reads: 50%, deadline: 1s}
                timeline:
                  - steady: 2s
                  - inject: {fault: pause, target: follower, for: 2s}
                expect:
                  - lost-writes: 0
                runbook: {symptom: none, first: none, decide: none, verify: none}
                """);
        Typed run = typed("run", drill.toString(), "--site", "drilled", "--confirm", "drilled");
        SoundRun.require(run, state, "paused");
        assertThat(Files.readString(state.resolve("runs/paused/latest/metrics.om")))
                .containsPattern("etcd_server_has_leader\\{instance=\"n1\"")
                .containsPattern("etcd_server_has_leader\\{instance=\"n2\"")
                .containsPattern("etcd_server_has_leader\\{instance=\"n3\"");
    }

    @Test
    void missingStatefulSet_isRefusedByName() throws Exception {
        Typed plan = typed("plan", "postgres-failover", "--site", "drilled", "--statefulset", "muster-postgres/other");
        assertThat(plan.exit()).isEqualTo(3);
        assertThat(plan.err())
                .contains("there is no StatefulSet other in the namespace muster-postgres")
                .contains("kubectl apply -k k8s-manifests/postgres");
    }

    private static void done(String... arguments) throws Exception {
        Typed typed = typed(arguments);
        assertThat(typed.exit()).as(typed.err()).isZero();
    }

    private static Typed typed(String... arguments) throws Exception {
        return Typed.muster(state, Map.of(), arguments);
    }

    private static String environment(String name) {
        return Objects.requireNonNull(System.getenv(name), name);
    }
}
