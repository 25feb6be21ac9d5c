package muster.kubernetes;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.doctor.SnapshotListing;
import muster.kubernetes.error.KubernetesError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what is read from an API server's responses. */
final class ApiServerTest {

    @TempDir
    Path folder;

    private final FakeApi api = new FakeApi();
    private ApiServer server;

    @BeforeEach
    void open() {
        server = ApiServer.of(Kubeconfig.read(api.kubeconfig(folder), "test"), api.uri());
    }

    @AfterEach
    void close() {
        server.close();
        api.close();
    }

    @Test
    void inspect_readsNodesWithMembersAndHeartbeats() throws InterruptedException {
        api.nodes(
                FakeApi.server("n2", 2, "False", "False"),
                FakeApi.server("n1", 1, "True", "True"),
                FakeApi.plain("a1", ""));
        api.leases("kube-node-lease", FakeApi.lease("n1", "n1", 4, 0));

        ClusterFacts facts = server.inspect();

        assertThat(facts.version()).isEqualTo("v1.34.4+k3s1");
        assertThat(facts.aheadSeconds()).isBetween(-2L, 2L);
        assertThat(facts.notChecked()).isEmpty();
        assertThat(facts.nodes()).extracting(NodeFacts::name).containsExactly("a1", "n1", "n2");
        NodeFacts n1 = facts.nodes().get(1);
        assertThat(n1.server()).isTrue();
        assertThat(n1.etcd()).isTrue();
        assertThat(n1.ready()).isEqualTo("True");
        assertThat(n1.member()).isEqualTo("n1-0a1b2c3d");
        assertThat(n1.memberAddress()).isEqualTo("127.0.0.1");
        NodeFacts.Voter voter = Objects.requireNonNull(n1.voter());
        assertThat(voter.status()).isEqualTo("True");
        assertThat(Duration.between(voter.heard(), facts.now()).toSeconds()).isBetween(178L, 184L);
        assertThat(Duration.between(n1.heartbeat(), facts.now()).toSeconds()).isBetween(2L, 8L);
        NodeFacts a1 = facts.nodes().getFirst();
        assertThat(a1.server()).isFalse();
        assertThat(a1.member()).isNull();
        assertThat(a1.heartbeat()).isNull();
        assertThat(facts.nodes().getLast().ready()).isEqualTo("False");
    }

    @Test
    void invalidMemberAddress_isReportedAndIgnored() throws InterruptedException {
        String hostile = "10.0.0.1$(touch$IFS$HOME/x)";
        api.nodes(FakeApi.server("n1", 1, "True", "True").replace("\"127.0.0.1\"", "\"%s\"".formatted(hostile)));

        ClusterFacts facts = server.inspect();

        assertThat(facts.nodes().getFirst().memberAddress()).isNull();
        assertThat(facts.malformed())
                .contains("node n1: etcd.k3s.cattle.io/node-address is not a valid IP address: \"%s\""
                        .formatted(hostile));
    }

    @Test
    void inspect_readsLeasesWithHolderAndTransitions() throws InterruptedException {
        api.leases(
                "kube-system",
                FakeApi.lease("kube-scheduler", "n1_8f3", 2, 7),
                "{\"metadata\":{\"name\":\"empty\"},\"spec\":{\"holderIdentity\":\"\"}}");

        ClusterFacts facts = server.inspect();

        assertThat(facts.leases()).extracting(LeaseFacts::name).containsExactly("empty", "kube-scheduler");
        assertThat(facts.leases().getFirst().holder()).isNull();
        LeaseFacts scheduler = facts.leases().getLast();
        assertThat(scheduler.holder()).isEqualTo("n1_8f3");
        assertThat(scheduler.transitions()).isEqualTo(7);
        assertThat(scheduler.durationSeconds()).isEqualTo(15);
    }

    @Test
    void forbiddenLeases_areReportedAndNodesStillRead() throws InterruptedException {
        api.forbids("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases");
        api.nodes(FakeApi.server("n1", 1, "True", "True"));

        ClusterFacts facts = server.inspect();

        assertThat(facts.nodes()).hasSize(1);
        assertThat(facts.notChecked()).containsExactly("leases of kube-system: these credentials may not list them");
    }

