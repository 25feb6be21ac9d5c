package muster.lab;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starting and removing labs. */
@Tag("servers")
final class LabEndTest {

    private static final Duration AMPLE = Duration.ofSeconds(10);

    @TempDir
    Path temp;

    private Path folder() {
        return temp.resolve("lab");
    }

    private Lab up(LabSpec shape) throws InterruptedException {
        return Lab.up(folder(), shape, true, text -> {}).lab();
    }

    @AfterEach
    void down() throws InterruptedException {
        Lab.down(folder(), text -> {});
    }

    @Test
    void killedFirstProcess_endsAllProcessesAndFreesPorts() throws Exception {
        Lab lab = up(LabSpec.USUAL.withPostgres());
        InitProcess first = lab.facts().first();
        List<Long> processes = descendants(first.pid());
        assertThat(processes).hasSizeGreaterThan(10);
        ProcessHandle.of(first.pid()).ifPresent(ProcessHandle::destroyForcibly);
        await().atMost(AMPLE)
                .untilAsserted(() -> assertThat(processes)
                        .allSatisfy(
                                pid -> assertThat(ProcessTable.startTicks(pid)).isEmpty()));
        for (int port : ports(lab)) {
            try (ServerSocket free = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
                assertThat(free.isBound()).isTrue();
            }
        }
        assertThat(Lab.find(folder())).isEmpty();
        assertThatThrownBy(() -> Lab.require(folder()))
                .isInstanceOf(UserException.class)
                .satisfies(error(LabError.NO_LAB));
    }

    @Test
    void newLab_replacesTheRemainsOfAKilledOne() throws Exception {
        InitProcess old = up(LabSpec.USUAL).facts().first();
        old.end();
        Lab.Started started = Lab.up(folder(), LabSpec.USUAL, false, text -> {});
        assertThat(started.already()).isFalse();
        assertThat(started.lab().facts().first()).isNotEqualTo(old);
        assertThat(started.lab().status().complete()).isTrue();
    }

    @Test
    void down_removesAllFilesAndReportsWhetherALabExisted() throws InterruptedException {
        up(LabSpec.USUAL);
        assertThat(Lab.down(folder(), text -> {})).isTrue();
        assertThat(folder()).doesNotExist();
        assertThat(Lab.down(folder(), text -> {})).isFalse();
    }

    @Test
    void fiveMembers_runWithTheTimersOfK3s() throws InterruptedException {
        Lab lab = up(new LabSpec(5, TimerProfile.K3S, 0));
        assertThat(lab.status().members()).hasSize(5).allMatch(LabStatus.MemberState::running);
        LabSite site = new LabSite(lab, LabSite.ETCD);
        assertThat(site.timers()).isEqualTo(TimerProfile.K3S.timers());
        assertThat(site.shell("n5")
                        .run(ShellCommand.of("cat", "/proc/%s/cmdline".formatted(innerPid(site))), AMPLE)
                        .out())
                .contains("--heartbeat-interval=500")
                .contains("--election-timeout=5000")
                .contains("--pre-vote=true");
    }

    @Test
    void ephemeralLab_becomesPermanentOnRequest() throws InterruptedException {
        assertThat(up(LabSpec.USUAL).facts().ephemeral()).isTrue();
        assertThat(Lab.up(folder(), LabSpec.USUAL, false, text -> {})
                        .lab()
                        .facts()
                        .ephemeral())
                .isFalse();
        assertThat(Lab.up(folder(), LabSpec.USUAL, true, text -> {})
                        .lab()
                        .facts()
                        .ephemeral())
                .isFalse();
        assertThat(Lab.require(folder()).facts().ephemeral()).isFalse();
    }

    @Test
    void twoLabs_runAtTheSameTime() throws InterruptedException {
        Path other = temp.resolve("other");
        try {
            Lab first = up(LabSpec.PAIR);
            Lab second = Lab.up(other, LabSpec.PAIR, true, text -> {}).lab();
            assertThat(ports(first)).hasSize(2).doesNotContainAnyElementsOf(ports(second));
            assertThat(second.status().complete()).isTrue();
        } finally {
            Lab.down(other, text -> {});
        }
    }

