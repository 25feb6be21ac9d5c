package muster.kubernetes.pods;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import muster.engine.error.ClusterException;
import muster.engine.error.ExpectedError;
import muster.engine.error.UserException;
import muster.kubernetes.ApiServers;
import muster.kubernetes.FakeApi;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.postgres.ManagedCluster;
import muster.kubernetes.postgres.ManagedPod;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodSearchTest {

    private static final String SETS = "/apis/apps/v1/namespaces/muster-postgres/statefulsets/postgres";
    private static final String PODS = "/api/v1/namespaces/muster-postgres/pods";

    @TempDir
    Path folder;

    private final FakeApi api = new FakeApi();
    private PodSearch search;

    @BeforeEach
    void open() throws IOException {
        search = new PodSearch(new ApiServers(Kubeconfig.read(api.kubeconfig(folder), null), List.of(api.uri())));
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void find_returnsPodsOfTheSetByOrdinal() {
        set("\"muster/supervisor\":\"1\"");
        pods(pod("postgres-10", "owner", RUNNING), pod("postgres-2", "owner", RUNNING), pod("other-0", "x", RUNNING));
        assertThat(search.find(PodSet.USUAL))
                .containsExactly(
                        new ServerPod("postgres-2", "uid-postgres-2", "n1", "10.42.0.7"),
                        new ServerPod("postgres-10", "uid-postgres-10", "n1", "10.42.0.7"));
        assertThat(api.requests()).allMatch(request -> request.startsWith("GET "));
    }

    @Test
    void missingSet_remedyAppliesItsManifest() {
        refused(
                error(KubernetesError.UNKNOWN_STATEFULSET)
                        .with("name", "postgres")
                        .with("namespace", "muster-postgres"),
                "kubectl apply -k k8s-manifests/postgres");
    }

    @Test
    void forbiddenNamespace_isRefusedWithRequiredRole() {
        api.says(SETS, 403, "{\"kind\":\"Status\",\"code\":403,\"reason\":\"Forbidden\",\"message\":\"no\"}");
        refused(error(KubernetesError.POD_LIST_FORBIDDEN).with("namespace", "muster-postgres"), "look.yaml");
    }

    @Test
    void setWithoutSupervisor_isRefused() {
        set("\"app\":\"db\"");
        refused(
                error(KubernetesError.FOREIGN_STATEFULSET).with("statefulSet", "muster-postgres/postgres"),
                "kubectl apply -k k8s-manifests/postgres");
    }

    @Test
    void managedCluster_remedyIsItsSwitchoverDrill() {
        pods("""
                {"metadata":{"name":"postgres-1","namespace":"muster-postgres","labels":{"cnpg.io/cluster":"postgres",
                "cnpg.io/instanceRole":"primary"}},"spec":{"nodeName":"n1","containers":[]},"status":{"phase":"Running"}}
                """);
        refused(
                error(KubernetesError.MANAGED_BY_OPERATOR)
                        .with("cluster", "muster-postgres/postgres")
                        .with("operator", "CloudNativePG"),
                "muster run cnpg-switchover --site NAME --statefulset muster-postgres/postgres");
    }

    @Test
    void cloudNativePgInstance_isFoundWithItsManagerAddress() {
        String pod = """
                {"metadata":{"name":"shop-%1$d","namespace":"muster-postgres","uid":"uid-%1$d","labels":{
                "cnpg.io/cluster":"shop","cnpg.io/podRole":"instance"}},"spec":{"nodeName":"n%1$d","containers":[{
                "name":"postgres","ports":[{"containerPort":5432}],"readinessProbe":{"httpGet":{"path":"/readyz",
                "port":8000,"scheme":"%2$s"}}}]},"status":{"phase":"Running","podIP":"10.42.%1$d.7"}}""";
        pods(pod.formatted(1, "HTTPS"), pod.formatted(2, "HTTP"));
        ManagedCluster managed =
                search.managed(new PodSet("muster-postgres", "shop")).orElseThrow();
        assertThat(managed.group().service()).isEqualTo("shop-rw");
        assertThat(managed.pods())
                .containsExactly(
                        new ManagedPod("shop-1", "uid-1", "n1", "10.42.1.7", "https://10.42.1.7:8000", false),
                        new ManagedPod("shop-2", "uid-2", "n2", "10.42.2.7", "http://10.42.2.7:8000", false));
    }

    @Test
    void patroniCluster_isFoundByItsNameOrStatefulSet() {
        String pod = """
                {"metadata":{"name":"postgres-%1$d","namespace":"muster-postgres","uid":"uid-%1$d","labels":{
                "application":"patroni","cluster-name":"shop","role":"%2$s"}%3$s},
                "spec":{"nodeName":"n%1$d","containers":[{"name":"patroni","ports":[{"containerPort":5432}]}]},
                "status":{"phase":"Running","podIP":"10.42.%1$d.7","containerStatuses":[]}}""";
        String status = ",\"annotations\":{\"status\":\"{\\\"api_url\\\":\\\"https://10.42.1.7:8443/patroni\\\"}\"}";
        pods(pod.formatted(1, "master", status), pod.formatted(2, "replica", ""));
        api.says("/api/v1/namespaces/muster-postgres/configmaps/shop-sync", 200, """
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"shop-sync","annotations":{
                "leader":"postgres-1","sync_standby":"postgres-2"}}}""");
        for (String name : List.of("shop", "postgres")) {
            ManagedCluster managed =
                    search.managed(new PodSet("muster-postgres", name)).orElseThrow();
            assertThat(managed.group().title()).isEqualTo("muster-postgres/shop");
            assertThat(managed.pods())
                    .containsExactly(
                            new ManagedPod("postgres-1", "uid-1", "n1", "10.42.1.7", "https://10.42.1.7:8443", false),
                            new ManagedPod("postgres-2", "uid-2", "n2", "10.42.2.7", "http://10.42.2.7:8008", true));
        }
        assertThat(search.managed(new PodSet("muster-postgres", "post"))).isEmpty();
    }

    @Test
    void missingSet_errorNamesOtherClusters() {
        api.pods("""
                {"metadata":{"name":"shop-1","namespace":"db","labels":{"cnpg.io/cluster":"shop"}},
                "spec":{"nodeName":"n1","containers":[]},"status":{"phase":"Running"}}
                """);
        refused(
                error(KubernetesError.UNKNOWN_STATEFULSET)
                        .with("others", "; there is db/shop, managed by CloudNativePG"),
                "--statefulset NAMESPACE/NAME");
    }

    @Test
    void setOfAnotherVersion_isRefused() {
        set("\"muster/supervisor\":\"7\"");
        refused(
                error(KubernetesError.EARLIER_STATEFULSET)
                        .with("label", "muster/supervisor")
                        .with("version", "7"),
                "kubectl apply -k k8s-manifests/postgres");
    }

    @Test
    void stoppedPod_isRefusedWithItsReason() {
        set("\"muster/supervisor\":\"1\"");
        pods(
                pod("postgres-0", "owner", RUNNING),
                pod("postgres-1", "owner", "{\"waiting\":{\"reason\":\"ImagePullBackOff\"}}"));
        refused(
                error(KubernetesError.POD_NOT_RUNNING).with("pod", "postgres-1").with("reason", "ImagePullBackOff"),
                "kubectl get pods -n muster-postgres");
    }

    @Test
    void singlePod_isRefused() {
        set("\"muster/supervisor\":\"1\"");
        pods(pod("postgres-0", "owner", RUNNING));
        refused(
                error(KubernetesError.NO_STANDBY)
                        .with("statefulSet", "muster-postgres/postgres")
                        .with("pods", "one pod"),
                "kubectl get pods");
    }

    @Test
    void unreachableApiServer_throwsClusterException() throws IOException {
        URI nobody = api.uri();
        Kubeconfig kubeconfig = Kubeconfig.read(api.kubeconfig(folder), null);
        api.close();
        assertThatThrownBy(() -> new PodSearch(new ApiServers(kubeconfig, List.of(nobody))).find(PodSet.USUAL))
                .isInstanceOf(ClusterException.class)
                .satisfies(error(KubernetesError.PODS_UNREADABLE).containing("reason", nobody.toString()));
    }

    @Test
    void podSetName_needsNamespaceAndName() {
        assertThat(PodSet.of("db/pg")).isEqualTo(new PodSet("db", "pg"));
        for (String wrong : List.of("pg", "/pg", "db/", "a/b/c", "db/PG", "db/$(id)", "")) {
            assertThatThrownBy(() -> PodSet.of(wrong))
                    .as(wrong)
                    .isInstanceOf(UserException.class)
                    .satisfies(error(KubernetesError.INVALID_STATEFULSET).with("value", wrong));
        }
    }

    private void refused(ExpectedError why, String next) {
        assertThatThrownBy(() -> search.find(PodSet.USUAL))
                .isInstanceOfSatisfying(
                        UserException.class,
                        refusal -> assertThat(refusal.remedy()).contains(next))
                .satisfies(why);
    }

    private static final String RUNNING = "{\"running\":{\"startedAt\":\"2026-11-21T10:00:00Z\"}}";

    private void set(String labels) {
        api.says(
                SETS,
                200,
                "{\"apiVersion\":\"apps/v1\",\"kind\":\"StatefulSet\",\"metadata\":{\"name\":\"postgres\",\"uid\":\"owner\",\"labels\":{%s}}}"
                        .formatted(labels));
    }

    private void pods(String... items) {
        api.says(
                PODS,
                200,
                "{\"apiVersion\":\"v1\",\"kind\":\"PodList\",\"metadata\":{},\"items\":[%s]}"
                        .formatted(String.join(",", items)));
    }

    private static String pod(String name, String owner, String state) {
        return """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%1$s","uid":"uid-%1$s",
                "labels":{"muster/supervisor":"1"},
                "ownerReferences":[{"apiVersion":"apps/v1","kind":"StatefulSet","name":"s","uid":"%2$s"}]},
                "spec":{"nodeName":"n1"},
                "status":{"phase":"Running","podIP":"10.42.0.7","containerStatuses":[{"name":"postgres","state":%3$s}]}}
                """.formatted(name, owner, state);
    }
}