    @Test
    void forbiddenNodes_throwUserException() {
        api.forbids("/api/v1/nodes");
        assertThatThrownBy(server::inspect)
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.READ_FORBIDDEN).containing("resource", "nodes"));
    }

    @Test
    void rejectedCredentials_throwUserException() {
        api.says("/version", 401, "{}");
        assertThatThrownBy(server::inspect)
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.API_SERVER_REJECTS_CREDENTIALS));
    }

    @Test
    void nonKubernetesServer_throwsClusterException() {
        api.says("/version", 200, "<html>");
        assertThatThrownBy(server::inspect)
                .isInstanceOf(ClusterException.class)
                .satisfies(error(KubernetesError.NOT_KUBERNETES));
        api.says("/version", 200, "{}");
        assertThatThrownBy(server::inspect)
                .isInstanceOf(ClusterException.class)
                .satisfies(error(KubernetesError.NO_KUBERNETES_VERSION));
    }

    @Test
    void serverError_throwsClusterException() {
        api.says("/api/v1/nodes", 500, "{\"kind\":\"Status\",\"message\":\"etcdserver: request timed out\"}");
        assertThatThrownBy(server::inspect)
                .isInstanceOf(ClusterException.class)
                .satisfies(error(KubernetesError.API_SERVER_ERROR).with("status", 500));
    }

    @Test
    void stoppedServer_isReportedAsConnectionRefused() {
        api.close();
        assertThatThrownBy(server::inspect)
                .isInstanceOf(ClusterException.class)
                .satisfies(
                        error(KubernetesError.API_SERVER_UNREACHABLE).containing("reason", "refuses the connection"));
    }

    @Test
    void may_returnsResultOfAccessReview() {
        api.grants(true);
        assertThat(server.may("list", "", "nodes", null)).isTrue();
        api.grants(false);
        assertThat(server.may("delete", "", "nodes", null)).isFalse();
    }

    @Test
    void hasNamespace_distinguishesMissingFromForbidden() {
        assertThat(server.hasNamespace("muster")).isFalse();
        api.says("/api/v1/namespaces/muster", 200, "{\"kind\":\"Namespace\",\"apiVersion\":\"v1\",\"metadata\":{}}");
        assertThat(server.hasNamespace("muster")).isTrue();
        api.forbids("/api/v1/namespaces/muster");
        assertThatThrownBy(() -> server.hasNamespace("muster"))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.READ_FORBIDDEN).containing("resource", "the namespace muster"));
    }

    @Test
    void newestSnapshot_isTheLatestThatIsReady() {
        String path = "/apis/k3s.cattle.io/v1/etcdsnapshotfiles";
        assertThat(server.newestSnapshot()).isEmpty();
        api.forbids(path);
        assertThat(server.newestSnapshot()).isEmpty();

        String file = """
                {"apiVersion":"k3s.cattle.io/v1","kind":"ETCDSnapshotFile","metadata":{"name":"s"},\
                "spec":{"nodeName":"n1","location":"%s"},"status":{"readyToUse":%s,"creationTime":"2026-01-0%dT00:00:00Z"}}""";
        api.says(path, 200, """
                {"apiVersion":"k3s.cattle.io/v1","kind":"ETCDSnapshotFileList","metadata":{},"items":[%s,%s,%s,{"metadata":{}}]}""".formatted(
                        file.formatted("file:///old", true, 1),
                        file.formatted("s3://b/new", true, 2),
                        file.formatted("s3://b/failed", false, 3)));
        assertThat(server.newestSnapshot())
                .contains(new ListedSnapshot("s3://b/new", "n1", Instant.parse("2026-01-02T00:00:00Z")));
    }

    @Test
    void serverErrorInTheListOfSnapshots_isKeptAsItsFailure() {
        api.says("/apis/k3s.cattle.io/v1/etcdsnapshotfiles", 500, "{}");

        SnapshotListing listing = SnapshotListing.read(server);

        assertThat(listing.newest()).isNull();
        assertThat(listing.failure()).contains("etcd snapshots", "500");
    }
}
