package muster.kubernetes.api;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.shape.QuantityFormat;
import muster.kubernetes.FakeApi;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the store handles responses that a real API server rarely gives. */
final class KubernetesStoreTest {

    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final String ALL = "/api/v1/namespaces/muster/configmaps";
    private static final String ONE = ALL + "/run-1.k0";
    private static final String ABSENT = "{\"kind\":\"Status\",\"reason\":\"NotFound\",\"details\":{\"name\":\"x\"}}";

    @TempDir
    Path folder;

    private final FakeApi api = new FakeApi();
    private final FakeEtcd etcd = new FakeEtcd();
    private Member server;
    private KubernetesStore store;

    @BeforeEach
    void open() {
        server = new Member("n1", "n1", api.uri());
        Member member = new Member("n1", "n1", URI.create("https://127.0.0.1:2379"));
        store = new KubernetesStore(
                Kubeconfig.read(api.kubeconfig(folder), "test"), List.of(server), etcd, List.of(member));
        api.says("/readyz", 200, "ok");
    }

    @AfterEach
    void close() {
        store.close();
        api.close();
    }

    @Test
    void conflictingChange_refusesCompareAndSet() throws Exception {
        api.says(ONE, 200, register("v1", 7));
        assertThat(send(Operation.Kind.COMPARE_AND_SET, "v2", "v1"))
                .as("the fake answers a patch as it answers a read")
                .isInstanceOf(Outcome.Acked.class);
        api.changes(ONE, 409, "{\"kind\":\"Status\",\"message\":\"the object has been modified\"}");
        assertThat(send(Operation.Kind.COMPARE_AND_SET, "v2", "v1"))
                .isEqualTo(new Outcome.Refused(RefusalCode.CONFLICT, "HTTP 409: the object has been modified"));
    }

    @Test
    void failedRead_refusesCompareAndSet() throws Exception {
        api.says(ONE, 500, "{\"message\":\"etcdserver: request timed out\"}");
        assertThat(send(Operation.Kind.COMPARE_AND_SET, "v2", "v1"))
                .isEqualTo(new Outcome.Refused("HTTP 500: etcdserver: request timed out"));
        assertThat(api.requests()).doesNotContain("PATCH " + ONE);
    }

    @Test
    void firstWrite_createsTheRegister() throws Exception {
        api.says(ONE, 404, ABSENT);
        api.says(ALL, 201, register("v1", 9));
        assertThat(send(Operation.Kind.WRITE, "v1", null)).isInstanceOfSatisfying(Outcome.Acked.class, acked -> {
            assertThat(acked.value()).isEqualTo("v1");
            assertThat(acked.stamp().position()).isEqualTo(9);
            assertThat(acked.stamp().member()).isEqualTo("n1");
        });
        assertThat(api.requests()).containsSubsequence("PATCH " + ONE, "POST " + ALL);
    }

    @Test
    void timedOutWrite_isUnknownAndSentOnce() throws Exception {
        api.says(ONE, 504, "{\"message\":\"Timeout: request did not complete within requested timeout\"}");
        assertThat(send(Operation.Kind.WRITE, "v1", null)).isInstanceOf(Outcome.Unknown.class);
        assertThat(api.requests()).containsOnlyOnce("PATCH " + ONE).doesNotContain("POST " + ALL);
    }

    @Test
    void writeWithLostConnection_isUnknownAndSentOnce() throws Exception {
        api.says(ONE, 200, "{\"metadata\":{\"resourceVersion\":\"7\"}}");
        assertThat(send(Operation.Kind.WRITE, "v1", null)).isInstanceOf(Outcome.Acked.class);
        // The client reuses the connection. The server receives the next write on it and closes it instead of
        // answering.
        api.then(ONE, () -> {
            throw new IllegalStateException("dies once it has applied the write, as the test wants it");
        });

        assertThat(send(Operation.Kind.WRITE, "v2", null)).isInstanceOf(Outcome.Unknown.class);
        assertThat(api.requests().stream().filter(("PATCH " + ONE)::equals)).hasSize(2);
    }

