package muster.lab;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Impairment;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.command.TestCommand;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packets that the lab's filters drop and pass. Rules of other programs stay unchanged. */
@Tag("servers")
final class PacketFilterTest {

    private static final Duration AMPLE = Duration.ofSeconds(10);

    private static final String FOREIGN = """
            nft -f - <<'END'
            table inet muster_neighbour {
                chain arriving { type filter hook input priority 0 ; tcp dport 9 counter drop ; }
            }
            table ip filter {
                chain INPUT { type filter hook input priority 0 ; tcp dport 10 reject ; tcp dport 11 reject ; }
            }
            END
            """;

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

    private final Site site = new LabSite(Lab.require(temp.resolve("lab")), LabSite.ETCD);
    private final Member one = site.members().get(0);
    private final Member two = site.members().get(1);
    private final Member three = site.members().get(2);

    @AfterEach
    void deleteRules() throws InterruptedException {
        for (Member member : site.members()) {
            run(member, "nft list tables | sed 's/^/delete /' | nft -f -");
            run(member, "ip link delete muster0; tc qdisc delete dev eth0 root");
        }
    }

    @Test
    void peerIsolation_keepsClientConnections() throws InterruptedException {
        inject(new ResolvedFault.Impair(one, CutScope.PEERS, Direction.BOTH));

        assertThat(connects(two, one, 2380)).isFalse();
        assertThat(connects(one, two, 2380)).isFalse();
        assertThat(connects(two, one, 2379)).isTrue();
        assertThat(connects(two, three, 2380)).isTrue();
    }

    @Test
    void clientIsolation_keepsPeerConnections() throws InterruptedException {
        inject(new ResolvedFault.Impair(one, CutScope.CLIENTS, Direction.BOTH));

        assertThat(connects(two, one, 2379)).isFalse();
        assertThat(connects(two, one, 2380)).isTrue();
        assertThat(connects(one, two, 2380)).isTrue();
        assertThat(run(one, "sh '%s' answers m1".formatted(lab().folder().memberScript()))
                        .ok())
                .isTrue();
    }

    @Test
    void packetLoss_dropsPacketsButConnectionsSucceed() throws InterruptedException {
        FaultScripts loss =
                inject(new ResolvedFault.Impair(one, CutScope.PEERS, new Impairment.Drop(Direction.BOTH, 30)));

        await().atMost(AMPLE).until(() -> connects(two, one, 2380));
        assertThat(run(one, "nft list table inet muster_loss_peers_both").out()).contains("numgen random mod 100 < 30");
        assertThat(site.shell(one.node()).run(loss.verifyInjected(), AMPLE).out())
                .contains("packets dropped");
    }

    @Test
    void delay_slowsOnlyItsLinksUntilRecovery() throws InterruptedException {
        assertThat(roundTripMillis(one, two, 2380)).isLessThan(40);

        FaultScripts delay = inject(slow(Duration.ofMillis(50)));

        assertThat(roundTripMillis(one, two, 2380)).isBetween(50L, 90L);
        assertThat(roundTripMillis(two, one, 2380)).isBetween(50L, 90L);
        assertThat(roundTripMillis(two, one, 2379)).isLessThan(40);
        assertThat(roundTripMillis(two, three, 2380)).isLessThan(40);
        assertThat(run(one, delay.verifyInjected()).out())
                .containsPattern("a round trip to m[23] takes (5|6|7)[0-9] ms, [0-9]+ packets held back");

        assertThat(run(one, delay.recover()).ok()).isTrue();
        assertThat(roundTripMillis(one, two, 2380)).isLessThan(40);
        assertThat(run(one, delay.verifyRecovered()).ok()).isTrue();
    }

    /** Transfers as much data as a snapshot or a base backup. */
    @Test
    void delay_keepsAllDataInOrder() throws IOException, InterruptedException {
        byte[] data = new byte[64 << 20];
        new Random(7).nextBytes(data);
        Path file = Files.write(temp.resolve("data"), data);
        inject(slow(Duration.ofMillis(50)));
        run(one, """
                ip addr add 198.18.1.51/16 dev eth0
                setsid socat -u 'OPEN:%s' TCP-LISTEN:2380,bind=198.18.1.51 </dev/null >/dev/null 2>&1 &
                """.formatted(file));

        Shell.Result received = run(two, """
                socat -u TCP:198.18.1.51:2380,retry=20,interval=0.1 - | cmp - '%s'
                """.formatted(file));

        assertThat(received.ok()).as(received.describe()).isTrue();
        assertThat(run(one, "ip addr delete 198.18.1.51/16 dev eth0").ok()).isTrue();
    }

