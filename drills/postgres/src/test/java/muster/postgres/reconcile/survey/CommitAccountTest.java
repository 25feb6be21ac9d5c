package muster.postgres.reconcile.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import muster.postgres.reconcile.PairNode;
import muster.postgres.reconcile.Programs;
import muster.postgres.reconcile.ReconcileListener;
import muster.postgres.reconcile.ReconcileStep;
import muster.postgres.reconcile.Reconciliation;
import muster.postgres.reconcile.ReconciliationTest;
import muster.postgres.reconcile.StepJournal;
import muster.postgres.reconcile.TestPair;
import muster.postgres.reconcile.salvage.AcknowledgementLookup;
import muster.postgres.reconcile.standby.StandbyVerification;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report says for each transaction in the losing server's WAL what became of its changes. */
@Tag("servers")
class CommitAccountTest {

    @TempDir
    private Path state;

    @Test
    void everyTransaction_isSavedOrNamedWithItsSize() throws Exception {
        try (TestPair pair = TestPair.start("wal_level = logical")) {
            pair.first()
                    .sql(
                            "CREATE TABLE t (id int PRIMARY KEY, v text)",
                            "INSERT INTO t VALUES (1, 'both'), (2, 'both')",
                            "CREATE TABLE emptied (id int PRIMARY KEY, v text)",
                            "INSERT INTO emptied VALUES (1, 'both'), (2, 'both')",
                            "CREATE UNLOGGED TABLE cache (id int PRIMARY KEY)",
                            "INSERT INTO cache VALUES (1)",
                            "CREATE SEQUENCE numbers",
                            "CREATE SEQUENCE down INCREMENT -1");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            assertThat(account(pair)).isEqualTo(new CommitAccount(0, 0, 0, 0, 0));

            pair.first()
                    .sql(
                            // In the end, these change nothing.
                            "INSERT INTO t VALUES (3, 'passing')",
                            "DELETE FROM t WHERE id = 3",
                            "CREATE TABLE passing AS SELECT 1 AS id",
                            "DROP TABLE passing",
                            "SELECT id FROM t WHERE id = 1 FOR UPDATE",
                            "SELECT nextval('numbers') FROM generate_series(1, 40)",
                            "SELECT nextval('down') FROM generate_series(1, 40)",
                            "INSERT INTO cache VALUES (2), (3)",
                            "COMMENT ON TABLE t IS 'kept'");
            assertThat(account(pair)).isEqualTo(new CommitAccount(2, 3, 0, 0, 4));
            assertThat(account(pair).describe()).isEqualTo("2 changed tables, 3 only definitions, 4 no logged row");

            pair.first()
                    .sql(
                            "SELECT pg_create_logical_replication_slot('reader', 'pgoutput')",
                            "SELECT pg_logical_emit_message(true, 'outbox', 'twelve bytes')",
                            "SELECT lo_from_bytea(4711, 'abc')",
                            "BEGIN; SAVEPOINT s; INSERT INTO t VALUES (4, 'open'), (5, 'open'); RELEASE s; PREPARE TRANSACTION 'order 7'",
                            "UPDATE emptied SET v = 'p1' WHERE id = 2");
            pair.second().sql("TRUNCATE emptied");

            try (StepJournal journal = pair.begin(state, "p2")) {
                List<Unsalvageable> lost = new ArrayList<>();
                ReconcileListener late = new ReconciliationTest.Silent() {
                    @Override
                    public void done(ReconcileStep step, String text) {
                        if (step == ReconcileStep.SALVAGE) {
                            pair.first().sql("INSERT INTO t VALUES (9, 'late')");
                        }
                    }
                };
                StandbyVerification verification = new Reconciliation(
                                pair.splitBrain(), PairNode.of(pair), AcknowledgementLookup.NOBODY, lost::addAll, late)
                        .run(journal);
                assertThat(verification.holds()).as(verification.toString()).isTrue();
                assertThat(lost)
                        .as("asked once")
                        .extracting(each -> each.sentence().replaceAll(" at 20\\S+| MD5 sum \\w+", ""))
                        .containsExactlyInAnyOrder(
                                "open prepared transaction: order 7: prepared on p1 with 2 rows, neither committed nor rolled back",
                                "logical replication slot: reader: only on p1, for the database muster by pgoutput",
                                "messages for logical decoding: 1 of p1: 12 bytes, from pg_logical_emit_message()",
                                "unlogged table: muster: public.cache: 3 rows (2 since the fork) on p1, 0 rows on p2",
                                "definition: muster: rows of the catalog pg_description: p1 and p2 differ",
                                "large object: muster: 4711: 3 bytes with the, only on p1");
                assertThat(journal.salvage().orElseThrow().lost()).containsExactlyInAnyOrderElementsOf(lost);
                Path folder = Path.of(journal.salvage().orElseThrow().folder(), "muster");
                assertThat(folder.resolve("conflicts.sql"))
                        .as("a row that the winner truncated")
                        .content()
                        .contains("INSERT INTO \"public\".\"emptied\"");
                Programs.run(
                        "psql",
                        "-X",
                        "-d",
                        pair.second().conninfo("muster") + " dbname=muster",
                        "-f",
                        folder.resolve("salvage.sql").toString());
            }
            assertThat(pair.second().ask("SELECT nextval('numbers') UNION ALL SELECT nextval('down')"))
                    .containsExactly("41", "-41");
            assertThat(pair.second().ask("SELECT id FROM t ORDER BY id")).containsExactly("1", "2", "9");
        }
    }

    private static CommitAccount account(TestPair pair) throws InterruptedException {
        return Objects.requireNonNull(pair.splitBrain()
                .inspect(_ -> {})
                .orElseThrow()
                .sides()
                .getFirst()
                .commits());
    }
}
