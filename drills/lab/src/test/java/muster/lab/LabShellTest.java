package muster.lab;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import muster.engine.cluster.Shell;
import muster.engine.cluster.ShellContract;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shells on the lab's nodes. */
@Tag("contract")
final class LabShellTest extends ShellContract {

    @TempDir
    static Path temp;

    @BeforeAll
    static void up() throws InterruptedException {
        Lab.up(temp.resolve("lab"), LabSpec.USUAL, true, text -> {});
    }

    @AfterAll
    static void down() throws InterruptedException {
        Lab.down(temp.resolve("lab"), text -> {});
    }

    @Override
    protected Shell shell() {
        return new LabSite(Lab.require(temp.resolve("lab")), LabSite.ETCD).shell("n2");
    }

    @Test
    void shell_runsInTheMembersNetworkAndTheLabsPidNamespace() throws InterruptedException {
        Shell.Result result = shell().run(
                        ShellCommand.script("ip -brief -4 address show; cat /proc/1/cmdline"), Duration.ofSeconds(5));
        assertThat(result.out()).contains("198.18.1.2/16").contains("first-process.sh");
    }

    @Test
    void removedLab_isReportedAsUnreachable() {
        InitProcess gone = new InitProcess(ProcessHandle.current().pid(), 1, ProcessTable.bootId());
        assertThatThrownBy(() -> new LabShell(gone, "n1", 1).run(ShellCommand.script("true"), Duration.ofSeconds(5)))
                .isInstanceOf(ClusterException.class)
                .satisfies(error(LabError.INIT_PROCESS_GONE).with("node", "n1"));
    }
}
