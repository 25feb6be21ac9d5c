package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.engine.member.Member;
import muster.postgres.wal.LastCheckpoint;
import org.junit.jupiter.api.Test;

/** The conclusions from combinations of answers. */
class PostgresDiagnosisTest {

    private static final String A = "10.0.0.1";
    private static final String B = "10.0.0.2";
    private static final String C = "10.0.0.3";

    private static List<PostgresFinding> diagnose(ServerReply... replies) {
        return diagnose(new ForkWal.Retained(new LastCheckpoint(800, 700)), replies);
    }

    private static List<PostgresFinding> diagnose(ForkWal wal, ServerReply... replies) {
        return PostgresDiagnosis.of(new ClusterView(List.of(replies)), "ann", OperatorCommands.hosts(), (_, _) -> wal);
    }

    private static String tolerates(ServerReply... replies) {
        return new PostgresStatusText(new ClusterView(List.of(replies)), diagnose(replies), "").tolerates();
    }

    private static String lastResort(PostgresFinding finding) {
        return Objects.requireNonNull(finding.lastResort()).command();
    }

    private static PostgresFinding only(ServerReply... replies) {
        List<PostgresFinding> findings = diagnose(replies);
        assertThat(findings).hasSize(1);
        return findings.getFirst();
    }

    @Test
    void silentStandbyWithStream_isNotDown() {
        ServerReply silent = TestReply.failed(B, Reachability.NO_ANSWER, "no answer within 1000 ms");
        ServerReply primary = TestReply.primary(A).streamingTo(B).answer();

        PostgresFinding finding = only(primary, silent);

        assertThat(finding.kind()).isEqualTo(PostgresFinding.Kind.NOT_ASKED);
        assertThat(finding.message()).contains("10.0.0.2:5432 runs, because 10.0.0.1:5432 streams to it");
        assertThat(tolerates(primary, silent)).contains("the loss of 10.0.0.1:5432, if 10.0.0.2:5432 is promoted");
        assertThat(only(TestReply.primary(A).answer(), silent).kind()).isEqualTo(PostgresFinding.Kind.SERVER_DOWN);
    }

    @Test
    void streamOnLoopback_doesNotProveThatASilentServerRuns() {
        PostgresFinding finding = only(
                TestReply.primary("127.0.0.1").streamingTo("127.0.0.1").answer(),
                TestReply.failed("127.0.0.1", Reachability.NO_ANSWER, "Connection refused"));

        assertThat(finding.kind()).isEqualTo(PostgresFinding.Kind.SERVER_DOWN);
        assertThat(finding.next()).isEqualTo("sudo systemctl start postgresql");
    }

    @Test
    void missingPrimary_isReportedOnlyIfNoServerMayBeIt() {
        ServerReply standby = TestReply.standby(B, A).answer();
        ServerReply alone = TestReply.standby(B, A).withoutStream().answer();

        assertThat(only(standby, TestReply.failed(A, Reachability.LOGIN_REFUSED, "no"))
                        .kind())
                .isEqualTo(PostgresFinding.Kind.LOGIN_REFUSED);
        assertThat(only(standby).next())
                .isEqualTo("muster status --servers postgresql://10.0.0.2:5432/app,postgresql://10.0.0.1:5432");
        assertThat(diagnose(alone, TestReply.failed(A, Reachability.NO_ANSWER, "refused")))
                .extracting(PostgresFinding::kind, PostgresFinding::next)
                .containsExactly(
                        tuple(PostgresFinding.Kind.NO_PRIMARY, "ssh 10.0.0.1 sudo systemctl start postgresql"),
                        tuple(PostgresFinding.Kind.SERVER_DOWN, "ssh 10.0.0.1 sudo systemctl start postgresql"));
        assertThat(diagnose(alone, TestReply.failed(A, Reachability.NOT_READY, "starting up")))
                .extracting(PostgresFinding::kind)
                .containsExactly(PostgresFinding.Kind.NO_PRIMARY);
        assertThat(lastResort(only(
                        alone,
                        TestReply.standby(C, A).withoutStream().written(2000).answer())))
                .startsWith("psql postgresql://postgres@10.0.0.3:5432/app -c 'SELECT pg_promote()");
    }

