package muster.cli.paste;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.catalog.DrillReader;
import muster.engine.drill.Drill;
import muster.pages.runbook.PageAddresses;
import muster.pages.runbook.RunbookFile;
import muster.pages.runbook.RunbookRecording;
import muster.pages.runbook.SiteKind;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pastes the pages that promote, rewind or replace data, on Debian's PostgreSQL and etcd under systemd. PostgreSQL has only what a standby needs:
 * the user postgres has no password, the standby listens on localhost, and there is no slot.
 */
@Tag("hosts")
final class DebianPagesTest {

    private static final Map<String, String> PAIR = Map.of("db1", "db1", "db2", "db2");

    private static final Map<String, String> MEMBERS =
            Map.of("192.0.2.1", "db1", "192.0.2.2", "db2", "192.0.2.3", "db3");

    private static final String DATA = "/var/lib/postgresql/15/main";

    private static final String CRASH =
            "kill -s KILL $(systemctl show postgresql@15-main -p MainPID --value); while pgrep -x postgres; do sleep 0.2; done";

    private static @Nullable DebianHosts started;

    @BeforeAll
    static void boot(@TempDir Path folder) throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "containers with systemd need root");
        started = new DebianHosts(folder, List.of("db1", "db2", "db3"));
        PAIR.values().forEach(host -> hosts().sh(host, """
                pg_createcluster 15 main -- --no-sync
                tar -cf /root/new-cluster.tar etc/postgresql/15 var/lib/postgresql/15"""));
    }

    @AfterAll
    static void end() throws Exception {
        if (started != null) {
            started.end();
        }
    }

    private static DebianHosts hosts() {
        return Objects.requireNonNull(started);
    }

    /** Makes db1 a primary with one row, and db2 its standby. */
    private static void replicate(boolean rewindable) {
        for (String host : PAIR.values()) {
            hosts().sh(host, """
                    systemctl stop postgresql@15-main
                    rm -rf /etc/postgresql/15 /var/lib/postgresql/15 /var/tmp/postgres-*
                    tar -xf /root/new-cluster.tar""");
            if (rewindable) {
                hosts().sh(host, "pg_conftool set wal_log_hints on; pg_conftool set wal_keep_size 128MB");
            }
        }
        hosts().sh("db1", """
                pg_conftool set listen_addresses '*'
                echo 'host replication replicator 192.0.2.2/32 scram-sha-256' >>/etc/postgresql/15/main/pg_hba.conf
                pg_ctlcluster 15 main start""");
        sql("db1", "CREATE ROLE replicator REPLICATION LOGIN PASSWORD 'first'; CREATE TABLE t AS SELECT 'common' AS v");
        hosts().sh("db2", """
                rm -r %1$s
                runuser -u postgres -- pg_basebackup -d 'host=db1 user=replicator password=first' -D %1$s -R -c fast -N
                pg_ctlcluster 15 main start""".formatted(DATA));
        awaitSql("db2", "SELECT status FROM pg_stat_wal_receiver", "streaming");
    }

    private static String psql(String query) {
        return "runuser -u postgres -- psql -XAtqc \"%s\"".formatted(query);
    }

    private static String sql(String host, String query) {
        return hosts().sh(host, psql(query));
    }

    private static void awaitSql(String host, String query, String answer) {
        hosts().await(host, "%s | grep -x '%s'".formatted(psql(query), answer));
    }

    /** Describes all that a block could change on a PostgreSQL host. */
    private static String state(String host) {
        return hosts().sh(host, """
                pg_lsclusters; ls /var/lib/postgresql/15; ls /var/tmp | grep ^postgres- || :
                cat /etc/postgresql/15/main/*.conf %1$s/postgresql.auto.conf %1$s/postmaster.pid 2>/dev/null | cksum
                ls %1$s/*.signal %1$s/pg_replslot 2>/dev/null || :
                %2$s 2>/dev/null || :""".formatted(DATA, psql("SELECT rolname FROM pg_roles ORDER BY 1")));
    }

    private static PastedPage page(String text, String... values) {
        Map<String, String> all = new HashMap<>(Map.of("REPL_PASSWORD", "invented1"));
        for (int i = 0; i < values.length; i += 2) {
            all.put(values[i], values[i + 1]);
        }
        return new PastedPage(text, hosts(), PAIR, all);
    }

    private static PastedPage takeover(String name) {
        return page(PastedPage.shipped(name), "OLD_PRIMARY", "db1", "NEW_PRIMARY", "db2");
    }

    private static void assertFollows(String standby, String primary, String rows) {
        sql(primary, "INSERT INTO t VALUES ('later')");
        awaitSql(standby, "SELECT string_agg(v, ',' ORDER BY v) FROM t WHERE pg_is_in_recovery()", rows);
        assertThat(sql(primary, "SELECT slot_name, active FROM pg_replication_slots"))
                .isEqualTo("standby|t");
    }

    @Test
    void failover_withDebiansDefaults_endsWithOnePrimaryAlsoAfterReboots() {
        replicate(false);
        PastedPage page = takeover("postgres-failover");
        String healthy = state("db1") + state("db2");
        page.assertAllStop();
        assertThat(state("db1") + state("db2")).isEqualTo(healthy);

        hosts().sh("db1", CRASH);
        page.blocks("First five minutes")
                .forEach(block ->
                        assertThat(page.paste("db2", block).exit()).as(block).isZero());
        page.follow(page.blocks("Mitigate").getFirst());
        hosts().reboot("db1");
        assertThat(hosts().sh("db1", "systemctl start postgresql postgresql@15-main || :; pg_lsclusters -h"))
                .contains(" down ");

        assertThat(page.followAllAfterSlips(DebianPagesTest::state)).contains("No rewind is possible");
        hosts().reboot("db1");
        assertFollows("db1", "db2", "common,later");
    }

    @Test
    void changingBlocks_stopOnEveryWrongServer() {
        replicate(false);
        Map<String, String> swapped = Map.of(
                "PRIMARY",
                "db2",
                "STANDBY",
                "db1",
                "OLD_PRIMARY",
                "db2",
                "NEW_PRIMARY",
                "db1",
                "LOSER",
                "db2",
                "WINNER",
                "db1");
        assertThat(new WrongServers(hosts(), PAIR, List.of("db3"), swapped)
                        .assertAllStop(SiteKind.hosts, true, DebianPagesTest::state))
                .isGreaterThan(30);
    }

    @Test
    void failover_startsNoServerThatWasNotRewound() {
        replicate(true);
        hosts().sh("db1", CRASH);
        PastedPage page = takeover("postgres-failover");
        List<String> blocks = page.blocks("Mitigate");
        page.follow(blocks.subList(0, 2));
        page.assertStops("db1", blocks.getLast(), "second primary");
        page.follow(blocks.get(3));
        page.assertStops("db1", blocks.get(4), "no copy");

        assertThat(page.follow(blocks.subList(2, blocks.size())))
                .contains("pg_rewind: ")
                .doesNotContain("No rewind is possible");
        assertFollows("db1", "db2", "common,later");
    }

    @ParameterizedTest
    @CsvSource({"db1, db2, true", "db2, db1, true", "db1, db2, false"})
    void splitBrain_keepsTheWinnersRowsAndSavesTheLosers(String winner, String loser, boolean rewindable) {
        replicate(rewindable);
        PastedPage page = page(PastedPage.shipped("postgres-split-brain"), "WINNER", winner, "LOSER", loser);
        page.assertAllStop();
        sql("db2", "SELECT pg_promote()");
        PAIR.values().forEach(host -> sql(host, "INSERT INTO t VALUES ('from-%s')".formatted(host)));

        String printed = page.followAllAfterSlips(DebianPagesTest::state);
        assertThat(printed.contains("No rewind is possible")).as(printed).isEqualTo(!rewindable);
        assertFollows(loser, winner, "common,from-%s,later".formatted(winner));
        assertThat(hosts().sh(loser, "cat /var/tmp/postgres-*.sql")).contains("from-" + loser);
        assertThat(hosts().sh(loser, "grep -rl from-%s %s.before-*/base".formatted(loser, DATA)))
                .isNotEmpty();
        assertThat(sql(loser, "SHOW default_transaction_read_only")).isEqualTo("off");
    }

    @Test
    void switchover_thereAndBack_losesNothing() {
        replicate(false);
        PastedPage back = page(PastedPage.shipped("postgres-switchover"), "OLD_PRIMARY", "db2", "NEW_PRIMARY", "db1");
        back.assertStops("db2", back.blocks("Mitigate").getFirst(), "not the primary");
        sql("db1", "INSERT INTO t VALUES ('last')");
        takeover("postgres-switchover").followAllAfterSlips(DebianPagesTest::state);
        assertFollows("db1", "db2", "common,last,later");

        back.followAll();
        assertFollows("db2", "db1", "common,last,later,later");
        assertThat(sql("db2", "SELECT count(*) FROM pg_replication_slots")).isEqualTo("0");
    }

    @Test
    void switchover_promotesNoStandbyThatMissedTheShutdown() {
        replicate(false);
        hosts().sh("db1", CRASH);
        PastedPage page = takeover("postgres-switchover");
        page.assertStops("db2", page.blocks("Mitigate").get(1), "lacks the end");
        assertThat(sql("db2", "SELECT pg_is_in_recovery()")).isEqualTo("t");
    }

    @ParameterizedTest
    @CsvSource({"rm -r " + DATA, "rm " + DATA + "/global/pg_control"})
    void rebuild_replacesALostStandby(String loss) {
        replicate(false);
        PastedPage page = page(PastedPage.shipped("postgres-replica-rebuild"), "PRIMARY", "db1", "STANDBY", "db2");
        PastedPage swapped = page(PastedPage.shipped("postgres-replica-rebuild"), "PRIMARY", "db2", "STANDBY", "db1");
        String healthy = state("db1") + state("db2");
        swapped.assertAllStop();
        assertThat(state("db1") + state("db2")).isEqualTo(healthy);

        hosts().sh("db2", CRASH + "; " + loss);
        page.followAllAfterSlips(DebianPagesTest::state);
        assertFollows("db2", "db1", "common,later");
    }

    @Test
    void failoverOfADrillInTheEarlierFormat_canBePasted() {
        replicate(false);
        hosts().sh("db1", CRASH);
        String text = forHosts(Path.of("src/test/resources/muster/cli/paste/own-failover.yaml"));
        page(text, "OLD_PRIMARY", "db1", "NEW_PRIMARY", "db2").followAll();
        assertFollows("db1", "db2", "common,later");
    }

    private static String forHosts(Path file) {
        Drill drill = DrillReader.read(file).drill();
        return new PageAddresses(MEMBERS.keySet().stream()
                        .sorted()
                        .map("http://%s:2379"::formatted)
                        .toList())
                .fill(RunbookFile.of(drill, SiteKind.hosts, RunbookRecording.NONE));
    }

    private static PastedPage etcdPage(String drill, Map<String, String> values) {
        return new PastedPage(forHosts(Path.of("../drills/catalog", drill + ".yaml")), hosts(), MEMBERS, values);
    }

    private static String etcdState(String host) {
        return hosts().sh(host, "ls /var/lib/etcd /var/tmp; cksum /etc/default/etcd; systemctl show etcd -p MainPID");
    }

    @Test
    void etcdPages_replaceRestartAndCompactMembers() {
        MEMBERS.forEach((address, host) -> hosts().sh(host, """
                cat >>/etc/default/etcd <<END
                ETCD_LISTEN_PEER_URLS=http://%1$s:2380
                ETCD_INITIAL_ADVERTISE_PEER_URLS=http://%1$s:2380
                ETCD_LISTEN_CLIENT_URLS=http://%1$s:2379,http://127.0.0.1:2379
                ETCD_ADVERTISE_CLIENT_URLS=http://%1$s:2379
                ETCD_INITIAL_CLUSTER=db1=http://192.0.2.1:2380,db2=http://192.0.2.2:2380,db3=http://192.0.2.3:2380
                ETCD_DATA_DIR=/var/lib/etcd/%2$s
                ETCD_HEARTBEAT_INTERVAL=500
                ETCD_ELECTION_TIMEOUT=5000
                END
                systemctl start --no-block etcd""".formatted(address, host)));
        hosts().await("db2", "etcdctl put kept yes && etcdctl endpoint health --cluster");
        Map<String, String> roles = Map.of("MEMBER", "192.0.2.3", "SURVIVOR", "192.0.2.2");
        Map<String, String> values = new HashMap<>(roles);
        values.put("ETCDCTL_ENDPOINTS", "http://192.0.2.1:2379,http://192.0.2.2:2379,http://192.0.2.3:2379");
        assertThat(new WrongServers(hosts(), MEMBERS, List.of(), values)
                        .assertAllStop(SiteKind.hosts, false, DebianPagesTest::etcdState))
                .isGreaterThan(15);
        PastedPage replace = etcdPage("etcd-member-replace", roles);
        replace.assertStops("db3", replace.blocks("Mitigate").get(1), "is healthy");
        replace.assertStops("db2", replace.blocks("Mitigate").get(2), "still runs");

        hosts().sh("db3", "systemctl stop etcd; rm -r /var/lib/etcd/db3/member");
        hosts().await("db2", "etcdctl endpoint health");
        PastedPage restart = etcdPage("etcd-rolling-restart", Map.of("MEMBER", "192.0.2.2"));
        restart.assertStops("db2", restart.blocks("Mitigate").getLast(), "the quorum needs this server");
        PastedPage down = etcdPage("etcd-follower-kill", Map.of("MEMBER", "192.0.2.3"));
        down.assertStops("db3", down.blocks("Mitigate").getLast(), "no data here");
        replace.assertStops("db3", replace.blocks("Mitigate").get(3), "still a member");
        PastedPage byName = new PastedPage(
                forHosts(Path.of("../drills/catalog/etcd-member-replace.yaml")),
                hosts(),
                MEMBERS,
                Map.of("MEMBER", "db3", "SURVIVOR", "192.0.2.2"));
        byName.assertStops("db2", byName.blocks("Mitigate").get(2), "as it is written there");
        byName.assertStops("db3", byName.blocks("Mitigate").get(3), "still a member");
        replace.followAllAfterSlips(DebianPagesTest::etcdState);
        assertThat(hosts().sh("db3", "etcdctl get kept --print-value-only --consistency=s"))
                .isEqualTo("yes");

        restart.follow(restart.blocks("Mitigate").getLast());
        etcdPage("etcd-quota-full", Map.of()).followAll();
        etcdPage("etcd-slow-link", Map.of("NEW_LEADER", "192.0.2.1")).followAll();
        assertThat(hosts().sh("db1", "etcdctl endpoint status")).contains(", true, false, ");
        MEMBERS.values().forEach(host -> hosts().sh(host, "systemctl disable --now --no-block etcd"));
    }
}
