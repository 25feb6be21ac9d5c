package muster.lab;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import muster.engine.error.UserException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lab with three members in a folder whose path contains a space and a quote. These tests inject no faults. */
@Tag("servers")
final class LabTest {

    @TempDir
    static Path temp;

    private static final List<String> reported = new ArrayList<>();

    private static Path folder() {
        return temp.resolve("a very long, state o'clock/lab");
    }

    private static Lab lab() {
        return Lab.require(folder());
    }

    @BeforeAll
    static void up() throws InterruptedException {
        Lab.Started started = Lab.up(folder(), LabSpec.USUAL, true, reported::add);
        assertThat(started.already()).isFalse();
    }

    @AfterAll
    static void down() throws InterruptedException {
        Lab.down(folder(), reported::add);
    }

    @Test
    void lab_hasThreeHealthyMembers() throws InterruptedException {
        LabStatus status = lab().status();
        assertThat(status.complete()).isTrue();
        assertThat(status.members()).hasSize(3);
        assertThat(status.shape()).isEqualTo("3 etcd members, stock timers");
        LabHealth health = new LabHealth(lab().folder(), lab().facts().first());
        for (LabFacts.LabMember member : lab().facts().members()) {
            assertThat(health.healthy(member)).isTrue();
        }
    }

    /** Endpoints are separated by commas, and a socket address has at most 107 bytes. This folder's path violates both limits. */
    @Test
    void etcdctl_reachesAllMembersThroughPrivateSockets() throws Exception {
        LabProcess.Result result = LabProcess.run(
                List.of("sh", "-c", lab().tools().exports() + "etcdctl endpoint status"), Duration.ofSeconds(10));
        assertThat(result.ok()).as(result.describe()).isTrue();
        assertThat(result.shell().out().lines())
                .hasSize(3)
                .allSatisfy(line -> assertThat(line).startsWith("unix:///tmp/muster-lab-"));
        Path sockets = lab().folder().relays().toRealPath();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(sockets)))
                .isEqualTo("rwx------");
    }

    @Test
    void up_reportsItsProgress() {
        assertThat(reported).contains("making 5 network namespaces");
    }

    @Test
    void enterFile_containsTheProcessesForTheLauncher() throws Exception {
        LabFacts facts = lab().facts();
        assertThat(Files.readString(lab().folder().enter()))
                .isEqualTo("INIT_PID=%d\nINIT_START=%d\nCLIENT_PID=%d\nUSERNS=%d\n"
                        .formatted(
                                facts.first().pid(),
                                facts.first().startTicks(),
                                facts.clientPid(),
                                facts.userNamespace() ? 1 : 0));
    }

    @Test
    void up_withTheSameSpecKeepsTheLab() throws InterruptedException {
        InitProcess before = lab().facts().first();
        Lab.Started started = Lab.up(folder(), LabSpec.USUAL, true, reported::add);
        assertThat(started.already()).isTrue();
        assertThat(started.lab().facts().first()).isEqualTo(before);
    }

    @Test
    void up_withAnotherSpecIsRefusedWithTheCommand() {
        assertThatThrownBy(() -> Lab.up(folder(), new LabSpec(5, TimerProfile.K3S, 0), false, reported::add))
                .isInstanceOf(UserException.class)
                .satisfies(error(LabError.LAB_HAS_ANOTHER_SHAPE)
                        .with("running", "3 etcd members, stock timers")
                        .with("requested", "5 etcd members, k3s timers"))
                .extracting(e -> ((UserException) e).remedy())
                .isEqualTo("muster lab down && muster lab up --etcd 5 --timers k3s");
    }

    @Test
    void interactiveShell_runsInTheMembersNamespaces() throws InterruptedException {
        List<String> command = new ArrayList<>(lab().interactiveShell("m2"));
        command.set(command.size() - 1, "-c");
        command.add("etcdctl endpoint health 2>&1; ip -br address show eth0");
        LabProcess.Result result = LabProcess.run(command, Duration.ofSeconds(10));
        assertThat(result.describe())
                .contains("http://198.18.1.2:2379 is healthy")
                .contains("198.18.1.2/16");
    }

    @Test
    void log_isFoundByMemberName() {
        assertThat(lab().log("m3")).isNotEmptyFile();
        assertThatThrownBy(() -> lab().log("m4"))
                .isInstanceOf(UserException.class)
                .satisfies(error(LabError.UNKNOWN_MEMBER).with("member", "m4"));
    }

    @Test
    void portThatAnotherProcessTook_isReplaced() throws Exception {
        Path other = temp.resolve("other/lab");
        AtomicInteger rounds = new AtomicInteger();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            LabStarter starter = new LabStarter(new LabFolder(other), LabSpec.PAIR, reported::add, servers -> {
                Map<String, Integer> ports = new TreeMap<>(RelayPorts.pick(servers));
                if (rounds.getAndIncrement() == 0) {
                    ports.put("p1", taken.getLocalPort());
                }
                return ports;
            });
            assertThat(starter.startLab(true).status().complete()).isTrue();
            assertThat(rounds).hasValue(2);
        } finally {
            Lab.down(other, reported::add);
        }
    }
}