    @Test
    void timeOut_isNoStoppedServer() {
        PostgresFinding finding = only(
                TestReply.standby(B, A).answer(),
                TestReply.failed(A, Reachability.NO_ANSWER, "no answer within 1000 ms"));

        assertThat(finding.message())
                .contains("may be stopped, frozen, overloaded", "10.0.0.2:5432 still has a stream from it");
        assertThat(finding.next()).isEqualTo("ssh 10.0.0.1 ps u -C postgres -C postmaster");
    }

    @Test
    void newerTimelineOfAServerThatWasNotAsked_isASplitBrain() {
        PostgresFinding finding = only(
                TestReply.primary(A).answer(),
                TestReply.standby(B, C).on(2, 500).answer());

        assertThat(finding.kind()).isEqualTo(PostgresFinding.Kind.SPLIT_BRAIN);
        assertThat(finding.message()).contains("10.0.0.2:5432 streams the newer timeline 2 from 10.0.0.3:5432");
        assertThat(finding.next()).contains("postgresql://10.0.0.3:5432");
    }

    @Test
    void standbyPastTheFork_isRewoundOnlyThen() {
        ServerReply primary = TestReply.primary(A).on(2, 900).answer();

        PostgresFinding past =
                only(primary, TestReply.standby(B, A).withoutStream().answer());
        PostgresFinding before = only(
                primary, TestReply.standby(B, A).withoutStream().written(900).answer());

        assertThat(past.kind()).isEqualTo(PostgresFinding.Kind.DIVERGED_STANDBY);
        assertThat(past.message()).contains("has 100 B of WAL past 0/384 on timeline 1");
        assertThat(past.next()).contains("pg_waldump -r Transaction -p /data/pg_wal -t 1 -s 0/384");
        assertThat(lastResort(past))
                .isEqualTo("stop 10.0.0.2:5432, then run on its host, as the server's user: pg_rewind -R -D /data"
                        + " --source-server 'host=10.0.0.1 port=5432 user=postgres dbname=postgres'");
        assertThat(before.kind()).isEqualTo(PostgresFinding.Kind.ZOMBIE_STANDBY);
    }

    @Test
    void standbyPastTheFork_isRebuiltIfItsOrThePrimarysWalIsRemoved() {
        ServerReply standby = TestReply.standby(B, A).withoutStream().answer();
        ServerReply primary = TestReply.primary(A).on(2, 900).answer();
        ServerReply forgetful = TestReply.primary(A).on(2, 900).oldest(800).answer();
        String copy = "stop 10.0.0.2:5432, move its data directory away, then run on its host, as the server's user:"
                + " pg_basebackup -R -c fast -D /data -d 'host=10.0.0.1 port=5432 user=postgres'";

        PostgresFinding removed =
                diagnose(new ForkWal.Removed(), primary, standby).getFirst();
        PostgresFinding unknown =
                diagnose(new ForkWal.Unknown("not allowed"), primary, standby).getFirst();

        assertThat(removed.message())
                .endsWith("can follow only after a new copy of the data, not pg_rewind: 10.0.0.2:5432 has removed"
                        + " its WAL since the last checkpoint before the fork");
        assertThat(lastResort(removed)).isEqualTo(copy);
        assertThat(lastResort(diagnose(forgetful, standby).getFirst())).isEqualTo(copy);
        assertThat(unknown.message()).endsWith("if pg_rewind refuses (not checked: not allowed)");
        assertThat(lastResort(unknown)).contains("pg_rewind -R").endsWith("; if it refuses: " + copy);
    }

    @Test
    void fencedPrimary_isRewoundOnlyIfThatHelps() {
        ServerReply kept = TestReply.primary(A).on(2, 900).answer();
        ServerReply fenced = TestReply.primary(B).readOnly().answer();
        ServerReply sameTimeline = TestReply.primary(A).answer();

        assertThat(lastResort(diagnose(kept, fenced).getFirst()))
                .startsWith("stop 10.0.0.2:5432, then run")
                .contains("pg_rewind");
        assertThat(lastResort(diagnose(new ForkWal.Removed(), kept, fenced).getFirst()))
                .contains("pg_basebackup")
                .doesNotContain("pg_rewind");
        assertThat(lastResort(diagnose(sameTimeline, fenced).getFirst()))
                .contains("pg_basebackup")
                .doesNotContain("pg_rewind");
    }

