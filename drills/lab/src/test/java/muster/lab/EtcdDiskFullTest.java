package muster.lab;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.command.TestCommand;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk-full fault on etcd members that have separate disks. */
@Tag("servers")
final class EtcdDiskFullTest {

    private static final Duration AMPLE = Duration.ofSeconds(30);
    private static final LabSpec SHAPE = LabSpec.USUAL.with(new DiskLimit(384));

    @TempDir
    static Path temp;

    @BeforeAll
    static void up() throws InterruptedException {
        Lab.up(temp.resolve("a lab"), SHAPE, true, text -> {});
    }

    @AfterAll
    static void down() throws InterruptedException {
        Lab.down(temp.resolve("a lab"), text -> {});
        // The kernel detaches a loop device when the last process of its namespace has been reaped.
        await().atMost(AMPLE).until(() -> attached().isEmpty());
    }

    private final Lab lab = Lab.require(temp.resolve("a lab"));
    private final Site site = new LabSite(lab, LabSite.ETCD);
    private final Member one = site.members().get(0);
    private final Member three = site.members().get(2);
    private final FaultScripts scripts = site.scripts(new ResolvedFault.FillDisk(one));

    @Test
    void fullDisk_stopsTheMemberUntilRecoveryAndKeepsItsData() throws InterruptedException {
        awaitOk(scripts.verifyRecovered());
        assertThat(run(one, scripts.verifyInjected()).describe()).contains("m1: its file system was not filled");
        assertThat(etcdctl(one, "put kept yes").describe()).isEqualTo("OK");

        Shell.Result inject = run(one, scripts.inject());
        assertThat(inject.ok()).as(inject.describe()).isTrue();

        assertThat(run(one, scripts.verifyInjected()).describe())
                .isEqualTo("m1: no process, and its log says: db: no space left on device");
        assertThat(run(one, scripts.verifyInjected()).ok()).isTrue();
        assertThat(run(one, scripts.verifyRecovered()).ok()).isFalse();
        assertThat(run(three, site.scripts(new ResolvedFault.FillDisk(three)).verifyRecovered())
                        .ok())
                .as("the others' disks are theirs")
                .isTrue();
        await().atMost(AMPLE).until(() -> etcdctl(three, "put more yes").ok());
        assertThat(run(one, scripts.inject()).ok()).as("a second time").isFalse();

        heal();
        heal();
        awaitOk(scripts.verifyRecovered());
        assertThat(run(one, scripts.verifyInjected()).ok()).isFalse();
        await().atMost(AMPLE)
                .until(() ->
                        etcdctl(one, "get --print-value-only more").describe().equals("yes"));
        assertThat(etcdctl(one, "get --print-value-only kept").describe()).isEqualTo("yes");
        await().atMost(AMPLE)
                .until(() -> etcdctl(three, "get --prefix --keys-only /muster/")
                        .describe()
                        .isEmpty());
    }

    @Test
    void restart_failsWhileTheDiskIsFullAndWorksAfterwards() throws InterruptedException {
        assertThat(run(one, scripts.inject()).ok()).isTrue();
        run(
                one,
                "sh %s spawn m1"
                        .formatted(
                                ShellCommand.quote(lab.folder().memberScript().toString())));
        await().atMost(AMPLE).until(() -> !lab.status().members().getFirst().running());
        run(
                one,
                "rm %s/muster-filler"
                        .formatted(ShellCommand.quote(lab.folder().disk("m1").toString())));
        assertThat(run(one, scripts.verifyInjected()).describe()).contains("bytes are free");
        run(
                one,
                "sh %s start m1"
                        .formatted(
                                ShellCommand.quote(lab.folder().memberScript().toString())));
        assertThat(run(one, scripts.verifyInjected()).ok()).isFalse();
        heal();
        awaitOk(scripts.verifyRecovered());
    }

    @Test
    void interruptedFill_isReverted() throws InterruptedException {
        run(one, "timeout -s KILL 0.05 %s".formatted(scripts.inject()));
        heal();
        awaitOk(scripts.verifyRecovered());
    }

