package muster.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.command.TestCommand;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk-full fault on a PostgreSQL primary and a standby that have separate disks. */
@Tag("servers")
final class PostgresDiskFullTest {

    private static final Duration AMPLE = Duration.ofSeconds(60);

    @TempDir
    static Path temp;

    @BeforeAll
    static void up() throws InterruptedException {
        Lab.up(temp.resolve("a lab"), LabSpec.PAIR.with(DiskLimit.USUAL), true, text -> {});
    }

    @AfterAll
    static void down() throws InterruptedException {
        Lab.down(temp.resolve("a lab"), text -> {});
    }

    private final Lab lab = Lab.require(temp.resolve("a lab"));
    private final Site site = new LabSite(lab, LabSite.POSTGRES);
    private final Member one = site.members().get(0);
    private final Member two = site.members().get(1);
    private final FaultScripts scripts = site.scripts(new ResolvedFault.FillDisk(one));

    @Test
    void fullDisk_stopsThePrimaryAndRecoveryKeepsItsData() throws InterruptedException {
        awaitOk(scripts.verifyRecovered());
        assertThat(run(one, scripts.verifyInjected()).describe()).contains("p1: its file system was not filled");
        assertThat(sql("CREATE TABLE kept AS SELECT 'yes' AS value").ok()).isTrue();

        Shell.Result inject = run(one, scripts.inject());
        assertThat(inject.ok()).as(inject.describe()).isTrue();

        assertThat(run(one, scripts.verifyInjected()).describe())
                .startsWith("p1: no process, and its log says: PANIC: ")
                .endsWith(": No space left on device");
        assertThat(run(one, scripts.verifyInjected()).ok()).isTrue();
        assertThat(run(one, scripts.verifyRecovered()).ok()).isFalse();
        assertThat(run(one, scripts.inject()).ok()).as("a second time").isFalse();
        assertThat(run(one, start()).ok()).as("a start without space").isFalse();
        assertThat(run(one, scripts.verifyInjected()).ok()).isTrue();

        heal();
        heal();
        awaitOk(scripts.verifyRecovered());
        assertThat(run(one, scripts.verifyInjected()).ok()).isFalse();
        assertThat(sql("SELECT value FROM kept").describe()).isEqualTo("yes");
        awaitOk(site.scripts(new ResolvedFault.FillDisk(two)).verifyRecovered());
    }

    /**
     * Reproduces the state after a first crash recovery that had enough space to finish: the cache files are gone, and no new ones can be
     * written.
     */
    @Test
    void fullDisk_stopsAPrimaryThatRefusesConnections() throws InterruptedException {
        awaitOk(scripts.verifyRecovered());
        String withoutThose =
                """
                {
                    end=$(($(date +%%s) + 4))
                    while [ $(date +%%s) -lt $end ]; do find %1$s -name pg_internal.init -delete; done
                } >/dev/null 2>&1 &
                %2$s
                """.formatted(ShellCommand.quote(lab.folder().disk("p1").toString()), scripts.inject());

        Shell.Result inject = run(one, withoutThose);

        assertThat(inject.ok()).as(inject.describe()).isTrue();
        assertThat(run(one, scripts.verifyInjected()).ok()).isTrue();
        heal();
        awaitOk(scripts.verifyRecovered());
    }

    @Test
    void fullDisk_isRefusedForAStandby() throws InterruptedException {
        FaultScripts standby = site.scripts(new ResolvedFault.FillDisk(two));
        awaitOk(standby.verifyRecovered());
        Shell.Result inject = run(two, standby.inject());
        assertThat(inject.ok()).isFalse();
        assertThat(inject.describe()).contains("p2: is a standby, which does not die of a full disk");
        assertThat(run(two, standby.verifyRecovered()).ok()).isTrue();
    }

    @Test
    void interruptedFill_isReverted() throws InterruptedException {
        run(one, "timeout -s KILL 0.1 %s".formatted(scripts.inject()));
        heal();
        awaitOk(scripts.verifyRecovered());
    }

    private String start() {
        return "sh %s start p1"
                .formatted(ShellCommand.quote(lab.folder().serverScript().toString()));
    }

    private void heal() throws InterruptedException {
        Shell.Result heal = run(one, scripts.recover());
        assertThat(heal.ok()).as(heal.describe()).isTrue();
    }

    private void awaitOk(ShellCommand command) {
        await().atMost(AMPLE).until(() -> run(one, command).ok());
    }

    private Shell.Result sql(String statement) throws InterruptedException {
        return run(
                one, "psql -XAtq -w -h 198.18.1.21 -U muster -d muster -c %s".formatted(ShellCommand.quote(statement)));
    }

    private Shell.Result run(Member member, String script) throws InterruptedException {
        return run(member, TestCommand.of(script));
    }

    private Shell.Result run(Member member, ShellCommand command) throws InterruptedException {
        return site.shell(member.node()).run(command, AMPLE);
    }
}