    @Test
    void delay_leavesNoQueueRuleOrProcess() throws InterruptedException {
        String before = run(one, "ip -br link; tc qdisc show; nft list ruleset").out();

        FaultScripts delay = inject(slow(Duration.ofMillis(50)));
        assertThat(run(one, "ip -br link; tc qdisc show; nft list ruleset").out())
                .isNotEqualTo(before);
        assertThat(run(one, delay.recover()).ok()).isTrue();

        assertThat(run(one, "ip -br link; tc qdisc show; nft list ruleset").out())
                .isEqualTo(before);
        await().atMost(AMPLE)
                .until(
                        () -> run(one, "cat /proc/[0-9]*/cmdline").out(),
                        output -> !output.contains("delay-packets.pl"));
    }

    @Test
    void delayWithNetem_createsAndDeletesItsQueue() throws IOException, InterruptedException {
        FaultScripts delay = site.scripts(slow(Duration.ofMillis(50)));
        String before = run(one, "tc qdisc show").out();

        assertThat(runWithNetem(delay.inject()).ok()).isTrue();
        assertThat(run(one, "tc qdisc show").out())
                .contains("qdisc htb 4d75: dev eth0 root")
                .contains("dev eth0 parent 4d75:2");
        assertThat(connects(one, two, 2380)).isTrue();
        assertThat(run(one, "tc -s class show dev eth0 classid 4d75:2").out())
                .containsPattern("Sent [1-9][0-9]* bytes");
        assertThat(runWithNetem(delay.verifyInjected()).out()).endsWith("which is less than 50 ms\n");

        assertThat(runWithNetem(delay.recover()).ok()).isTrue();
        assertThat(run(one, "tc qdisc show").out()).isEqualTo(before);
    }

    @Test
    void delay_isRefusedWhereAnotherQueueExists() throws IOException, InterruptedException {
        assertThat(run(one, "tc qdisc add dev eth0 root pfifo limit 77").ok()).isTrue();
        String before = run(one, "tc qdisc show; nft list ruleset").out();
        FaultScripts delay = site.scripts(slow(Duration.ofMillis(50)));

        assertThat(runWithNetem(delay.inject()).err()).startsWith("m1: eth0 already has a custom qdisc: qdisc pfifo");
        assertThat(runWithNetem(delay.recover()).ok()).isTrue();

        assertThat(run(one, "tc qdisc show; nft list ruleset").out()).isEqualTo(before);
        assertThat(run(one, "tc qdisc delete dev eth0 root").ok()).isTrue();
    }

    @Test
    void cut_affectsOnlyItsLink() throws InterruptedException {
        inject(new ResolvedFault.Cut(one, List.of(two), Direction.BOTH));

        assertThat(connects(one, two, 2380)).isFalse();
        assertThat(connects(two, one, 2380)).isFalse();
        assertThat(connects(one, three, 2380)).isTrue();
        assertThat(connects(three, one, 2380)).isTrue();
        assertThat(connects(two, one, 2379)).isTrue();
    }

    @Test
    void inboundIsolation_passesOutboundPackets() throws InterruptedException {
        inject(new ResolvedFault.Impair(one, CutScope.PEERS, Direction.IN));

        await().atMost(AMPLE).until(() -> halfOpen(two, one));
        assertThat(halfOpen(one, two)).isFalse();
    }

    @Test
    void outboundIsolation_passesInboundPackets() throws InterruptedException {
        inject(new ResolvedFault.Impair(one, CutScope.PEERS, Direction.OUT));

        await().atMost(AMPLE).until(() -> halfOpen(one, two));
        assertThat(halfOpen(two, one)).isFalse();
    }

    @Test
    void foreignRules_stayUnchanged() throws InterruptedException {
        assertThat(run(one, FOREIGN).ok()).isTrue();
        String before = run(one, "nft --stateless list ruleset").out();
        FaultScripts scripts = site.scripts(new ResolvedFault.Impair(one, CutScope.BOTH, Direction.BOTH));

        inject(new ResolvedFault.Impair(one, CutScope.BOTH, Direction.BOTH));
        assertThat(run(one, "nft --stateless list ruleset").out())
                .contains(before.lines().toList())
                .contains("table inet muster_isolate_both_both");
        assertThat(run(one, scripts.recover()).ok()).isTrue();
        assertThat(run(one, scripts.recover()).ok()).isTrue();

        assertThat(run(one, "nft --stateless list ruleset").out()).isEqualTo(before);
        assertThat(run(one, "nft delete table ip filter").ok()).isTrue();
    }