    @Test
    void concurrentCommands_startOneLab() throws InterruptedException {
        List<Boolean> already = new ArrayList<>();
        List<Thread> commands = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            commands.add(Thread.ofVirtual().start(() -> {
                try {
                    boolean was =
                            Lab.up(folder(), LabSpec.USUAL, true, text -> {}).already();
                    synchronized (already) {
                        already.add(was);
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }));
        }
        for (Thread command : commands) {
            command.join();
        }
        assertThat(already).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void interruptDuringStart_leavesNothing() throws InterruptedException {
        AtomicReference<Object> end = new AtomicReference<>("none");
        AtomicReference<List<Long>> processes = new AtomicReference<>(List.of());
        Thread command = Thread.ofVirtual().unstarted(() -> {
            try {
                end.set(Lab.up(folder(), LabSpec.USUAL, true, text -> {
                    if (text.startsWith("waiting for 3 members")) {
                        processes.set(descendants(ProcessHandle.current().pid()));
                        Thread.currentThread().interrupt();
                    }
                }));
            } catch (InterruptedException | RuntimeException e) {
                end.set(e);
            }
        });
        command.start();
        command.join();
        assertThat(end.get()).isInstanceOf(InterruptedException.class);
        assertThat(processes.get()).hasSizeGreaterThan(10);
        assertThat(processes.get())
                .allSatisfy(pid -> assertThat(ProcessTable.startTicks(pid)).isEmpty());
        assertThat(folder()).doesNotExist();
    }

    @Test
    void memberFailureDuringStart_isReportedAndLeavesNothing() {
        assertThatThrownBy(() -> Lab.up(folder(), new LabSpec(3, TimerProfile.STOCK, 0), true, text -> {
                    if (text.startsWith("waiting for 3 members")) {
                        etcd("m2").forEach(ProcessHandle::destroyForcibly);
                        etcd("m3").forEach(ProcessHandle::destroyForcibly);
                    }
                }))
                .isInstanceOf(UserException.class)
                .hasMessageMatching("(?s)m[23] ended while the lab came up; its last message: .*");
        assertThat(folder()).doesNotExist();
        assertThat(etcd("m1")).isEmpty();
    }

    @Test
    void killedCommandDuringStart_leavesNoProcess() throws Exception {
        Process maker = ChildJvm.start(List.of(), MakerMain.class, folder().toString());
        try {
            assertThat(maker.inputReader().readLine()).isEqualTo("half up");
            List<Long> processes = descendants(maker.pid());
            assertThat(processes).hasSizeGreaterThan(10);
            maker.destroyForcibly().waitFor();
            await().atMost(AMPLE)
                    .untilAsserted(() -> assertThat(processes)
                            .allSatisfy(pid ->
                                    assertThat(ProcessTable.startTicks(pid)).isEmpty()));
        } finally {
            maker.destroyForcibly();
        }
        assertThat(Lab.find(folder())).isEmpty();
        assertThat(up(LabSpec.USUAL).status().complete()).isTrue();
    }

    /** Starts a lab halfway, prints a line, and waits to be killed. */
    static final class MakerMain {

        private MakerMain() {}

        public static void main(String[] arguments) throws InterruptedException {
            Lab.up(Path.of(arguments[0]), LabSpec.USUAL, true, text -> {
                if (text.startsWith("waiting for 3 members")) {
                    System.out.println("half up");
                    LockSupport.parkNanos(Duration.ofMinutes(1).toNanos());
                }
            });
        }
    }

    private List<ProcessHandle> etcd(String member) {
        String data = "--data-dir=" + folder().resolve(member).resolve("disk/data");
        return ProcessHandle.current()
                .descendants()
                .filter(process -> process.info()
                        .arguments()
                        .map(arguments -> List.of(arguments).contains(data))
                        .orElse(false))
                .toList();
    }

    @Test
    void unwritableFolder_isRefusedWithTheRemedy() throws IOException {
        Files.writeString(temp.resolve("file"), "in the way");
        assertThatThrownBy(() -> Lab.up(temp.resolve("file/lab"), LabSpec.USUAL, true, text -> {}))
                .isInstanceOf(UserException.class)
                .satisfies(error(LabError.LAB_NOT_WRITTEN))
                .extracting(e -> ((UserException) e).remedy())
                .asString()
                .contains("MUSTER_STATE_HOME");
    }

    @Test
    void invalidLabFile_isNamedInTheError() throws IOException {
        Files.createDirectories(folder());
        Files.writeString(folder().resolve("lab.json"), "{");
        assertThatThrownBy(() -> Lab.find(folder()))
                .isInstanceOf(UserException.class)
                .satisfies(error(LabError.DESCRIPTION_UNREADABLE).containing("file", "lab.json"));
        assertThat(folder().resolve("lab.json").toFile().delete()).isTrue();
    }

    private static List<Integer> ports(Lab lab) {
        return lab.facts().members().stream()
                .map(LabFacts.LabMember::relayPort)
                .filter(Objects::nonNull)
                .toList();
    }

    private static String innerPid(LabSite site) throws InterruptedException {
        return site.shell("n5")
                .run(
                        ShellCommand.script(
                                "cat \"$(dirname \"$(tr '\\0' '\\n' </proc/1/cmdline | sed -n 2p)\")/m5/pid\""),
                        AMPLE)
                .out()
                .strip();
    }

    private static List<Long> descendants(long pid) {
        return LongStream.concat(
                        LongStream.of(pid),
                        ProcessHandle.of(pid).stream()
                                .flatMap(ProcessHandle::descendants)
                                .mapToLong(ProcessHandle::pid))
                .filter(each -> each != ProcessHandle.current().pid())
                .boxed()
                .toList();
    }
}
