package muster.postgres.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import muster.checker.verdict.VerdictKind;
import muster.postgres.reconcile.salvage.AcknowledgementLookup;
import muster.postgres.reconcile.salvage.SalvageReport;
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.survey.Unsalvageable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("servers")
public class ReconciliationTest {

    @TempDir
    private Path state;

    @Test
    void losersRows_areSalvagedAndCanBeAppliedToTheWinner() throws Exception {
        try (TestPair pair = split()) {
            Reconciliation reconciliation = new Reconciliation(
                    pair.splitBrain(),
                    PairNode.of(pair),
                    (table, row) -> table.equals("public.t") && "9001".equals(row.get("id"))
                            ? Optional.of("client 3, acknowledged")
                            : Optional.empty(),
                    ReconciliationTest::nothingMayBeLost,
                    new Silent());
            try (StepJournal journal = pair.begin(state, "p2")) {
                StandbyVerification verification = reconciliation.run(journal);

                assertThat(verification.proofs()).allMatch(proof -> proof.result() == VerdictKind.HOLDS);
                assertThat(journal.done(ReconcileStep.RETURN).orElseThrow())
                        .startsWith("pg_rewind: ")
                        .contains("Done!");
                SalvageReport salvage = journal.salvage().orElseThrow();
                assertThat(salvage.rows()).isEqualTo(5);
                assertThat(salvage.conflicts()).isEqualTo(1);
                assertThat(salvage.acknowledged()).isEqualTo(1);
                Path folder = Path.of(salvage.folder());
                List<String> csv = Files.readAllLines(folder.resolve("muster/public.t.csv"));
                assertThat(csv.getFirst())
                        .isEqualTo(
                                "muster_change,muster_key,muster_transaction,muster_committed,muster_client_outcome,id,words,muster_told");
                assertThat(csv)
                        .filteredOn(line -> line.startsWith("only here,9001,"))
                        .singleElement()
                        .asString()
                        .matches(
                                "only here,9001,\\d+,20\\d\\d-.*Z,\"client 3, acknowledged\",9001,\"it's \"\"only\"\" p1\",\"client 3, acknowledged\"");
                assertThat(csv)
                        .filteredOn(line -> line.startsWith("deleted here,4,"))
                        .singleElement()
                        .asString()
                        .matches("deleted here,4,\\d+,20\\d\\d-.*Z,\"\",4,w4,\"\"");
                assertThat(pair.first().ask("SELECT id FROM t WHERE id > 9000 ORDER BY id"))
                        .containsExactly("9003");
                Set<String> before = new TreeSet<>(pair.second().ask("SELECT t::text FROM t"));
                Programs.run(
                        "psql",
                        "-X",
                        "-v",
                        "ON_ERROR_STOP=1",
                        "-d",
                        pair.second().conninfo("muster") + " dbname=muster",
                        "-f",
                        folder.resolve("muster/salvage.sql").toString());
                Set<String> after = new TreeSet<>(pair.second().ask("SELECT t::text FROM t"));
                assertThat(after)
                        .contains("(9001,\"it's \"\"only\"\" p1\")", "(9002,)", "(1,\"p1 was here\")")
                        .doesNotContain("(4,w4)");
                assertThat(after).hasSize(before.size() + 1);
                assertThat(StepJournal.unfinished(state)).isEmpty();
            }
        }
    }

    @Test
    void olderTimeline_canWin() throws Exception {
        try (TestPair pair = split();
                StepJournal journal = pair.begin(state, "p1")) {
            StandbyVerification verification = reconciliation(pair).run(journal);

            assertThat(verification.holds()).as(verification.toString()).isTrue();
            assertThat(pair.second().ask("SELECT id FROM t WHERE id > 9000 ORDER BY id"))
                    .containsExactly("9001", "9002");
        }
    }

    @Test
    void commitsAfterTheSalvage_areSalvagedToo() throws Exception {
        try (TestPair pair = split();
                StepJournal journal = pair.begin(state, "p2")) {
            ReconcileListener late = new Silent() {
                @Override
                public void done(ReconcileStep step, String text) {
                    if (step == ReconcileStep.SALVAGE) {
                        pair.first().sql("INSERT INTO t VALUES (9999, 'late')");
                    }
                }
            };
            new Reconciliation(
                            pair.splitBrain(),
                            PairNode.of(pair),
                            AcknowledgementLookup.NOBODY,
                            ReconciliationTest::nothingMayBeLost,
                            late)
                    .run(journal);

            assertThat(journal.done(ReconcileStep.SETTLE).orElseThrow()).startsWith("salvaged again");
            Path folder = Path.of(journal.salvage().orElseThrow().folder());
            assertThat(Files.readString(folder.resolve("muster/salvage.sql")))
                    .contains("(\"id\", \"words\") OVERRIDING SYSTEM VALUE VALUES ('9999', 'late')");
        }
    }

    @Test
    void withoutRewind_theLoserIsCopiedFromTheWinner() throws Exception {
        try (TestPair pair = split("wal_log_hints = off");
                StepJournal journal = pair.begin(state, "p2")) {
            StandbyVerification verification = reconciliation(pair).run(journal);

            assertThat(journal.done(ReconcileStep.RETURN).orElseThrow())
                    .contains("hint bit changes are WAL-logged (p1: wal_log_hints is off, data checksums are off)")
                    .contains("pg_basebackup copied it again");
            assertThat(verification.holds()).as(verification.toString()).isTrue();
        }
    }

    public static Reconciliation reconciliation(TestPair pair) {
        return reconciliation(pair, ReconciliationTest::nothingMayBeLost);
    }

    public static Reconciliation reconciliation(TestPair pair, DataLossConsent consent) {
        return new Reconciliation(
                pair.splitBrain(), PairNode.of(pair), AcknowledgementLookup.NOBODY, consent, new Silent());
    }

    static void nothingMayBeLost(List<Unsalvageable> lost) {
        assertThat(lost).as("what consent was asked for").isEmpty();
    }

    public static TestPair split(String... settings) {
        TestPair pair = TestPair.start(settings);
        pair.first()
                .sql(
                        "CREATE TABLE t (id int PRIMARY KEY, words text)",
                        "INSERT INTO t SELECT i, 'w' || i FROM generate_series(1, 2000) i");
        pair.awaitStream();
        pair.cut();
        pair.promote();
        pair.first()
                .sql(
                        "INSERT INTO t VALUES (9001, 'it''s \"only\" p1'), (9002, NULL)",
                        "UPDATE t SET words = 'p1 was here' WHERE id IN (1, 2)",
                        "DELETE FROM t WHERE id = 4");
        pair.second().sql("INSERT INTO t VALUES (9003, 'only p2')", "UPDATE t SET words = 'p2 was here' WHERE id = 2");
        return pair;
    }

    /** Ignores all progress. */
    public static class Silent implements ReconcileListener {
        @Override
        public void begins(ReconcileStep step) {}

        @Override
        public void done(ReconcileStep step, String text) {}
    }
}