    @Test
    void unknownPath_isRefusedNotReadAsEmptyRegister() throws Exception {
        api.says(ONE, 404, "404 page not found");
        assertThat(send(Operation.Kind.READ, null, null))
                .isEqualTo(new Outcome.Refused(RefusalCode.NOT_FOUND, "HTTP 404: 404 page not found"));
    }

    @Test
    void stoppedServer_isReportedAsConnectionRefused() throws Exception {
        api.close();
        assertThat(send(Operation.Kind.WRITE, "v1", null)).isEqualTo(Outcome.Refused.notSent("connection refused"));
        assertThat(store.inspect(server, System.nanoTime(), LIMIT).response())
                .isInstanceOf(StatusSample.ConnectionRefused.class);
        assertThatThrownBy(() -> store.readBack("run-1", Duration.ofMillis(300)))
                .isInstanceOf(ClusterException.class)
                .satisfies(error(KubernetesError.ALL_API_SERVERS_FAILED).with("errors", "n1: connection refused"));
    }

    @Test
    void inspect_requiresApiServerAndEtcd() throws Exception {
        assertThat(store.inspect(server, System.nanoTime(), LIMIT).response())
                .isInstanceOfSatisfying(StatusSample.RaftSample.class, sample -> {
                    assertThat(sample.version()).isEqualTo("v1.34.4+k3s1, etcd 3.6.4");
                    assertThat(sample.leader()).isEqualTo("n1");
                    assertThat(sample.term()).isEqualTo(4);
                });
        api.says("/readyz", 500, "[-]poststarthook/rbac/bootstrap-roles failed");
        assertThat(store.inspect(server, System.nanoTime(), LIMIT).response())
                .isEqualTo(new StatusSample.InvalidResponse(
                        "its API server is not ready: [-]poststarthook/rbac/bootstrap-roles failed"));
        api.says("/readyz", 200, "ok");
        etcd.says(new StatusSample.ConnectionRefused("connection refused"));
        assertThat(store.inspect(server, System.nanoTime(), LIMIT).response())
                .isEqualTo(new StatusSample.ConnectionRefused("its etcd: connection refused"));
    }

    @Test
    void prepare_refusesMissingPermissions() {
        api.says("/api/v1/namespaces/muster", 200, "{}");
        api.says(ALL, 403, "{\"message\":\"configmaps is forbidden\"}");
        assertThatThrownBy(() -> store.prepare("run-1", LIMIT))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.REQUEST_FORBIDDEN).with("reason", "configmaps is forbidden"));
    }

    @Test
    void prepare_refusesRunWithExistingObjects() {
        api.says("/api/v1/namespaces/muster", 200, "{}");
        api.says(ALL, 200, "{\"metadata\":{},\"items\":[{}]}");
        assertThatThrownBy(() -> store.prepare("etcd-leader-kill/2026-11-21T06-00-00Z", LIMIT))
                .isInstanceOfSatisfying(
                        UserException.class,
                        refused -> assertThat(refused.remedy())
                                .isEqualTo("kubectl delete configmap -n muster"
                                        + " -l muster.dev/run=etcd-leader-kill-2026-11-21t06-00-00z"));
    }

    private Outcome send(Operation.Kind kind, @Nullable String argument, @Nullable String expected) throws Exception {
        try (Client client = store.open("run-1", server)) {
            CompletableFuture<Outcome> answer =
                    client.send(new Call(3, kind, "k0", argument, expected), QuantityFormat.DEADLINE_LIMIT);
            return answer.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private static String register(String value, long version) {
        return "{\"kind\":\"ConfigMap\",\"metadata\":{\"resourceVersion\":\"%d\"},\"data\":{\"value\":\"%s\"}}"
                .formatted(version, value);
    }
}