    @Test
    void killedMember_isNotReportedAsDiskFull() throws InterruptedException {
        FaultScripts kill = site.scripts(new ResolvedFault.Kill(one));
        run(one, kill.inject());
        await().atMost(AMPLE).until(() -> run(one, kill.verifyInjected()).ok());
        assertThat(run(one, scripts.verifyInjected()).ok()).isFalse();
        assertThat(run(one, scripts.verifyRecovered()).ok()).isFalse();
        heal();
        awaitOk(scripts.verifyRecovered());
    }

    @Test
    void memberWithoutSeparateDisk_isRefusedWithTheLabCommand() {
        assertThatThrownBy(() -> new MemberDisks(lab.folder(), LabSpec.USUAL).fill(one))
                .isInstanceOf(UserException.class)
                .satisfies(error(LabError.NO_OWN_DISK).with("member", "m1"))
                .extracting(e -> ((UserException) e).remedy())
                .isEqualTo("muster lab down && muster lab up --etcd 3 --timers stock --disk-limit 512M");
    }

    @Test
    void dataLoss_isRecoveredOnASeparateDisk() throws InterruptedException {
        FaultScripts lose = site.scripts(new ResolvedFault.LoseData(one));
        assertThat(run(one, lose.inject()).ok()).isTrue();
        Shell.Result heal = run(one, lose.recover());
        assertThat(heal.ok()).as(heal.describe()).isTrue();
        awaitOk(lose.verifyRecovered());
        awaitOk(scripts.verifyRecovered());
    }

    @Test
    void latencyCaveat_isGivenOnlyForDataInMemory() {
        assertThat(lab.facts().dataOn()).isIn("ext4", "tmpfs");
        assertThat(site.latencyCaveat().isPresent())
                .isEqualTo("tmpfs".equals(lab.facts().dataOn()));
        assertThat(lab.status().shape()).isEqualTo("3 etcd members, stock timers, 384 MiB of disk each");
    }

    @Test
    void labWithDisks_satisfiesARequestWithoutDisks() throws InterruptedException {
        Path folder = temp.resolve("a lab");
        assertThat(Lab.up(folder, LabSpec.USUAL, true, text -> {}).already()).isTrue();
        assertThatThrownBy(() -> Lab.up(folder, LabSpec.USUAL.with(DiskLimit.USUAL), true, text -> {}))
                .isInstanceOf(UserException.class)
                .satisfies(error(LabError.LAB_HAS_ANOTHER_SHAPE).containing("requested", "512 MiB of disk each"))
                .extracting(e -> ((UserException) e).remedy())
                .isEqualTo("muster lab down && muster lab up --etcd 3 --timers stock --disk-limit 512M");
    }

    @Test
    void disks_areDetachedWhenTheFirstProcessIsKilled() throws InterruptedException {
        Path folder = temp.resolve("another lab");
        Lab other = Lab.up(folder, SHAPE, true, text -> {}).lab();
        ProcessHandle.of(other.facts().first().pid()).ifPresent(ProcessHandle::destroyForcibly);
        await().atMost(AMPLE).until(() -> attached().stream().noneMatch(line -> line.contains("another lab")));
        assertThat(Lab.down(folder, text -> {})).isFalse();
        assertThat(folder).doesNotExist();
    }

    private static List<String> attached() throws InterruptedException {
        LabProcess.Result result = LabProcess.run(
                List.of("sh", "-c", "cat /proc/mounts /sys/block/loop*/loop/backing_file 2>/dev/null || :"), AMPLE);
        return result.shell()
                .out()
                .lines()
                .filter(line -> line.contains(temp.toString()))
                .toList();
    }

    private void heal() throws InterruptedException {
        Shell.Result heal = run(one, scripts.recover());
        assertThat(heal.ok()).as(heal.describe()).isTrue();
    }

    private void awaitOk(ShellCommand command) {
        await().atMost(AMPLE).until(() -> run(one, command).ok());
    }

    private Shell.Result etcdctl(Member member, String arguments) throws InterruptedException {
        return run(
                member,
                "ETCDCTL_API=3 etcdctl --command-timeout=2s --endpoints=%s %s".formatted(member.client(), arguments));
    }

    private Shell.Result run(Member member, String script) throws InterruptedException {
        return run(member, TestCommand.of(script));
    }

    private Shell.Result run(Member member, ShellCommand command) throws InterruptedException {
        return site.shell(member.node()).run(command, AMPLE);
    }
}
