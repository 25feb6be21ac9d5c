package muster.postgres.reconcile.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import muster.postgres.reconcile.PairTrial;
import muster.postgres.reconcile.Programs;
import muster.postgres.reconcile.ReconcileStep;
import muster.postgres.reconcile.Reconciliation;
import muster.postgres.reconcile.ReconciliationTest;
import muster.postgres.reconcile.StepJournal;
import muster.postgres.reconcile.TestPair;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A salvage is tried on a copy of the winner's data, because only the server itself knows whether a row is possible. */
@Tag("servers")
class SalvageTrialTest {

    @TempDir
    private Path state;

    @Test
    void rowsThatTheWinnerRefuses_moveToConflictsWithTheReason() throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE TABLE most (n int PRIMARY KEY)",
                            "INSERT INTO most VALUES (100)",
                            "CREATE FUNCTION fits(v int) RETURNS boolean LANGUAGE sql AS 'SELECT v <= max(n) FROM public.most'",
                            "CREATE TABLE load (id int PRIMARY KEY, v int CHECK (fits(v)), words text)",
                            "CREATE TABLE part (id int PRIMARY KEY, load int REFERENCES load)",
                            "CREATE TABLE bill (id int PRIMARY KEY)",
                            "INSERT INTO load VALUES (1, 1, 'both')");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            pair.first()
                    .sql(
                            "INSERT INTO load VALUES (2, 90, E'too\\nmuch'), (3, 5, E'a\\rb\\n$row$);\\nCOMMIT;')",
                            "INSERT INTO part VALUES (1, 2), (2, 3)",
                            "BEGIN; INSERT INTO load VALUES (4, 80); INSERT INTO bill VALUES (1); COMMIT",
                            "DELETE FROM load WHERE id = 1");
            pair.second().sql("INSERT INTO most VALUES (10)", "DELETE FROM most WHERE n = 100");

            try (StepJournal journal = pair.begin(state, "p2")) {
                ReconciliationTest.reconciliation(pair, _ -> {}).run(journal);

                assertThat(journal.done(ReconcileStep.TRY).orElseThrow())
                        .endsWith("without errors; 4 rows that cannot be applied there are in conflicts.sql");
                assertThat(journal.tried()).isTrue();
                SalvageReport report = journal.salvage().orElseThrow();
                SalvageFolder.check(report);
                Path folder = Path.of(report.folder()).resolve("muster");
                assertThat(Files.readString(folder.resolve("conflicts.sql")))
                        .contains(
                                "-- new row for relation \"load\" violates check constraint", "too\nmuch", "-- insert");
                assertThat(Files.readString(folder.resolve("salvage.sql")))
                        .contains("-- Tested at ")
                        .doesNotContain("too\nmuch", SalvageTrial.NOT_TRIED);
                assertThat(pair.second().ask("SELECT id FROM load")).containsExactly("1");

                apply(pair, folder.resolve("salvage.sql"));
                assertThat(pair.second().ask("SELECT id || words FROM load"))
                        .containsExactly("3a\rb\n$row$);\nCOMMIT;");
                assertThat(pair.second().ask("SELECT id FROM part")).containsExactly("2");
                assertThat(pair.second().ask("SELECT id FROM bill"))
                        .as("the transaction of a refused row stays whole")
                        .isEmpty();
                assertThat(apply(pair, folder.resolve("check.sql"))).isBlank();
                pair.second().sql("UPDATE load SET words = 'changed'");
                assertThat(apply(pair, folder.resolve("check.sql"))).isEqualToIgnoringNewLines("public.load (3)");
            }
        }
    }

    @Test
    void trialWithoutRoom_isRepeatedLater() throws Exception {
        try (TestPair pair = ReconciliationTest.split()) {
            Path noRoom = Files.createFile(pair.first().folder().resolve(PairTrial.NO_ROOM));
            Reconciliation reconciliation = ReconciliationTest.reconciliation(pair, _ -> {});
            try (StepJournal journal = pair.begin(state, "p2")) {
                assertThat(reconciliation.run(journal).holds()).isTrue();
                assertThat(journal.untried()).isTrue();
            }
            Files.delete(noRoom);

            assertThat(StepJournal.untried(state, "another")).isEmpty();
            try (StepJournal journal = StepJournal.untried(state, "").orElseThrow()) {
                assertThat(reconciliation.tryAgain(journal)).contains("without errors");
                assertThat(journal.tried()).isTrue();
            }
            assertThat(StepJournal.untried(state, "")).isEmpty();
            assertThat(StepJournal.unfinished(state)).isEmpty();
        }
    }

    private static String apply(TestPair pair, Path file) {
        return Programs.run(
                "psql", "-Xq", "-d", pair.second().conninfo("muster") + " dbname=muster", "-f", file.toString());
    }
}
