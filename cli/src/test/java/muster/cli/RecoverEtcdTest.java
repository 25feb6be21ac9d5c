package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import muster.engine.evidence.StateFolder;
import muster.kubernetes.recover.RecoverableServer;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.RecoveryJournal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The recovery of a cluster that is not a site: what is refused without a connection, and how an interrupted one is found again. */
class RecoverEtcdTest {

    @TempDir
    private Path folder;

    private Typed muster(String... arguments) throws Exception {
        return Typed.muster(folder.resolve("state"), Map.of("HOME", folder.toString()), arguments);
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }

    /** Leaves the journal of a recovery that was killed after the confirmation. */
    private void interrupt(String id, String name) {
        List<RecoverableServer> servers = List.of(new RecoverableServer("n1", "127.0.0.1", "/data"));
        RecoveryEntry.Started startEntry = new RecoveryEntry.Started(
                id,
                name,
                Instant.now(),
                "n1",
                "",
                servers,
                List.of(),
                new RecoveryEntry.SshCluster("/etc/my ssh", "ca"));
        RecoveryJournal.begin(new StateFolder(folder.resolve("state")).recoveries(), startEntry)
                .close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --servers n1,n2 --site home | --site cannot be combined with --servers | muster recover etcd --site home
            --ssh f --site home         | --site cannot be combined with --servers | muster recover etcd --site home
            --servers n1,n2,n1          | --servers names n1 twice                 | name each server once
            --servers n1,-oProxyCommand | invalid host name "-oProxyCommand"       | --servers n1,n2,n3
            --servers n1,,n2            | invalid host name ""                     | --servers n1,n2,n3
            --servers n1 --cancel --dry-run | --cancel cannot be combined with     | muster recover etcd --help
            --dry-run                   | name the servers of the cluster          | muster recover etcd --servers N1,N2,N3
            """)
    void invalidSelection_isRefused(String arguments, String text, String next) throws Exception {
        Typed typed = muster(("recover etcd " + arguments).split(" "));
        assertThat(typed.exit()).isEqualTo(64);
        assertThat(oneLine(typed.err())).contains(text, "next: ").contains(next);
    }

    @Test
    void unknownSite_leadsToRecoveryWithoutASite() throws Exception {
        Typed typed = muster("recover", "etcd", "--site", "home");
        assertThat(typed.exit()).isEqualTo(3);
        assertThat(oneLine(typed.err()))
                .contains("no site is named home", "next: muster recover etcd --servers N1,N2,N3 --ssh CONFIG");
    }

    @Test
    void ssh_defaultsToTheUsersConfiguration() throws Exception {
        assertThat(oneLine(muster("recover", "etcd", "--servers", "n1").err()))
                .contains(folder + "/.ssh/config cannot be read");
        Files.createDirectories(folder.resolve(".ssh"));
        Files.writeString(folder.resolve(".ssh/config"), "Host *\n  ProxyCommand false\n");
        Typed unreachable = muster("recover", "etcd", "--servers", "n1", "--dry-run");
        assertThat(unreachable.exit()).isEqualTo(3);
        assertThat(oneLine(unreachable.err())).contains("n1 may still run", "--lost n1");
    }

    @Test
    void interruptedRecoveries_areNamedWithTheCommandThatContinues() throws Exception {
        interrupt("r1", "n1,n2,n3");
        String command = "muster recover etcd --servers n1,n2,n3 --ssh '/etc/my ssh'";

        Typed none = muster("recover", "etcd");
        assertThat(none.exit()).isEqualTo(4);
        assertThat(oneLine(none.err()))
                .contains("the recovery of etcd on n1,n2,n3 from n1 is incomplete next: " + command);
        assertThat(muster("heal").err()).contains("NOT RECOVERED", "To continue: " + command);

        interrupt("r2", "k1,k2");
        assertThat(oneLine(muster("recover", "etcd").err()))
                .contains(command, "muster recover etcd --servers k1,k2 --ssh '/etc/my ssh'");
        assertThat(muster("site", "remove", "k1,k2", "--gone").exit()).isZero();
        assertThat(muster("site", "remove", "n1,n2,n3", "--gone").exit()).isZero();
        assertThat(muster("heal").err()).contains("Nothing to clean up.");
    }
}
