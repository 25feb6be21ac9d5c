package muster.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.command.TestCommand;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a PostgreSQL server rejoins after an absence: never as a second primary, and without losing the rows that only it had. */
@Tag("servers")
final class ServerRejoinTest {

    private static final Pattern KEPT = Pattern.compile("a copy of its former data is kept in (.*)");

    @TempDir
    static Path temp;

    private static Servers servers;

    private String primary = "";
    private String standby = "";
    private String third = "";

    @BeforeAll
    static void up() throws InterruptedException {
        servers = new Servers(temp.resolve("a lab"));
        Lab.up(temp.resolve("a lab"), new LabSpec(0, TimerProfile.STOCK, 3), true, text -> {});
        servers.sql("p1", "CREATE TABLE notes (id text PRIMARY KEY)");
    }

    @AfterAll
    static void down() throws InterruptedException {
        Lab.down(temp.resolve("a lab"), text -> {});
    }

    @BeforeEach
    void findRoles() throws InterruptedException {
        for (String server : List.of("p1", "p2", "p3")) {
            if (servers.sql(server, "SELECT pg_is_in_recovery()").equals("f")) {
                primary = server;
            } else {
                third = standby;
                standby = server;
            }
        }
    }

    @AfterEach
    void rejoinAll() throws InterruptedException {
        for (String server : List.of("p1", "p2", "p3")) {
            servers.does(server, "rejoin");
        }
        for (String server : List.of("p1", "p2", "p3")) {
            servers.does(server, "is-healthy");
        }
    }

    @Test
    void killedPrimary_withoutSuccessorRestartsAsPrimary() throws InterruptedException {
        servers.sql(primary, "INSERT INTO notes VALUES ('before the kill')");
        servers.does(primary, "kill");
        servers.does(primary, "rejoin");
        assertThat(servers.does(primary, "is-healthy")).contains("the only primary");
        assertThat(servers.sql(primary, "SELECT count(*) FROM notes WHERE id = 'before the kill'"))
                .isEqualTo("1");
        servers.does(standby, "rejoin");
        assertThat(servers.does(standby, "is-healthy")).contains("a standby that streams");
    }

    @Test
    void killedPrimary_rejoinsAsStandbyWithItsOwnSettings() throws InterruptedException {
        servers.sql(primary, "ALTER SYSTEM SET synchronous_standby_names = ''");
        servers.does(primary, "kill");
        servers.does(standby, "promote");
        servers.sql(standby, "ALTER SYSTEM SET primary_conninfo = 'host=nowhere'");
        servers.sql(standby, "INSERT INTO notes VALUES ('after the promotion')");

        String heal = servers.does(primary, "rejoin");

        assertThat(heal).contains("servers diverged at WAL location").contains("streams from " + standby);
        assertThat(servers.does(primary, "is-healthy")).contains("a standby that streams");
        assertThat(servers.sql(primary, "SHOW cluster_name")).isEqualTo(primary);
        assertThat(servers.sql(primary, "SHOW primary_conninfo"))
                .contains("application_name=" + primary)
                .doesNotContain("nowhere");
        assertThat(servers.sql(
                        primary, "SELECT string_agg(slot_name, ' ' ORDER BY slot_name) FROM pg_replication_slots"))
                .isEqualTo(others(primary));
        servers.sql(standby, "ALTER SYSTEM RESET primary_conninfo");
    }

    @Test
    void rowsOnlyOnTheOldPrimary_areInTheRetainedCopy() throws InterruptedException {
        FaultScripts scripts = isolate(primary);
        servers.sql(primary, "INSERT INTO notes VALUES ('only here')");
        servers.does(standby, "promote");
        servers.sql(standby, "INSERT INTO notes VALUES ('only there')");
        assertThat(servers.verb(primary, "is-healthy").out()).contains("is a primary, and so is " + standby);

        Shell.Result heal = servers.run(primary, scripts.recover());

        assertThat(heal.ok()).as(heal.toString()).isTrue();
        assertThat(servers.run(primary, scripts.verifyRecovered()).ok()).isTrue();
        assertThat(servers.sql(
                        primary, "SELECT string_agg(id, ',') FROM notes WHERE id IN ('only here', 'only there')"))
                .isEqualTo("only there");
        assertThat(readAlone(primary, kept(heal.out()))).contains("only here").doesNotContain("only there");
    }

    @Test
    void isolatedPromotedStandby_becomesTheOnlyPrimary() throws InterruptedException {
        FaultScripts scripts = isolate(standby);
        servers.does(standby, "promote");
        servers.sql(primary, "INSERT INTO notes VALUES ('on the old side')");

        Shell.Result heal = servers.run(standby, scripts.recover());

        assertThat(heal.ok()).as(heal.toString()).isTrue();
        assertThat(servers.run(standby, scripts.verifyRecovered()).describe()).contains("the only primary");
        assertThat(servers.does(primary, "is-healthy")).contains("a standby that streams");
        assertThat(readAlone(primary, kept(heal.out()))).contains("on the old side");
    }

