package muster.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.member.Member;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every fault of the lab is reverted while the lab's folder is full or read-only. The members' data are on separate disks. Inside the lab, a
 * small in-memory file system replaces the folder.
 */
@Tag("servers")
final class LabShortageTest {

    private static final Duration AMPLE = Duration.ofMinutes(3);

    /** etcd keeps its log for 100,000 writes, so each filled quota leaves tens of megabytes on every member's disk. */
    private static final DiskLimit ROOM_FOR_ALL = new DiskLimit(1024);

    private static final ShellCommand COVER = ShellCommand.script("""
            set -eu
            cd "$1"
            mount -t tmpfs -o mode=755,size=256m,nr_inodes=20000 tmpfs /mnt
            cp -ax . /mnt/
            for disk in */disk; do mount --bind "$disk" "/mnt/$disk"; done
            mount --rbind /mnt "$1"
            sh "$1/server-sandbox.sh" "$1"
            """);

    private static final ShellCommand FULL = ShellCommand.script("""
            used() { df --output="$2" -B1 "$1" | tail -n 1 | tr -d ' '; }
            mount -t tmpfs -o "remount,nr_inodes=$(used "$1" iused),size=$(used "$1" used)" tmpfs "$1"
            ! (head -c 4096 /dev/zero >"$1/new") 2>/dev/null
            """);

    private static final ShellCommand ROOMY =
            ShellCommand.script("mount -t tmpfs -o remount,size=256m,nr_inodes=20000 tmpfs \"$1\"");

    private static final ShellCommand READ_ONLY = ShellCommand.script("""
            mount --rbind "$1" "$1" && until mount -o remount,bind,ro "$1"; do sleep 0.01; done && ! (true >"$1/new") 2>/dev/null
            """);

    private static final ShellCommand WRITABLE = ShellCommand.script("umount -l \"$1\"");

    @TempDir
    static Path temp;

    private @Nullable ShellCommand after;
    private Recovery again = () -> {};

    /** Reverts the fault again, in case the test failed. */
    @FunctionalInterface
    private interface Recovery {
        void run() throws InterruptedException;
    }

    @BeforeAll
    static void up() throws InterruptedException {
        Lab.up(
                temp.resolve("a lab"),
                new LabSpec(3, TimerProfile.STOCK, 2).with(ROOM_FOR_ALL).withClocks(),
                true,
                text -> {});
        everyServer("terminate");
        prepare(COVER);
        everyServer("rejoin");
    }

    @AfterAll
    static void down() throws InterruptedException {
        Lab.down(temp.resolve("a lab"), text -> {});
    }

    @AfterEach
    void restoreFolderAndRecover() throws InterruptedException {
        if (after != null) {
            prepare(after);
        }
        again.run();
    }

    /** If root runs the lab, each PostgreSQL server has its own view of the folder, which must be recreated after the folder is replaced. */
    private static void everyServer(String verb) throws InterruptedException {
        LabSite site = new LabSite(Lab.require(temp.resolve("a lab")), LabSite.POSTGRES);
        for (Member server : site.members()) {
            Shell.Result result = site.shell(server.node()).run(site.serverCommand(verb, server.name()), AMPLE);
            assertThat(result.ok()).as(result.describe()).isTrue();
        }
    }

    private static void prepare(ShellCommand script) throws InterruptedException {
        Lab lab = Lab.require(temp.resolve("a lab"));
        Site site = new LabSite(lab, LabSite.ETCD);
        Shell.Result result =
                site.shell("n1").run(script.with(lab.folder().path().toString()), AMPLE);
        assertThat(result.ok()).as(result.describe()).isTrue();
    }

    /** @param inFile true if the fault is a file in the lab's folder, which cannot be deleted while the folder is read-only */
    private record Fault(String store, int member, boolean inFile, Function<Member, ResolvedFault> resolvedFault) {
        Fault(String store, int member, Function<Member, ResolvedFault> resolvedFault) {
            this(store, member, false, resolvedFault);
        }
    }

    static Stream<Arguments> faults() {
        List<Fault> faults = List.of(
                new Fault(LabSite.ETCD, 0, ResolvedFault.Kill::new),
                new Fault(LabSite.ETCD, 0, ResolvedFault.Terminate::new),
                new Fault(LabSite.ETCD, 0, ResolvedFault.Pause::new),
                new Fault(LabSite.ETCD, 0, member -> new ResolvedFault.Impair(member, CutScope.PEERS, Direction.BOTH)),
                new Fault(LabSite.ETCD, 1, ResolvedFault.FillDisk::new),
                new Fault(LabSite.ETCD, 1, ResolvedFault.FillQuota::new),
                new Fault(LabSite.ETCD, 2, ResolvedFault.LoseData::new),
                new Fault(LabSite.POSTGRES, 0, ResolvedFault.Kill::new),
                new Fault(LabSite.POSTGRES, 0, ResolvedFault.Pause::new),
                new Fault(
                        LabSite.POSTGRES,
                        1,
                        member -> new ResolvedFault.Impair(member, CutScope.PEERS, Direction.BOTH)),
                new Fault(
                        LabSite.POSTGRES,
                        0,
                        true,
                        member -> new ResolvedFault.Configure(member, List.of("synchronous_commit = 'off'"))),
                new Fault(
                        LabSite.POSTGRES, 0, true, member -> new ResolvedFault.ClockJump(member, Duration.ofHours(1))),
                new Fault(LabSite.POSTGRES, 0, ResolvedFault.FillDisk::new),
                new Fault(LabSite.POSTGRES, 1, ResolvedFault.LoseData::new));
        return faults.stream()
                .flatMap(fault -> Stream.of(true, false)
                        .filter(full -> full || !fault.inFile())
                        .map(full -> arguments(fault, full)));
    }

    private static Arguments arguments(Fault fault, boolean full) {
        Site site = new LabSite(Lab.require(temp.resolve("a lab")), fault.store());
        Member member = site.members().get(fault.member());
        return Arguments.of(fault.resolvedFault().apply(member), site, full);
    }

    @ParameterizedTest
    @MethodSource("faults")
    void fault_isRevertedInUnwritableFolder(ResolvedFault resolvedFault, Site site, boolean full)
            throws InterruptedException {
        Shell shell = site.shell(resolvedFault.member().node());
        FaultScripts scripts = site.scripts(resolvedFault);
        await().atMost(AMPLE)
                .until(() -> shell.run(scripts.verifyRecovered(), AMPLE).ok());
        again = () -> shell.run(scripts.recover(), AMPLE);
        Shell.Result inject = shell.run(scripts.inject(), AMPLE);
        assertThat(inject.ok()).as(inject.describe()).isTrue();
        after = full ? ROOMY : WRITABLE;
        prepare(full ? FULL : READ_ONLY);

        Shell.Result heal = shell.run(scripts.recover(), AMPLE);

        assertThat(heal.ok()).as("%s%s", heal.out(), heal.err()).isTrue();
        Shell.Result clean = shell.run(scripts.verifyRecovered(), AMPLE);
        await().atMost(AMPLE)
                .untilAsserted(() -> assertThat(
                                shell.run(scripts.verifyRecovered(), AMPLE).ok())
                        .as("%s", clean.describe())
                        .isTrue());
    }
}
