package muster.postgres.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import muster.engine.error.FakeError;
import muster.engine.error.UserException;
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.survey.SplitBrainReport;
import muster.postgres.reconcile.survey.Unsalvageable;
import muster.postgres.reconcile.survey.Unsalvageable.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every commit in the losing server's log is salvaged, or its loss is accepted explicitly. */
@Tag("servers")
class LostCommitsTest {

    private static final String WAITING = "FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

    @TempDir
    private Path state;

    @Test
    void commitWaitingForAStandby_isSalvaged() throws Exception {
        try (TestPair pair = ReconciliationTest.split()) {
            pair.first().sql("ALTER SYSTEM SET synchronous_standby_names = 'p2'", "SELECT pg_reload_conf()");
            Thread client = Thread.ofVirtual().start(() -> {
                try (Connection connection = pair.first().connect("muster");
                        Statement statement = connection.createStatement()) {
                    statement.execute("INSERT INTO t VALUES (9500, 'waits')");
                } catch (SQLException _) {
                    // The server is stopped while the statement waits.
                }
            });
            TestPair.await(() -> pair.first().ask("SELECT 1 " + WAITING).size() == 1);
            assertThat(pair.first().ask("SELECT id FROM t WHERE id = 9500")).isEmpty();

            SplitBrainReport findings = pair.splitBrain().inspect(_ -> {}).orElseThrow();
            assertThat(lostWith(findings, "p1")).containsExactly(Kind.WAITING_COMMIT);
            assertThat(lostWith(findings, "p2")).isEmpty();

            try (StepJournal journal = pair.begin(state, "p2")) {
                StandbyVerification verification =
                        ReconciliationTest.reconciliation(pair).run(journal);
                assertThat(verification.holds()).as(verification.toString()).isTrue();
                assertThat(salvaged(journal)).contains("VALUES ('9500', 'waits')");
            }
            client.join();
        }
    }

    @Test
    void preparedTransaction_isLostOnlyWithConsent() throws Exception {
        try (TestPair pair = ReconciliationTest.split()) {
            pair.first()
                    .sql(
                            "BEGIN; INSERT INTO t VALUES (9600, 'done'); PREPARE TRANSACTION 'ended'",
                            "COMMIT PREPARED 'ended'",
                            "BEGIN; INSERT INTO t VALUES (9602, 'undone'); PREPARE TRANSACTION 'undone'",
                            "ROLLBACK PREPARED 'undone'",
                            "BEGIN; INSERT INTO t VALUES (9601, 'open'); PREPARE TRANSACTION 'order 7'");
            try (StepJournal journal = pair.begin(state, "p2")) {
                assertThatThrownBy(() -> ReconciliationTest.reconciliation(pair, lost -> {
                                    throw new UserException(
                                            FakeError.FAILED.with(
                                                    lost.getFirst().sentence()),
                                            "");
                                })
                                .run(journal))
                        .hasMessageStartingWith("open prepared transaction: order 7: prepared on p1 at 20");
                assertThat(salvaged(journal)).contains("'9600'", "--   - open prepared transaction: order 7");
                assertThat(pair.first().ask("SELECT pg_is_in_recovery()")).containsExactly("f");

                List<Unsalvageable> given = new ArrayList<>();
                StandbyVerification verification =
                        ReconciliationTest.reconciliation(pair, given::addAll).run(journal);
                assertThat(verification.holds()).as(verification.toString()).isTrue();
                assertThat(given).extracting(Unsalvageable::name).containsExactly("order 7");
                assertThat(journal.salvage().orElseThrow().lost()).isEqualTo(given);
                assertThat(Path.of(journal.done(ReconcileStep.KEEP).orElseThrow()))
                        .isDirectory();
            }
        }
    }