    @Test
    void pausedPrimary_rejoinsAsStandbyAfterAPromotion() throws InterruptedException {
        Member member = member(primary);
        FaultScripts scripts = servers.site().scripts(new ResolvedFault.Pause(member));
        servers.run(primary, scripts.inject());
        servers.does(standby, "promote");
        assertThat(servers.run(primary, scripts.recover()).ok()).isTrue();
        assertThat(servers.does(primary, "is-healthy")).contains("a standby that streams");
    }

    @Test
    void failedRewind_fallsBackToANewCopy() throws InterruptedException {
        servers.does(primary, "kill");
        servers.does(standby, "promote");
        servers.run(primary, TestCommand.of("rm -f %s/pg_wal/0*".formatted(data(primary))));
        String heal = servers.does(primary, "rejoin");
        assertThat(heal).contains("pg_rewind refused").contains("streams from " + standby);
        assertThat(servers.does(primary, "is-healthy")).contains("a standby that streams");
    }

    @Test
    void interruptedRewind_isReplacedByANewCopy() throws InterruptedException {
        servers.does(primary, "kill");
        servers.does(standby, "promote");
        servers.run(primary, TestCommand.of(": >%s.half".formatted(data(primary))));
        assertThat(servers.verb(primary, "start").err()).contains("half rewound");
        String heal = servers.does(primary, "rejoin");
        assertThat(heal).doesNotContain("servers diverged").contains("streams from " + standby);
        assertThat(servers.does(primary, "is-healthy")).contains("a standby that streams");
        assertThat(servers.run(primary, TestCommand.of("[ -e %s.half ]".formatted(data(primary))))
                        .ok())
                .isFalse();
    }

    @Test
    void standbyWithoutData_isCopiedFromThePrimary() throws InterruptedException {
        servers.does(standby, "kill");
        servers.run(standby, TestCommand.of("rm -rf " + data(standby)));
        assertThat(servers.verb(standby, "is-healthy").ok()).isFalse();
        servers.does(standby, "rejoin");
        assertThat(servers.does(standby, "is-healthy")).contains("a standby that streams");
        assertThat(servers.sql(
                        primary,
                        "SELECT count(*) FROM pg_stat_replication WHERE application_name = '%s'".formatted(standby)))
                .isEqualTo("1");
    }

    @Test
    void rebuild_copiesThePrimaryAndUsesItsSlot() throws InterruptedException {
        FaultScripts scripts = servers.site().scripts(new ResolvedFault.LoseData(member(standby)));
        servers.sql(primary, "INSERT INTO notes VALUES ('before the loss')");
        assertThat(servers.run(standby, scripts.inject()).out()).contains("its data directory is gone");
        assertThat(servers.run(standby, scripts.verifyInjected()).describe()).contains("and it has no data directory");
        assertThat(servers.run(standby, scripts.verifyRecovered()).ok()).isFalse();
        servers.sql(primary, "INSERT INTO notes VALUES ('after the loss')");

        Shell.Result act = servers.run(standby, servers.site().script(new ResolvedAction.Rebuild(member(standby))));

        assertThat(act.ok()).as(act.toString()).isTrue();
        assertThat(act.out())
                .contains("streams from " + primary)
                .contains("system identifier %s and timeline"
                        .formatted(servers.sql(primary, "SELECT system_identifier FROM pg_control_system()")))
                .endsWith("as %s, its slot there is active\n".formatted(primary));
        assertThat(servers.run(standby, scripts.verifyInjected()).describe()).contains("a copy is in their place");
        assertThat(servers.run(standby, scripts.recover()).ok()).isTrue();
        assertThat(servers.run(standby, scripts.verifyRecovered()).ok()).isTrue();
        assertThat(servers.run(standby, scripts.verifyInjected()).ok()).isFalse();
        assertThat(servers.sql(standby, "SELECT count(*) FROM notes WHERE id LIKE '% the loss'"))
                .isEqualTo("2");
    }

    @Test
    void primaryDataLoss_withoutSuccessorRestoresTheData() throws InterruptedException {
        FaultScripts scripts = servers.site().scripts(new ResolvedFault.LoseData(member(primary)));
        servers.sql(primary, "INSERT INTO notes VALUES ('only at the primary')");
        servers.run(primary, scripts.inject());

        Shell.Result heal = servers.run(primary, scripts.recover());

        assertThat(heal.out()).contains("no other server is a primary: its data were put back");
        assertThat(servers.run(primary, scripts.verifyRecovered()).describe()).contains("the only primary");
        assertThat(servers.sql(primary, "SELECT count(*) FROM notes WHERE id = 'only at the primary'"))
                .isEqualTo("1");
    }