    @Test
    void differentFaults_areRevertedSeparately() throws InterruptedException {
        FaultScripts peers = inject(new ResolvedFault.Impair(one, CutScope.PEERS, Direction.BOTH));
        FaultScripts clients = inject(new ResolvedFault.Impair(one, CutScope.CLIENTS, Direction.BOTH));

        assertThat(run(one, peers.recover()).ok()).isTrue();

        assertThat(run(one, peers.verifyRecovered()).ok()).isTrue();
        assertThat(run(one, clients.verifyRecovered()).ok()).isFalse();
        assertThat(connects(one, two, 2380)).isTrue();
        assertThat(connects(two, one, 2379)).isFalse();
    }

    @Test
    void secondInjection_isRefused() throws InterruptedException {
        FaultScripts scripts = inject(new ResolvedFault.Cut(one, List.of(two), Direction.IN));

        Shell.Result second = run(one, scripts.inject());

        assertThat(second.ok()).isFalse();
        assertThat(second.describe()).contains("File exists");
    }

    @Test
    void deletedFilter_isReportedAsNotInjected() throws InterruptedException {
        FaultScripts scripts = inject(new ResolvedFault.Impair(one, CutScope.PEERS, Direction.BOTH));
        run(one, "nft delete table inet muster_isolate_peers_both");

        assertThat(run(one, scripts.verifyInjected()).ok()).isFalse();
        assertThat(run(one, scripts.verifyRecovered()).ok()).isTrue();
    }

    @Test
    void filterWithoutRules_isReportedAsNotInjected() throws InterruptedException {
        FaultScripts scripts = site.scripts(new ResolvedFault.Impair(one, CutScope.PEERS, Direction.BOTH));
        run(one, "nft add table inet muster_isolate_peers_both");

        assertThat(run(one, scripts.verifyInjected()).describe())
                .isEqualTo("m1: can still connect to m2, m3 on port 2380");
    }

    @Test
    void clockJump_isRefusedForEtcd() {
        assertThatThrownBy(() -> site.scripts(new ResolvedFault.ClockJump(one, Duration.ofMinutes(5))))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.FAULT_NOT_POSSIBLE));
    }

    private static Lab lab() {
        return Lab.require(temp.resolve("lab"));
    }

    private FaultScripts inject(ResolvedFault fault) throws InterruptedException {
        FaultScripts scripts = site.scripts(fault);
        Shell.Result result = run(fault.member(), scripts.inject());
        assertThat(result.ok()).as(result.describe()).isTrue();
        return scripts;
    }

    /** Replaces netem with a queue that does not delay packets, because some kernels lack netem. */
    private Shell.Result runWithNetem(ShellCommand command) throws IOException, InterruptedException {
        Path tc = Files.createDirectories(temp.resolve("netem")).resolve("tc");
        Files.writeString(tc, """
                #!/bin/sh
                set -- $(echo "$*" | sed 's/ netem .*/ pfifo/')
                PATH=${PATH#*:} exec tc "$@"
                """);
        assertThat(tc.toFile().setExecutable(true)).isTrue();
        return run(one, "export PATH='%s':\"$PATH\"; %s".formatted(tc.getParent(), command.text()));
    }

    private ResolvedFault slow(Duration latency) {
        return new ResolvedFault.Impair(one, CutScope.PEERS, new Impairment.Delay(latency, Duration.ZERO));
    }

    /** The shortest of five connection times; opening a connection takes one round trip. */
    private long roundTripMillis(Member from, Member to, int port) throws InterruptedException {
        Shell.Result result = run(from, """
                bash -c 'for try in 1 2 3 4 5; do
                    begun=${EPOCHREALTIME/./}
                    exec 3<>/dev/tcp/%s/%d
                    echo $(((${EPOCHREALTIME/./} - begun) / 1000))
                done' | sort -n | head -n 1
                """.formatted(to.client().getHost(), port));
        return Long.parseLong(result.out().strip());
    }

    private boolean connects(Member from, Member to, int port) throws InterruptedException {
        return run(
                        from,
                        "socat -u OPEN:/dev/null TCP:%s:%d,connect-timeout=0.4"
                                .formatted(to.client().getHost(), port))
                .ok();
    }

    /** Returns true if a connection from the other side is in SYN-RECEIVED, waiting for the last packet of its handshake. */
    private boolean halfOpen(Member at, Member from) throws InterruptedException {
        run(
                from,
                "socat -u OPEN:/dev/null TCP:%s:2380,connect-timeout=0.2"
                        .formatted(at.client().getHost()));
        return run(at, "ss -Htn state syn-recv").out().contains(from.client().getHost() + ":");
    }

    private Shell.Result run(Member member, String script) throws InterruptedException {
        return run(member, TestCommand.of(script));
    }

    private Shell.Result run(Member member, ShellCommand command) throws InterruptedException {
        return site.shell(member.node()).run(command, AMPLE);
    }
}