    @Test
    void waitingCommits_firstNeedTheirStandby() {
        ServerReply primary = TestReply.primary(A).waitingFor("b").answer();

        assertThat(diagnose(primary, TestReply.failed(B, Reachability.NO_ANSWER, "refused")))
                .extracting(PostgresFinding::next)
                .satisfiesExactly(
                        step -> assertThat(step)
                                .contains("FROM pg_stat_replication")
                                .doesNotContain("ALTER"),
                        step -> assertThat(step).isEqualTo("ssh 10.0.0.2 sudo systemctl start postgresql"));
        assertThat(lastResort(only(primary)))
                .isEqualTo("psql postgresql://postgres@10.0.0.1:5432/app"
                        + " -c \"ALTER SYSTEM SET synchronous_standby_names = ''\" -c 'SELECT pg_reload_conf()'");
    }

    @Test
    void slotOfAStandbyThatIsDown_isNotDropped() {
        ServerReply primary = TestReply.primary(A)
                .with(new ServerFacts.Slot("b", false, "extended", 70_000_000, true, false, false))
                .answer();

        assertThat(diagnose(primary, TestReply.failed(B, Reachability.NO_ANSWER, "refused")))
                .extracting(PostgresFinding::kind, PostgresFinding::next)
                .containsExactly(
                        tuple(PostgresFinding.Kind.SERVER_DOWN, "ssh 10.0.0.2 sudo systemctl start postgresql"),
                        tuple(PostgresFinding.Kind.WAL_RETAINED, null));
        assertThat(only(primary).next()).doesNotContain("drop");
        assertThat(lastResort(only(primary))).contains("pg_drop_replication_slot");
    }

    @Test
    void transactionIdAge_isANoteAndLaterAProblem() {
        assertThat(diagnose(TestReply.primary(A).withTransactionAge(210_000_000).answer()))
                .isEmpty();
        assertThat(only(TestReply.primary(A).withTransactionAge(500_000_000).answer()))
                .satisfies(finding -> {
                    assertThat(finding.kind()).isEqualTo(PostgresFinding.Kind.NEAR_LIMIT);
                    assertThat(finding.message()).contains("shop", "500000000", "2144483647");
                });
        assertThat(only(TestReply.primary(A).withTransactionAge(1_700_000_000).answer())
                        .kind())
                .isEqualTo(PostgresFinding.Kind.WRAPAROUND);
    }

    @Test
    void readOnlyPrimary_staysFencedWhileAnotherServerIsSilent() {
        assertThat(diagnose(
                        TestReply.primary(A).readOnly().answer(),
                        TestReply.failed(B, Reachability.NO_ANSWER, "no answer")))
                .first()
                .extracting(PostgresFinding::kind, PostgresFinding::next)
                .containsExactly(PostgresFinding.Kind.READ_ONLY, null);
    }

    @Test
    void restart_usesTheWayOfTheServersPackage() {
        Member server = TestReply.primary(A).answer().server();

        assertThat(Stream.of("/var/lib/postgresql/15/main", "/var/lib/pgsql/16/data", "/srv/my data"))
                .map(folder -> OperatorCommands.hosts()
                        .restart(server, folder, "/opt/bin")
                        .text())
                .satisfiesExactly(
                        step -> assertThat(step).isEqualTo("ssh 10.0.0.1 sudo pg_ctlcluster 15 main restart"),
                        step -> assertThat(step).isEqualTo("ssh 10.0.0.1 sudo systemctl restart postgresql-16"),
                        step -> assertThat(step).contains("/opt/bin/pg_ctl restart -D '/srv/my data'"));
    }

    @Test
    void namesFromServers_cannotLeaveTheirQuotes() {
        ServerFacts.Slot slot =
                new ServerFacts.Slot("a'); DROP TABLE t; --$(id)", false, "extended", 70_000_000, true, false, false);

        assertThat(only(TestReply.primary(A).with(slot).answer()).next())
                .isEqualTo(
                        "psql postgresql://postgres@10.0.0.1:5432/app"
                                + " -c 'SELECT * FROM pg_replication_slots WHERE slot_name = '\\''a'\\'''\\''); DROP TABLE t; --$(id)'\\''' -x");
    }
}