    @Test
    void primaryDataLoss_copiesTheDataFromTheSuccessor() throws InterruptedException {
        FaultScripts scripts = servers.site().scripts(new ResolvedFault.LoseData(member(primary)));
        servers.run(primary, scripts.inject());
        servers.does(standby, "promote");

        Shell.Result heal = servers.run(primary, scripts.recover());

        assertThat(heal.ok()).as(heal.toString()).isTrue();
        assertThat(heal.out()).contains("streams from " + standby).doesNotContain("put back");
        assertThat(servers.run(primary, scripts.verifyRecovered()).describe()).contains("its slot there is active");
    }

    @Test
    void thirdServer_followsTheNewPrimary() throws InterruptedException {
        servers.does(primary, "kill");
        boolean further = servers.sql(standby, "SELECT pg_last_wal_receive_lsn() >= '%s'".formatted(received(third)))
                .equals("t");
        String next = further ? standby : third;
        String last = further ? third : standby;
        servers.does(next, "promote");
        assertThat(servers.does(last, "follow " + next)).isEqualTo("%s: streams from %s\n".formatted(last, next));
        assertThat(servers.verb(next, "follow " + last).err()).contains("does not answer as a standby");
    }

    @Test
    void standbyThatDoesNotAnswerYet_isPromotedOnceItDoes() throws Exception {
        servers.does(primary, "kill");
        servers.does(standby, "pause");
        CompletableFuture<Shell.Result> promotion = CompletableFuture.supplyAsync(() -> promote(standby));
        try {
            // Longer than one question may take.
            assertThat(promotion
                            .copy()
                            .completeOnTimeout(null, 3, TimeUnit.SECONDS)
                            .get())
                    .isNull();
        } finally {
            servers.run(standby, TestCommand.of("kill -CONT -1"));
        }
        assertThat(promotion.get().out()).contains(standby + ": promoted");
    }

    private static Shell.Result promote(String server) {
        try {
            return servers.verb(server, "promote");
        } catch (InterruptedException e) {
            throw new CompletionException(e);
        }
    }

    @Test
    void twoPrimariesOnOneTimeline_needAnOperatorsDecision() throws InterruptedException {
        servers.does(standby, "terminate");
        servers.run(standby, TestCommand.of("rm %s/standby.signal".formatted(data(standby))));
        servers.does(standby, "start");
        try {
            Shell.Result heal = servers.verb(primary, "rejoin");
            assertThat(heal.ok()).isFalse();
            assertThat(heal.err())
                    .contains(standby + " is a primary of timeline")
                    .contains("choose the winner");
            assertThat(servers.verb(primary, "is-healthy").out()).contains("is a primary, and so is " + standby);
        } finally {
            servers.does(standby, "rebuild");
        }
    }

    private static String received(String server) throws InterruptedException {
        return servers.sql(server, "SELECT pg_last_wal_receive_lsn()");
    }

    private FaultScripts isolate(String server) throws InterruptedException {
        FaultScripts scripts =
                servers.site().scripts(new ResolvedFault.Impair(member(server), CutScope.PEERS, Direction.BOTH));
        assertThat(servers.run(server, scripts.inject()).ok()).isTrue();
        return scripts;
    }

    private static Member member(String server) {
        return servers.site().members().stream()
                .filter(member -> member.name().equals(server))
                .findFirst()
                .orElseThrow();
    }

    private static String others(String server) {
        return String.join(
                " ",
                List.of("p1", "p2", "p3").stream()
                        .filter(other -> !other.equals(server))
                        .toList());
    }

    private static String data(String server) {
        return ShellCommand.quote(servers.lab().folder().data(server).toString());
    }

    private static Path kept(String heal) {
        Matcher matcher = KEPT.matcher(heal);
        assertThat(matcher.find()).as(heal).isTrue();
        return Path.of(matcher.group(1));
    }

    /** Reads the notes of a retained copy with a single-user server process. */
    private static String readAlone(String server, Path copy) throws InterruptedException {
        Shell.Result result = servers.run(server, TestCommand.of("""
                lab=%3$s
                . "$lab/identity.sh"
                rm -f %1$s/standby.signal
                echo 'SELECT id FROM notes' | as_server %2$s/postgres --single -D %1$s muster
                """.formatted(
                        ShellCommand.quote(copy.toString()),
                        PostgresFolder.require().path(),
                        ShellCommand.quote(servers.lab().folder().path().toString()))));
        assertThat(result.ok()).as(result.toString()).isTrue();
        return result.out();
    }

    @Test
    void formerVerbs_workLikeTheirNewNames() throws InterruptedException {
        assertThat(servers.does(primary, "well")).isEqualTo(servers.does(primary, "is-healthy"));
        assertThat(servers.does(primary, "plain")).isEqualTo(servers.does(primary, "is-unconfigured"));
        assertThat(servers.does(primary, "remains-end")).isEqualTo(servers.does(primary, "stop-serving-copy"));
    }
}
