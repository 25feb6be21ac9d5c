package muster.kubernetes.recover;

import static muster.engine.error.ExpectedError.error;
import static muster.kubernetes.settings.RecordedServer.installed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.cluster.Shell;
import muster.engine.error.UserException;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.settings.RecordedServer;
import muster.kubernetes.settings.ServerLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What is refused before the first server stops. The survivor is n1. */
class RecoveryPrecheckTest {

    private static final List<RecoverableServer> SERVERS = Stream.of("n1", "n2")
            .map(node -> new RecoverableServer(node, "10.0.0." + node.charAt(1), ServerLayout.USUAL.data()))
            .toList();

    private Shell.Result file =
            new Shell.Result(0, Base64.getEncoder().encodeToString(SnapshotFileTest.snapshot(9)), "");

    private String facts = "room 1000000000\n";

    private String check(RecordedServer survivor, RecordedServer other, String snapshot) throws InterruptedException {
        ShellOnlyAccess access = node -> (command, limit) ->
                RecordedServer.answers(command) ? (node.equals("n1") ? survivor : other).run(command, limit) : file;
        return RecoveryPrecheck.require(access, SERVERS, MemberReport.of("n1", facts), snapshot);
    }

    static Stream<Arguments> obstacles() {
        return Stream.of(
                Arguments.of(installed().state("no-token-file yes\n"), KubernetesError.NO_TOKEN),
                Arguments.of(installed("--token-file=/gone").state("no-token-file yes\n"), KubernetesError.NO_TOKEN),
                Arguments.of(installed().state("mounted yes\n"), KubernetesError.DATABASE_IS_MOUNT_POINT),
                Arguments.of(installed().state("lacks curl\n"), KubernetesError.RECOVERY_PROGRAMS_MISSING),
                Arguments.of(installed("--service-cidr=fd00:43::/112"), KubernetesError.IPV6_NOT_SUPPORTED),
                Arguments.of(installed().configuration("token: 'x\n"), KubernetesError.SETTINGS_UNREADABLE),
                Arguments.of(installed("-d", "/srv/k3s"), KubernetesError.DATA_DIRECTORY_DIFFERS),
                Arguments.of(
                        installed().state("elsewhere /old/server/db/etcd/member/snap/db\n"),
                        KubernetesError.DATA_DIRECTORY_DIFFERS),
                Arguments.of(new RecordedServer().withoutSystemd(), KubernetesError.SYSTEMD_MISSING));
    }

    @ParameterizedTest
    @MethodSource("obstacles")
    void serverThatCouldNotJoin_isNamed(RecordedServer server, KubernetesError expected) {
        assertThatThrownBy(() -> check(installed(), server, ""))
                .isInstanceOf(UserException.class)
                .satisfies(error(expected).with("node", "n2"));
    }

    @Test
    void ordinarySettings_areNoObstacle() throws InterruptedException {
        RecordedServer survivor =
                installed("--log=/var/log/k3s", "--disable-apiserver").state("no-token-file yes\n");
        RecordedServer other =
                installed().environment("K3S_TOKEN=x").state("no-token-file yes\nread-only-units yes\nlacks ip\n");
        assertThat(check(survivor, other, "")).isEmpty();
    }

    @Test
    void resetFlag_forbidsAResetButNoRestore() throws InterruptedException {
        facts += "flag yes\n";
        assertThatThrownBy(() -> check(installed(), installed(), ""))
                .satisfies(error(KubernetesError.SERVER_ALREADY_RESET))
                .isInstanceOfSatisfying(
                        UserException.class,
                        e -> assertThat(e.remedy())
                                .endsWith("ssh n1 sudo rm /var/lib/rancher/k3s/server/db/reset-flag"));
        facts += "unit inactive\n";
        assertThatThrownBy(() -> check(installed(), installed(), ""))
                .isInstanceOfSatisfying(
                        UserException.class, e -> assertThat(e.remedy()).endsWith("start --no-block k3s"));
        assertThat(check(installed(), installed(), "/monday")).isEqualTo("/monday");
    }

    @Test
    void restore_needsSpaceForTheRestoredDatabase_andTwiceForAZip() throws InterruptedException {
        facts = "room %d\n".formatted((64 << 20) + SnapshotFileTest.snapshot(9).length);
        assertThat(check(installed(), installed(), "/monday")).isEqualTo("/monday");
        assertThatThrownBy(() -> check(installed(), installed(), "/monday.zip"))
                .satisfies(error(KubernetesError.NO_SPACE_FOR_BACKUP));
        facts = "room %d\n".formatted(64 << 20);
        assertThatThrownBy(() -> check(installed(), installed(), "/monday"))
                .satisfies(error(KubernetesError.NO_SPACE_FOR_BACKUP));
    }

    @Test
    void snapshot_isFoundByItsNameAndMustBeOne() throws InterruptedException {
        RecordedServer survivor = installed("--etcd-snapshot-dir=/mnt/nas");
        assertThat(check(survivor, installed(), "monday")).isEqualTo("/mnt/nas/monday");
        file = new Shell.Result(0, "dGV4dA==", "");
        assertThatThrownBy(() -> check(survivor, installed(), "/notes"))
                .satisfies(error(KubernetesError.SNAPSHOT_INVALID).with("file", "/notes"));
        file = new Shell.Result(1, "", "n1: there is no snapshot /gone");
        assertThatThrownBy(() -> check(survivor, installed(), "/gone"))
                .satisfies(error(KubernetesError.SNAPSHOT_UNREADABLE));
    }
}