    /** The rows were written before the fork, so the log after the fork does not contain them. */
    @Test
    void transactionPreparedBeforeTheFork_isSalvaged() throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE TABLE t (id int PRIMARY KEY, words text)",
                            "BEGIN; INSERT INTO t VALUES (1, 'early'); PREPARE TRANSACTION 'early'");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            pair.first().sql("COMMIT PREPARED 'early'");
            pair.second().sql("ROLLBACK PREPARED 'early'");
            try (StepJournal journal = pair.begin(state, "p2")) {
                ReconciliationTest.reconciliation(pair).run(journal);
                assertThat(journal.salvage().orElseThrow().rows()).isOne();
            }
        }
    }

    @Test
    void unsalvageableChanges_areReportedForTheirServer() throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE TABLE log (line text)",
                            "CREATE TABLE quiet (line text)",
                            "CREATE TABLE pay (id int PRIMARY KEY)",
                            "CREATE TABLE emptied (line text)",
                            "INSERT INTO emptied VALUES ('base')",
                            "CREATE TYPE state AS ENUM ('new')",
                            "CREATE SEQUENCE numbers");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            pair.second().sql("ALTER TABLE pay ADD note text", "INSERT INTO quiet VALUES ('only p2')");
            pair.first().sql("SELECT nextval('numbers')", "CREATE TEMP TABLE passing (id int)", "ANALYZE");
            assertThat(names(pair))
                    .as("nothing was committed on p1 that could be lost")
                    .isEmpty();

            pair.first()
                    .sql(
                            "INSERT INTO log VALUES ('only p1')",
                            "INSERT INTO pay VALUES (1)",
                            "ALTER TYPE state ADD VALUE 'paid'",
                            "COMMENT ON TABLE log IS 'kept'",
                            "CREATE TABLE born AS SELECT 1 AS id",
                            "SELECT lo_from_bytea(4711, 'abc')",
                            "TRUNCATE emptied");
            assertThat(names(pair))
                    .contains(
                            "public.log",
                            "public.pay",
                            "type public.state",
                            "rows of the catalog pg_description",
                            "public.born",
                            "public.emptied",
                            "4711")
                    .doesNotContain("public.numbers");
        }
    }

    @Test
    void generatedKeyColumns_areSalvaged() throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE TABLE url (tenant int, url text, h text GENERATED ALWAYS AS (md5(url)) STORED, hits int,"
                                    + " PRIMARY KEY (tenant, h))",
                            "INSERT INTO url (tenant, url, hits) SELECT 1, 'base' || i, 0 FROM generate_series(1, 3000) i",
                            "CREATE TABLE alone (url text, h text GENERATED ALWAYS AS (md5(url)) STORED PRIMARY KEY)");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            pair.first()
                    .sql(
                            "INSERT INTO url (tenant, url, hits) SELECT 1, 'new' || i, 7 FROM generate_series(1, 1500) i",
                            "UPDATE url SET hits = 99 WHERE url = 'base2'",
                            "DELETE FROM url WHERE url = 'base3'",
                            "INSERT INTO alone VALUES ('new')");
            try (StepJournal journal = pair.begin(state, "p2")) {
                ReconciliationTest.reconciliation(pair).run(journal);
                assertThat(journal.salvage().orElseThrow().rows()).isEqualTo(1503);
                assertThat(apply(pair, journal).exit()).isZero();
            }
            assertThat(
                            pair.second()
                                    .ask(
                                            "SELECT concat_ws(' ', count(*), sum(hits), count(*) FILTER (WHERE url = 'base3')) FROM url"))
                    .containsExactly("4499 10599 0");
            assertThat(pair.second().ask("SELECT url FROM alone")).containsExactly("new");
        }
    }

    /** "a.b"."c" and a."b.c" look the same without quotes, and a column can have the name of our alias for the whole row. */
    @Test
    void similarTableAndColumnNames_areDistinguished() throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE SCHEMA \"a.b\"",
                            "CREATE SCHEMA a",
                            "CREATE TABLE \"a.b\".c (id int PRIMARY KEY, v text)",
                            "CREATE TABLE a.\"b.c\" (id int PRIMARY KEY, v text)",
                            "CREATE TABLE odd (id int PRIMARY KEY, \"muster row\" text, v text)",
                            "INSERT INTO odd VALUES (1, 'same', 'old')");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            pair.first()
                    .sql(
                            "INSERT INTO \"a.b\".c VALUES (1, 'one')",
                            "INSERT INTO a.\"b.c\" VALUES (1, 'other')",
                            "UPDATE odd SET v = 'new'");
            try (StepJournal journal = pair.begin(state, "p2")) {
                ReconciliationTest.reconciliation(pair).run(journal);
                assertThat(apply(pair, journal).exit()).isZero();
                try (var files =
                        Files.list(Path.of(journal.salvage().orElseThrow().folder(), "muster"))) {
                    assertThat(files.filter(file -> file.toString().endsWith(".csv")))
                            .hasSize(3);
                }
            }
            assertThat(
                            pair.second()
                                    .ask(
                                            "SELECT v FROM \"a.b\".c UNION ALL SELECT v FROM a.\"b.c\" UNION ALL SELECT v FROM odd"))
                    .containsExactly("one", "other", "new");
        }
    }

    @Test
    void salvageScript_stopsAtAnErrorAndKeepsTheWinnersRows() throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE TABLE customer (id int PRIMARY KEY)",
                            "CREATE TABLE invoice (id int PRIMARY KEY, customer int REFERENCES customer ON DELETE CASCADE)",
                            "CREATE TABLE checked (id int PRIMARY KEY, v int)",
                            "INSERT INTO customer VALUES (1), (2)");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            pair.first().sql("DELETE FROM customer WHERE id = 2", "INSERT INTO customer VALUES (3)");
            pair.second().sql("INSERT INTO invoice VALUES (50, 2)");
            try (StepJournal journal = pair.begin(state, "p2")) {
                ReconciliationTest.reconciliation(pair).run(journal);
                assertThat(journal.salvage().orElseThrow().conflicts()).isOne();
                assertThat(apply(pair, journal).exit()).isZero();
                assertThat(pair.second().ask("SELECT id FROM invoice")).containsExactly("50");
                assertThat(pair.second().ask("SELECT id FROM customer ORDER BY id"))
                        .containsExactly("1", "2", "3");

                pair.second().sql("DELETE FROM customer WHERE id = 3", "ALTER TABLE customer ADD CHECK (id < 3)");
                Programs.Ended ended = apply(pair, journal);
                assertThat(ended.exit()).isEqualTo(3);
                assertThat(ended.err()).contains("violates check constraint");
                assertThat(ended.out()).doesNotContain("COMMIT", "ROLLBACK");
            }
        }
    }

    @Test
    void salvageScript_failsOnAUniqueViolation() throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE TABLE users (id int PRIMARY KEY, email text UNIQUE)",
                            "CREATE TABLE todo (id int PRIMARY KEY, place int UNIQUE DEFERRABLE INITIALLY DEFERRED)");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            pair.first().sql("INSERT INTO todo VALUES (1, 1)");
            try (StepJournal journal = pair.begin(state, "p2")) {
                pair.first().sql("INSERT INTO users VALUES (1, 'ann@x')");
                ReconciliationTest.reconciliation(pair).run(journal);
                // The comparison could not know this row.
                pair.second().sql("INSERT INTO users VALUES (2, 'ann@x')");
                Programs.Ended ended = apply(pair, journal);
                assertThat(ended.exit()).isEqualTo(3);
                assertThat(ended.err()).contains("users_email_key");

                pair.second().sql("DELETE FROM users");
                assertThat(apply(pair, journal).exit()).isZero();
                assertThat(pair.second().ask("SELECT id FROM users UNION ALL SELECT id FROM todo"))
                        .containsExactly("1", "1");
            }
        }
    }

    private static Programs.Ended apply(TestPair pair, StepJournal journal) {
        return Programs.attempt(
                "psql",
                "-X",
                "-d",
                pair.second().conninfo("muster") + " dbname=muster",
                "-f",
                Path.of(journal.salvage().orElseThrow().folder(), "muster/salvage.sql")
                        .toString());
    }

    private static String salvaged(StepJournal journal) throws Exception {
        Path folder = Path.of(journal.salvage().orElseThrow().folder());
        return Files.readString(folder.resolve("muster/salvage.sql"));
    }

    private static List<Kind> lostWith(SplitBrainReport findings, String server) {
        return findings.unsalvageable().stream()
                .filter(each -> each.lostWith(server))
                .map(Unsalvageable::kind)
                .toList();
    }

    private static List<String> names(TestPair pair) throws InterruptedException {
        return pair.splitBrain().inspect(_ -> {}).orElseThrow().unsalvageable().stream()
                .filter(each -> each.lostWith("p1"))
                .map(Unsalvageable::name)
                .toList();
    }
}
