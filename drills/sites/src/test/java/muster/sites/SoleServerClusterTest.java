package muster.sites;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import muster.engine.cluster.ManualStep;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.drill.Drill;
import muster.engine.drill.DrillDecision;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.NodeReboot;
import muster.engine.member.StoreKind;
import muster.kubernetes.FakeApi;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.settings.RecordedServer;
import muster.kubernetes.site.FaultPolicy;
import muster.kubernetes.status.SiteInspector;
import muster.kubernetes.status.SiteSnapshot;
import muster.sites.error.SiteError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One server with SQLite and one agent, by recorded settings. */
class SoleServerClusterTest {

    @TempDir
    Path folder;

    private final FakeApi api = new FakeApi();

    private final RecordedServer server =
            RecordedServer.installed("--https-listen-port=7443").state("unit active\nsqlite yes\n");

    private final ShellOnlyAccess access = new ShellOnlyAccess() {
        @Override
        public Shell shell(String node) {
            return (command, limit) -> RecordedServer.answers(command)
                    ? server.run(command, limit)
                    : new Shell.Result(
                            0, "now %d\nuser 0\n".formatted(Instant.now().getEpochSecond()), "");
        }

        @Override
        public int forward(String node, int port) {
            return api.uri().getPort();
        }
    };

    @AfterEach
    void close() {
        api.close();
    }

    private static String node(String name, String labels) {
        return """
                {"metadata":{"name":"%s","labels":{%s}},
                "status":{"addresses":[{"type":"InternalIP","address":"127.0.0.9"}],"conditions":[]}}""".formatted(name, labels);
    }

    private OpenCluster open(StoreKind.Needs needs) throws InterruptedException {
        api.nodes(node("n1", "\"node-role.kubernetes.io/control-plane\":\"true\""), node("a1", ""));
        api.leases("kube-system");
        api.leases("kube-node-lease");
        K3sCluster cluster =
                new K3sCluster("home", Kubeconfig.read(api.kubeconfig(folder), "test"), null, false, false);
        try (SiteInspector inspector = new SiteInspector("home", cluster.kubeconfig(), access, List.of())) {
            SiteSnapshot snapshot = inspector.inspect();
            assertThat(SoleServerCluster.is(snapshot)).isTrue();
            SiteContext context = new SiteContext(new StateFolder(folder), Map.of(), ManualStep.unattended());
            return new SoleServerCluster(context, cluster, snapshot, access)
                    .open("etcd", FaultPolicy.inspecting(), reboot(needs));
        }
    }

    private static Drill reboot(StoreKind.Needs needs) {
        return new Drill(
                "a-reboot",
                "A drill",
                "Something.",
                List.of(),
                "etcd",
                new LoadSettings(3, 20, 4, 50, 0, Duration.ofSeconds(1)),
                List.of(new Step.Inject(new NodeReboot(), new Target.Leader(), Duration.ofSeconds(5), List.of())),
                List.of(),
                new Runbook("s", "f", "d", "v"),
                List.of(),
                DrillDecision.acceptance("A drill"),
                needs);
    }

    @Test
    void drillOnTheServer_writesThroughTheApiAndNeedsNoSnapshot() throws InterruptedException {
        try (OpenCluster cluster = open(StoreKind.Needs.K3S)) {
            assertThat(cluster.store().name()).isEqualTo("kubernetes");
            assertThat(cluster.site().nodes()).containsExactly("n1");
            assertThat(cluster.site()
                            .scripts(new ResolvedFault.Reboot(
                                    cluster.site().members().getFirst()))
                            .verifyRecovered()
                            .text())
                    .endsWith("returned n1 127.0.0.9 k3s 7443 127.0.0.9/7443");
        }
    }

    @Test
    void drillOnEtcd_isRefused() {
        assertThatThrownBy(() -> open(StoreKind.Needs.ANY)).satisfies(error(SiteError.NO_EMBEDDED_ETCD));
    }
}
