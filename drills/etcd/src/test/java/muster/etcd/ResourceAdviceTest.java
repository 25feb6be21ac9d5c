package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.cluster.DataDisk;
import muster.engine.command.ShellCommand;
import muster.engine.member.Member;
import muster.engine.run.monitor.ClusterStatus;
import muster.etcd.EtcdFinding.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice about disks and open files. Needs strace, to delay a member's fsyncs. */
@Tag("servers")
final class ResourceAdviceTest extends AdviceCases {

    private Process delayFsyncs(EtcdServers servers, Member member, String delay) throws Exception {
        // Where Yama lets a user trace only its children, it may still trace what runs in a user namespace of its own.
        servers.kill(member.name());
        servers.launchWith(List.of("unshare", "-r"));
        servers.start(member);
        await(status -> status.exit() == 0 && !member.name().equals(status.leader()));
        String pid = String.valueOf(servers.pid(member.name()));
        Process tracer = background(
                "strace", "-f", "-p", pid, "-e", "trace=fdatasync", "-e", "inject=fdatasync:delay_enter=" + delay);
        type("! grep -q 'TracerPid:.0$' /proc/%s/task/*/status".formatted(pid));
        return tracer;
    }

    private Member follower(EtcdServers servers) {
        return servers.member("m3".equals(awaitHealthy().leader()) ? "m2" : "m3");
    }

    @Test
    @FollowsAdvice(Kind.SLOW_DISK)
    void slowDisk_isAWarning_whichEndsWithoutARestart() throws Exception {
        EtcdServers servers = cluster(3);
        Member slow = follower(servers);
        Process tracer = delayFsyncs(servers, slow, "300ms");
        background(
                "sh",
                "-c",
                "while sleep 0.1; do etcdctl --endpoints=$0 put key value; done",
                asked.getFirst().client().toString());

        ClusterStatus status = await(seen -> seen.exit() == 0 && has(seen, Kind.SLOW_DISK));

        assertThat(finding(status, Kind.SLOW_DISK).message())
                .startsWith(slow.name())
                .contains("over 256 ms");
        assertThat(status.next().getFirst()).startsWith("on " + slow.name());
        tracer.destroy();
        awaitGone(Kind.SLOW_DISK);
    }

    @Test
    @FollowsAdvice(Kind.CATCHING_UP)
    void memberThatIsBehind_catchesUpByItself() throws Exception {
        EtcdServers servers = cluster(3);
        Member behind = follower(servers);
        Process tracer = delayFsyncs(servers, behind, "600s");
        servers.write(Math.toIntExact(RaftView.CATCHING_UP) + 500);

        ClusterStatus status = await(Kind.CATCHING_UP);

        assertThat(status.findings().getFirst().message()).startsWith(behind.name());
        assertThat(status.next().getFirst()).startsWith("wait").contains("--endpoints");
        tracer.destroyForcibly();
        awaitHealthy();
    }

    @Test
    @FollowsAdvice(Kind.FILE_DESCRIPTORS)
    void memberNearItsLimitOfFiles_getsAHigherOne() throws Exception {
        EtcdServers servers = cluster(3);
        long pid = servers.pid("m2");
        // Only root may raise a hard limit again, so the member gets idle connections up to a low one.
        type("prlimit --nofile=500: --pid " + pid);
        EtcdAddress address = EtcdAddress.of(servers.member("m2").client());
        long open = Long.parseLong(type("ls /proc/%d/fd | wc -l".formatted(pid)).strip());
        background(
                "bash",
                "-c",
                "for _ in $(seq %d); do exec {fd}<>/dev/tcp/%s/%d; done; exec sleep 300"
                        .formatted(440 - open, address.host(), address.port()));

        ClusterStatus status = await(seen -> has(seen, Kind.FILE_DESCRIPTORS));

        String step =
                Objects.requireNonNull(finding(status, Kind.FILE_DESCRIPTORS).next());
        assertThat(step).startsWith("on m2");
        type(command(step).replace("PID", String.valueOf(pid)));
        awaitGone(Kind.FILE_DESCRIPTORS);
    }

    @Test
    @FollowsAdvice(Kind.DISK_FULL)
    void fullDisk_showsWhatFillsIt() throws Exception {
        EtcdServers servers = cluster(1);
        servers.kill("m1");
        Path disk = Files.createDirectory(folder.resolve("disk"));
        servers.launchWith(List.of(
                "unshare",
                "-rm",
                "sh",
                "-c",
                "mount -t tmpfs -o size=240m none \"$0\" && exec \"$@\"",
                disk.toString()));
        servers.start(servers.member("m1"), "m1=" + servers.peer(0), "--data-dir=" + disk.resolve("etcd"));
        awaitHealthy();
        String inside = "nsenter -U -m --preserve-credentials -t %d sh -c ".formatted(servers.pid("m1"));
        hosts = () -> new EtcdHosts(
                Map.of(
                        "m1",
                        DataDisk.parse(
                                        disk + "/etcd",
                                        type(inside + ShellCommand.quote("stat -f -c '%a %b %S' " + disk))
                                                .strip())
                                .orElseThrow()),
                false);
        assertThat(awaitHealthy().notExamined()).isEmpty();
        type(inside + "'cd %s && mkdir backups && fallocate -l 70M backups/old'".formatted(disk));

        ClusterStatus status = await(Kind.DISK_FULL);

        assertThat(status.exit()).isOne();
        assertThat(type(inside + ShellCommand.quote(command(status.next().getFirst()))))
                .contains("70M\t%s/backups".formatted(disk));
        type(inside + "'rm %s/backups/old'".formatted(disk));
        awaitHealthy();
    }
}
