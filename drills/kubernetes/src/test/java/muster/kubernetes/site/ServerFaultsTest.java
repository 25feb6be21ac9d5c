package muster.kubernetes.site;

import static muster.engine.error.ExpectedError.error;
import static muster.kubernetes.settings.RecordedServer.installed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.member.Member;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.settings.RecordedServer;
import org.junit.jupiter.api.Test;

/** The faults on K3s servers with recorded settings. The target is n1. */
class ServerFaultsTest {

    private static final Member FIRST = new Member("n1", "n1", URI.create("https://10.0.0.1:2379"));

    private static ServerFaults faults(ServerUnit unit, int size, RecordedServer first) {
        List<SiteServer> servers = IntStream.rangeClosed(1, size)
                .mapToObj(number -> new SiteServer(
                        "n" + number,
                        "10.0.0." + number,
                        "10.0.0." + number,
                        URI.create("https://10.0.0.%d:2379".formatted(number)),
                        first.survey().data(),
                        (number == 1 ? first : installed("--https-listen-port=7443")).survey()))
                .toList();
        ShellOnlyAccess access = _ -> (_, _) -> new Shell.Result(0, "", "");
        return new ServerFaults("home", unit, new NodeScripts(), servers, access, Path.of("recoveries"));
    }

    private static FaultScripts loseData(int size, RecordedServer first) {
        return faults(ServerUnit.K3S, size, first).scripts(new ResolvedFault.LoseData(FIRST));
    }

    @Test
    void firstServer_getsAServerToJoinAndItsTokenBeforeItLosesItsData() {
        assertThat(loseData(3, installed("--cluster-init", "-d", "/d")).inject().text())
                .containsSubsequence(
                        "direct n1 10.0.0.1 /d K3S_URL=https://10.0.0.2:7443 K3S_TOKEN_FILE=/d/server/token",
                        " && ",
                        "lose n1");
        assertThat(loseData(3, installed("-s", "https://10.0.0.3:6443", "-t", "secret"))
                        .inject()
                        .text())
                .doesNotContain("direct", "secret");
    }

    @Test
    void dataLoss_isRefusedIfTheServerWouldNotReturn() {
        assertThatThrownBy(() -> loseData(2, installed()))
                .satisfies(error(KubernetesError.TOO_FEW_VOTERS).with("count", 2));
        assertThatThrownBy(() -> loseData(3, installed().state("no-token-file yes\n")))
                .satisfies(error(KubernetesError.NO_TOKEN));
        assertThatThrownBy(() -> loseData(3, installed().configuration("server:\n")))
                .satisfies(error(KubernetesError.SETTING_PREVENTS_JOIN).with("setting", "server"));
        assertThatThrownBy(() -> loseData(3, installed("--datastore-endpoint=mysql://db")))
                .satisfies(error(KubernetesError.SETTING_PREVENTS_JOIN).with("setting", "datastore-endpoint"));
    }

    @Test
    void quorumRecovery_isRefusedInThePlanIfAServerCouldNotJoin() {
        ServerFaults faults = faults(ServerUnit.K3S, 3, installed().state("no-token-file yes\n"));
        assertThatThrownBy(() -> faults.procedure(new ResolvedAction.Recover(FIRST)))
                .satisfies(error(KubernetesError.NO_TOKEN).with("node", "n1"));
    }

    @Test
    void serverThatLogsToAFile_getsNoSignal() {
        ServerFaults faults = faults(ServerUnit.K3S, 3, installed().configuration("log: /var/log/k3s.log\n"));
        for (ResolvedFault fault : List.of(new ResolvedFault.Kill(FIRST), new ResolvedFault.Pause(FIRST))) {
            assertThatThrownBy(() -> faults.scripts(fault)).satisfies(error(KubernetesError.LOGS_TO_FILE));
        }
        assertThat(faults.scripts(new ResolvedFault.Reboot(FIRST)).inject().text())
                .contains("reboot n1");
    }

    @Test
    void serverWithSqlite_isCheckedAtItsApiAndHasNoFaultsOfEtcd() {
        ServerFaults faults =
                faults(ServerUnit.withoutEtcd(6443), 1, installed().state("sqlite yes\n"));
        assertThat(faults.scripts(new ResolvedFault.Kill(FIRST)).recover().text())
                .endsWith("k3s-server.sh start n1 10.0.0.1 k3s 6443 10.0.0.1/6443");
        assertThatThrownBy(() -> faults.scripts(new ResolvedFault.LoseDisk(FIRST)))
                .satisfies(error(KubernetesError.FAULT_NOT_POSSIBLE).containing("reason", "no embedded etcd"));
    }
}
