package muster.kubernetes.recover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import muster.engine.cluster.Shell;
import muster.engine.cluster.TrapMachine;
import muster.engine.command.ShellCommand;
import muster.kubernetes.ShellOnlyAccess;
import muster.kubernetes.error.KubernetesError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the steps of a recovery on a machine whose systemd starts a K3s that only records how it was started. */
class RecoverScriptTest {

    private static final Duration AMPLE = Duration.ofSeconds(30);
    private static final String DATA = "/var/lib/k3s";
    private static final RecoverableServer SERVER = new RecoverableServer("n1", "10.0.0.1", DATA);

    private static final ShellCommand PREPARE = ShellCommand.script("""
            set -eu
            mkdir -p /var/lib/k3s/server/db/etcd/member/wal /etc/rancher/k3s
            echo original >/var/lib/k3s/server/db/etcd/member/wal/0.wal
            echo 'server: https://10.0.0.9:6443' >/etc/rancher/k3s/config.yaml
            cat >/etc/systemd/system/k3s.service <<'END'
            [Service]
            ExecStart=/run/bin/k3s server -d /var/lib/k3s -s https://10.0.0.9:6443 "--node-label=say=\\"100%%\\" it's $$1"
            END
            cat >/run/bin/k3s <<'END'
            #!/bin/sh
            { printf '%s\\n' "$@" "url=${K3S_URL:-}"; cat "$K3S_CONFIG_FILE"; } >/run/started
            for word; do case $word in --cluster-reset-restore-path=*) cat "${word#*=}" >/run/restored ;; esac; done
            case $* in *cluster-reset*) ;; *) exit 0 ;; esac
            cd /var/lib/k3s/server/db
            case $* in
                *restore-path*) mv etcd "etcd-old-$$" && mkdir -p etcd/member/wal ;;
                *) [ ! -e reset-flag ] || exit 1 ;;
            esac
            echo changed >etcd/member/wal/0.wal
            : >reset-flag
            [ ! -e /run/fails ] || exit 1
            [ -e /run/aborted ] || echo 'Managed etcd cluster membership has been reset, restart without --cluster-reset flag now.' >&2
            END
            printf '#!/bin/sh\\n' >/run/bin/journalctl
            mv /run/bin/systemctl /run/bin/systemctl-below
            cat >/run/bin/systemctl <<'END'
            #!/bin/sh
            case $* in
                'start k3s')
                    K3S_URL=https://10.0.0.9:6443 $(cat /run/systemd/system/k3s.service.d/* /etc/systemd/system/k3s.service.d/* 2>/dev/null | sed -n 's/^ExecStart=//p')
                    echo $? >/run/status
                    ! grep -rqs '^Restart=no' /run/systemd || exit 0
                    ;;
                *ExecMainCode*) echo 1 && exit ;;
                *ExecMainStatus*) cat /run/status && exit ;;
            esac
            exec systemctl-below "$@"
            END
            chmod 755 /run/bin/systemctl
            """);

    private final TrapMachine machine = new TrapMachine();
    private final RecoveryScript script = new RecoveryScript((ShellOnlyAccess) _ -> machine.shell());

    private String id = "7";

    @BeforeEach
    void prepare() throws InterruptedException {
        assertThat(machine.shell().run(PREPARE, AMPLE).err()).isEmpty();
        stopAndCopy();
    }

    private void stopAndCopy() throws InterruptedException {
        step("stop", "");
        step("copy", "");
    }

    @AfterEach
    void close() {
        machine.close();
    }

    private void step(String verb, String word) throws InterruptedException {
        var _ = script.step(new PlannedStep(SERVER, verb, word, AMPLE, ShellCommand.of("true")), id);
    }

    private String output(ShellCommand command) throws InterruptedException {
        Shell.Result result = machine.shell().run(command, AMPLE);
        return result.out();
    }

    private String database() throws InterruptedException {
        return output(ShellCommand.of("cat", DATA + "/server/db/etcd/member/wal/0.wal"));
    }

    private List<String> traces() throws InterruptedException {
        return output(ShellCommand.script("find /run/systemd /etc/systemd /var/lib/muster -type f ! -name k3s.service"))
                .lines()
                .toList();
    }

    @Test
    void reset_getsTheOwnFlagsButNoServerToJoin_andCannotBeDropped() throws InterruptedException {
        step("reset", "");
        assertThat(output(ShellCommand.of("cat", "/run/started")).lines())
                .containsExactly(
                        "server", "-d", DATA, "--node-label=say=\"100%\" it's $1", "--cluster-reset", "url=", "{}");
        assertThat(script.drop(SERVER, "7")).isEmpty();
        assertThat(database()).isEqualTo("changed\n");
    }

    @Test
    void resetThatFailsHalfWay_isUndone() throws InterruptedException {
        output(ShellCommand.of("touch", "/run/fails"));
        assertThatThrownBy(() -> step("reset", "")).satisfies(error(KubernetesError.RECOVERY_FAILED));
        assertThat(database()).isEqualTo("original\n");
        assertThat(script.drop(SERVER, "7")).contains("n1: started again with its former data");
        assertThat(script.survey(SERVER).resetFlag()).isFalse();
        assertThat(traces()).isEmpty();
    }

