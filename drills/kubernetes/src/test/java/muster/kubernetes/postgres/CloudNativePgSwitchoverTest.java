package muster.kubernetes.postgres;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.ApiServers;
import muster.kubernetes.FakeApi;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.error.KubernetesError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the request that makes CloudNativePG move a primary, against a fake API with the responses of version 1.27.1. */
final class CloudNativePgSwitchoverTest {

    private static final String PATH = "/apis/postgresql.cnpg.io/v1/namespaces/db/clusters/shop";
    private static final String STATUS = PATH + "/status";

    @TempDir
    Path folder;

    private final FakeApi api = new FakeApi();
    private ApiServers servers;
    private CloudNativePgSwitchover order;

    @BeforeEach
    void open() {
        servers = new ApiServers(
                Kubeconfig.read(api.kubeconfig(folder), "test"),
                List.of(URI.create(api.uri().toString())));
        order = new CloudNativePgSwitchover(servers, new Switchover("db", "shop", "shop-1", "shop-2"));
        cluster("shop-1", "shop-1", "Cluster in healthy state");
    }

    @AfterEach
    void close() {
        api.close();
    }

    private void cluster(String current, String target, String phase) {
        api.says(PATH, 200, """
                {"apiVersion":"postgresql.cnpg.io/v1","kind":"Cluster","metadata":{"name":"shop","namespace":"db",
                "resourceVersion":"9141"},"spec":{"instances":2},"status":{"currentPrimary":"%s","targetPrimary":"%s",
                "phase":"%s","conditions":[{"lastTransitionTime":"2026-11-22T02:28:35Z","message":
                "Continuous archiving is working","reason":"ContinuousArchivingSuccess","status":"True","type":
                "ContinuousArchiving"},{"lastTransitionTime":"2026-11-22T02:29:38Z","message":"Cluster is Ready",
                "reason":"ClusterIsReady","status":"True","type":"Ready"}]}}""".formatted(current, target, phase));
    }

    private List<String> patches() {
        return api.requests().stream()
                .filter(request -> request.startsWith("PATCH"))
                .toList();
    }

    @Test
    void switchover_changesTargetPrimaryInTheClusterStatus() throws InterruptedException {
        api.changes(STATUS, 200, "{}");
        api.then(STATUS, () -> cluster("shop-2", "shop-2", "Switchover in progress"));
        assertThat(order.send()).isEqualTo("CloudNativePG names shop-2 as the primary (Switchover in progress)");
        assertThat(patches()).containsExactly("PATCH " + STATUS);
        assertThat(api.bodies().getFirst())
                .contains(
                        "\"resourceVersion\":\"9141\"",
                        "\"targetPrimary\":\"shop-2\"",
                        "\"phase\":\"Switchover in progress\"",
                        "\"phaseReason\":\"Switching over to shop-2\"",
                        "\"type\":\"ContinuousArchiving\"",
                        "\"reason\":\"ClusterIsNotReady\"")
                .containsPattern("\"targetPrimaryTimestamp\":\"\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{6}Z\"")
                .doesNotContain("\"reason\":\"ClusterIsReady\"");
        assertThat(order.done().ok()).isTrue();
        cluster("shop-1", "shop-1", "Cluster in healthy state");
        assertThat(order.done().ok()).isFalse();
    }

    @Test
    void busyCluster_isNotSwitchedOver() {
        cluster("shop-1", "shop-3", "Switchover in progress");
        assertThatThrownBy(order::send)
                .isInstanceOf(ClusterException.class)
                .satisfies(error(KubernetesError.SWITCHOVER_PRIMARY_CHANGED)
                        .with("cluster", "db/shop")
                        .with("former", "shop-1")
                        .with("currentPrimary", "shop-1")
                        .with("targetPrimary", "shop-3"));
        assertThat(patches()).isEmpty();
    }

    @Test
    void concurrentChange_cancelsTheSwitchover() {
        api.changes(STATUS, 409, "{\"message\":\"the object has been modified\"}");
        api.then(STATUS, () -> cluster("shop-1", "shop-3", "Switchover in progress"));
        assertThatThrownBy(order::send).satisfies(error(KubernetesError.SWITCHOVER_PRIMARY_CHANGED));
        assertThat(patches()).hasSize(1);
    }

    @Test
    void missingPermission_isRefusedWithRemedy() {
        api.grants(true);
        CloudNativePgSwitchover.requireLeave(servers, "db");
        api.grants(false);
        assertThatThrownBy(() -> CloudNativePgSwitchover.requireLeave(servers, "db"))
                .isInstanceOfSatisfying(
                        UserException.class,
                        refusal -> assertThat(refusal.remedy())
                                .contains("kubectl apply -k k8s-manifests/cnpg-switchover", "-n db"))
                .satisfies(error(KubernetesError.SWITCHOVER_FORBIDDEN)
                        .with("verb", "patch")
                        .with("resource", "clusters/status")
                        .with("group", "postgresql.cnpg.io")
                        .with("namespace", "db"));
        api.changes(STATUS, 403, "{\"message\":\"clusters.postgresql.cnpg.io is forbidden\"}");
        assertThatThrownBy(order::send)
                .satisfies(error(KubernetesError.SWITCHOVER_REQUEST_FAILED)
                        .with("status", 403)
                        .containing("reason", "is forbidden")
                        .containing("advice", "rolebinding"));
    }
}
