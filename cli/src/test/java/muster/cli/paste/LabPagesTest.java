package muster.cli.paste;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import muster.engine.evidence.StateFolder;
import muster.lab.Lab;
import muster.lab.LabSpec;
import muster.lab.TimerProfile;
import muster.pages.runbook.SiteKind;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pastes the lab's pages into shells of a lab, for other servers than those that the pages suggest. */
@Tag("servers")
final class LabPagesTest {

    private static final Map<String, String> MEMBERS =
            Map.of("198.18.1.1", "m1", "198.18.1.2", "m2", "198.18.1.3", "m3");

    private static final Map<String, String> NAMES = Map.of("m1", "m1", "m2", "m2", "m3", "m3");

    private static final Map<String, String> PAIR = Map.of("198.18.1.21", "p1", "198.18.1.22", "p2");

    @TempDir
    private Path folder;

    private Path lab() {
        return new StateFolder(folder).lab();
    }

    private TestHosts up(int members, int servers) throws InterruptedException {
        return TestHosts.inLab(folder, new LabSpec(members, TimerProfile.STOCK, servers));
    }

    @AfterEach
    void down() throws InterruptedException {
        Lab.down(lab(), _ -> {});
    }

    private static PastedPage page(
            TestHosts hosts, String drill, Map<String, String> servers, Map<String, String> values) {
        return new PastedPage(WrongServers.page(drill, SiteKind.lab), hosts, servers, values);
    }

    /** Describes a server's files and its process. */
    private String state(TestHosts hosts, String host) {
        return hosts.sh(host, """
                cd '%s/%s'; ls; stat -c %%i disk/data 2>/dev/null || :
                ss -Hltnp | grep -o 'pid=[0-9]*' | sort -u""".formatted(lab(), host));
    }

    private static void await(TestHosts hosts, String host, String script) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> hosts.sh(host, script));
    }

    @Test
    void changingBlocks_stopOnEveryWrongServer() throws InterruptedException {
        TestHosts hosts = up(3, 2);
        Map<String, String> etcd = Map.of("MEMBER", "198.18.1.3", "SURVIVOR", "198.18.1.1");
        assertThat(new WrongServers(hosts, MEMBERS, List.of("p1"), etcd)
                        .assertAllStop(SiteKind.lab, false, host -> state(hosts, host)))
                .isGreaterThan(30);
        String first = "198.18.1.21";
        String second = "198.18.1.22";
        Map<String, String> swapped = Map.of(
                "PRIMARY",
                second,
                "STANDBY",
                first,
                "OLD_PRIMARY",
                second,
                "NEW_PRIMARY",
                first,
                "LOSER",
                second,
                "WINNER",
                first);
        assertThat(new WrongServers(hosts, PAIR, List.of("m1"), swapped)
                        .assertAllStop(SiteKind.lab, true, host -> state(hosts, host)))
                .isGreaterThan(30);
    }

    @Test
    void etcdPages_actOnTheMemberThatTheReaderNames() throws InterruptedException {
        TestHosts hosts = up(3, 0);
        await(hosts, "m1", "etcdctl put kept yes");
        String bystander = hosts.sh("m1", "ss -Hltnp | grep -o 'pid=[0-9]*' | sort -u");
        PastedPage replace =
                page(hosts, "etcd-member-replace", MEMBERS, Map.of("MEMBER", "198.18.1.3", "SURVIVOR", "198.18.1.2"));
        List<String> blocks = replace.blocks("Mitigate");
        hosts.sh("m3", "sh '%s/etcd.sh' kill m3".formatted(lab()));
        await(hosts, "m1", "etcdctl put kept yes");
        replace.assertStops("m3", blocks.get(3), "still a member");
        assertThat(replace.paste("m3", replace.blocks("First five minutes").get(3))
                        .text())
                .as("the process of the member that is down")
                .doesNotContain("etcd --name");

        replace.follow(blocks.subList(1, 3));
        assertThat(replace.followAllAfterSlips(host -> state(hosts, host))).contains("was removed already");
        assertThat(replace.follow(blocks.getLast())).contains("is a voter already");
        assertThat(hosts.sh("m3", "etcdctl get kept --print-value-only --consistency=s"))
                .isEqualTo("yes");
        assertThat(state(hosts, "m3")).contains("old-");

        PastedPage restart = page(hosts, "etcd-rolling-restart", NAMES, Map.of("MEMBER", "m2"));
        String running = state(hosts, "m2");
        restart.follow(restart.blocks("Mitigate").getLast());
        assertThat(state(hosts, "m2")).isNotEqualTo(running);
        restart.follow(restart.blocks("Verify"));

        hosts.sh("m2", "sh '%s/etcd.sh' kill m2".formatted(lab()));
        page(hosts, "etcd-quorum-loss", NAMES, Map.of("MEMBER", "m2")).followAllAfterSlips(host -> state(hosts, host));
        assertThat(state(hosts, "m2")).contains("etcd-before-");
        assertThat(state(hosts, "m1")).endsWith(bystander).doesNotContain("old-", "etcd-before-");
    }

    @Test
    void failedJoin_canBePastedAgain() throws InterruptedException {
        TestHosts hosts = up(3, 0);
        PastedPage replace = page(hosts, "etcd-member-replace", NAMES, Map.of("MEMBER", "m2", "SURVIVOR", "m3"));
        List<String> blocks = replace.blocks("Mitigate");
        hosts.sh("m2", "sh '%s/etcd.sh' kill m2".formatted(lab()));
        await(hosts, "m3", "etcdctl put kept yes");
        replace.follow(blocks.subList(0, 4));
        hosts.sh("m2", "sh '%s/etcd.sh' kill m2".formatted(lab()));

        replace.follow(blocks.subList(3, 5));
        replace.follow(replace.blocks("Verify"));
        assertThat(hosts.sh("m2", "etcdctl get kept --print-value-only")).isEqualTo("yes");
    }

    @Test
    void failover_thereAndBack_keepsEachServersName() throws InterruptedException {
        TestHosts hosts = up(0, 2);
        for (List<String> pair : List.of(List.of("p1", "p2"), List.of("p2", "p1"))) {
            String old = pair.getFirst();
            String promoted = pair.getLast();
            hosts.sh(old, "kill -s QUIT $(head -n 1 \"$PGDATA/postmaster.pid\")");
            await(hosts, old, "! test -e \"$PGDATA/postmaster.pid\"");
            await(hosts, promoted, "psql -XAtc 'SELECT count(*) FROM pg_stat_wal_receiver' | grep -x 0");
            page(
                            hosts,
                            "postgres-failover",
                            Map.of("p1", "p1", "p2", "p2"),
                            Map.of("OLD_PRIMARY", old, "NEW_PRIMARY", promoted))
                    .followAllAfterSlips(host -> state(hosts, host));
            assertThat(hosts.sh(old, "psql -XAtc 'SHOW cluster_name'")).isEqualTo(old);
            assertThat(hosts.sh(promoted, """
                    psql -XAtc 'SELECT application_name, slot_name FROM pg_stat_replication JOIN pg_replication_slots ON pid = active_pid'""")).isEqualTo(old + "|" + old);
        }
    }
}