    @Test
    void failedReset_keepsWhatWasWrittenAfterTheCopy() throws InterruptedException {
        output(ShellCommand.script(
                "/bin/sleep 0.05; echo later >/var/lib/k3s/server/db/etcd/member/wal/0.wal; touch /run/fails"));
        assertThatThrownBy(() -> step("reset", "")).satisfies(error(KubernetesError.RECOVERY_FAILED));
        assertThat(database()).isEqualTo("later\n");
    }

    @Test
    void abortedReset_isUndoneThoughItEndsWithZero() throws InterruptedException {
        output(ShellCommand.of("touch", "/run/aborted"));
        assertThatThrownBy(() -> step("reset", "")).satisfies(error(KubernetesError.RECOVERY_FAILED));
        assertThat(output(ShellCommand.of("cat", "/run/status"))).isEqualTo("0\n");
        assertThat(database()).isEqualTo("original\n");
        assertThat(script.drop(SERVER, "7")).isPresent();
    }

    /** Leaves the flag and the changed data, but neither the closing line nor the drop-in below /run. */
    private void rebootDuringTheReset() throws InterruptedException {
        step("reset", "");
        output(ShellCommand.script(": >/var/lib/k3s/server/db/muster-recovery-7/reset.log; rm /run/started"));
    }

    @Test
    void resetThatARebootEnded_canBeCancelled() throws InterruptedException {
        rebootDuringTheReset();
        assertThat(script.drop(SERVER, "7")).contains("n1: started again with its former data");
        assertThat(database()).isEqualTo("original\n");
    }

    @Test
    void resetThatARebootEnded_runsAgain_andAFinishedOneDoesNot() throws InterruptedException {
        rebootDuringTheReset();
        step("reset", "");
        assertThat(output(ShellCommand.script("cat /run/started; rm /run/started")))
                .contains("--cluster-reset");
        output(ShellCommand.of("rm", DATA + "/server/db/reset-flag"));
        step("reset", "");
        assertThat(output(ShellCommand.of("cat", "/run/started"))).isEmpty();
    }

    @Test
    void flagOfAnotherReset_forbidsAResetButNoRestore() throws InterruptedException {
        output(ShellCommand.script("touch /var/lib/k3s/server/db/reset-flag; echo saved >/var/lib/one"));
        assertThatThrownBy(() -> step("reset", "")).hasMessageContaining("reset-flag");
        step("reset", "/var/lib/one");
        assertThat(database()).isEqualTo("changed\n");
    }

    private List<String> oldDatabases() throws InterruptedException {
        return output(ShellCommand.script("ls /var/lib/k3s/server/db | grep etcd-old"))
                .lines()
                .toList();
    }

    @Test
    void databaseThatARestoreRenames_isDeletedOnlyByADrillOrARollback() throws InterruptedException {
        output(ShellCommand.script("echo saved >/var/lib/one; touch /run/fails"));
        assertThatThrownBy(() -> step("reset", "/var/lib/one")).satisfies(error(KubernetesError.RECOVERY_FAILED));
        assertThat(oldDatabases()).isEmpty();
        assertThat(database()).isEqualTo("original\n");

        output(ShellCommand.of("rm", "/run/fails"));
        step("reset", "/var/lib/one");
        step("clear", "");
        List<String> operators = oldDatabases();
        assertThat(operators).hasSize(1);

        id = "drill-8";
        stopAndCopy();
        step("reset", "/var/lib/one");
        assertThat(oldDatabases()).isEqualTo(operators);
    }

    @Test
    void serverThatRanAfterItsReset_isNeverRolledBack() throws InterruptedException {
        rebootDuringTheReset();
        output(ShellCommand.script("rm /var/lib/k3s/server/db/reset-flag; touch /run/fails"));
        assertThat(script.drop(SERVER, "7")).isEmpty();
        assertThatThrownBy(() -> step("reset", "")).satisfies(error(KubernetesError.RECOVERY_FAILED));
        assertThat(script.drop(SERVER, "7")).isEmpty();
    }

    @Test
    void compressedSnapshot_isUnpackedForTheRestore() throws InterruptedException, IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("snapshot"));
            zip.write("the snapshot".getBytes(UTF_8));
        }
        output(ShellCommand.script(
                "echo \"$1\" | base64 -d >/var/lib/one.zip", Base64.getEncoder().encodeToString(bytes.toByteArray())));
        step("reset", "/var/lib/one.zip");
        assertThat(output(ShellCommand.of("cat", "/run/restored"))).isEqualTo("the snapshot");
    }

    @Test
    void serverWithoutData_joinsAlsoAfterAReboot() throws InterruptedException {
        step("aside", "https://10.0.0.3:6443");
        assertThat(traces()).contains("/etc/systemd/system/k3s.service.d/zz-muster-recovery.conf");
        assertThat(output(ShellCommand.of("stat", "-c", "%a", "/var/lib/muster/launch")))
                .isEqualTo("700\n");
        step("join", "https://10.0.0.3:6443");
        assertThat(output(ShellCommand.of("cat", "/run/started")).lines())
                .endsWith("--server", "https://10.0.0.3:6443", "--token-file", DATA + "/server/token", "url=", "{}")
                .doesNotContain("-s");
        assertThat(traces()).containsExactly("/var/lib/muster/recovery");
    }
}
