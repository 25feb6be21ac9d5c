package muster.kubernetes.site;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ManualStep;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.error.FakeError;
import muster.engine.error.UserException;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.error.KubernetesError;
import org.junit.jupiter.api.Test;

/** Tests on which sites disk loss and quorum recovery are allowed, and which scripts they run. */
class QuorumLossFaultTest {

    private static ServerSite site(int size, boolean throughApi, FaultPolicy policy) {
        List<SiteServer> servers = IntStream.rangeClosed(1, size)
                .mapToObj(number -> new SiteServer(
                        "n" + number, "10.0.0." + number, URI.create("https://10.0.0." + number + ":2379"), "/data"))
                .toList();
        return new ServerSite(
                new ServerSite.Identity(
                        "home",
                        "cluster",
                        servers.stream().map(SiteServer::node).toList()),
                ServerUnit.K3S,
                servers,
                null,
                new FakeAccess(throughApi),
                policy,
                ManualStep.unattended(),
                Path.of("recoveries"));
    }

    private static ServerSite site(int size) {
        return site(size, false, FaultPolicy.inspecting());
    }

    @Test
    void diskLoss_runsScriptOnItsNode() {
        ServerSite site = site(3);
        FaultScripts scripts =
                site.scripts(new ResolvedFault.LoseDisk(site.members().getFirst()));
        assertThat(scripts.inject().text()).endsWith("/lost-disk.sh lose n1 10.0.0.1 /data");
        assertThat(scripts.recover().text()).endsWith("/lost-disk.sh restore n1 10.0.0.1 /data");
        assertThat(scripts.verifyRecovered().text()).endsWith("/lost-disk.sh is-clean n1 10.0.0.1 /data");
        assertThat(site.script(new ResolvedAction.Snapshot(site.members().getLast()))
                        .text())
                .endsWith(
                        "/recover.sh snapshot n3 /data none /data/server/db/snapshots /usr/local/bin/k3s etcd-snapshot save --data-dir /data");
    }

    @Test
    void recoveryProcedure_listsEveryCommandWithItsNode() {
        ServerSite site = site(3);
        String script = site.procedure(new ResolvedAction.Recover(site.members().getLast()))
                .orElseThrow()
                .script();
        assertThat(script.lines())
                .startsWith("n1: systemctl stop k3s", "n2: systemctl stop k3s", "n3: systemctl stop k3s")
                .contains("n3: k3s server --cluster-reset", "n1: k3s server --server https://10.0.0.3:6443");
        assertThat(site.procedure(new ResolvedAction.Replace(site.members().getLast())))
                .isEmpty();
    }

    @Test
    void quorumRecovery_needsOddNumberOfAtLeastThreeServers() {
        for (int size : List.of(1, 2, 4)) {
            ServerSite site = site(size);
            assertThatThrownBy(() -> site.procedure(
                            new ResolvedAction.Recover(site.members().getLast())))
                    .isInstanceOf(UserException.class)
                    .satisfies(error(KubernetesError.TOO_FEW_SERVERS)
                            .with("site", "home")
                            .with("count", size))
                    .satisfies(error(KubernetesError.TOO_FEW_SERVERS));
        }
        ServerSite five = site(5);
        assertThat(five.procedure(new ResolvedAction.Restore(five.members().getLast())))
                .isPresent();
    }

    @Test
    void diskLoss_isRefusedWithAgentAccess() {
        ServerSite site = site(3, true, FaultPolicy.inspecting());
        assertThatThrownBy(() ->
                        site.scripts(new ResolvedFault.LoseDisk(site.members().getFirst())))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.FAULT_STOPS_KUBELET)
                        .with("member", "n1")
                        .with("fault", "lose-disk"));
    }

    @Test
    void quorumRecovery_needsEveryServerAllowed() {
        FaultPolicy others = (node, fault) -> {
            if (node.equals("n3")) {
                throw new UserException(
                        FakeError.FAILED.with("%s may not be broken by %s".formatted(node, fault)),
                        "muster site allow");
            }
        };
        ServerSite site = site(3, false, others);
        assertThatThrownBy(() ->
                        site.procedure(new ResolvedAction.Recover(site.members().getLast())))
                .hasMessage("n3 may not be broken by lose-disk");
    }

    private record FakeAccess(boolean throughApi) implements ShellOnlyAccess {
        @Override
        public Shell shell(String node) {
            return (script, limit) -> new Shell.Result(0, "", "");
        }
    }
}
