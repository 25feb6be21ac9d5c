package muster.postgres.reconcile.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import muster.postgres.reconcile.Programs;
import muster.postgres.reconcile.ReconcileStep;
import muster.postgres.reconcile.ReconciliationTest;
import muster.postgres.reconcile.StepJournal;
import muster.postgres.reconcile.TestPair;
import muster.postgres.reconcile.survey.SplitBrainSurvey;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A salvage applies what fits to the winner, and leaves the rest to a person. It never changes the meaning of a row of the winner. */
@Tag("servers")
class SalvageConflictsTest {

    @TempDir
    private Path state;

    @Test
    void rowsThatDoNotFit_areConflictsAndBlockNoOthers() throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE TABLE purchase (id serial PRIMARY KEY, buyer text)",
                            "CREATE TABLE line (id int PRIMARY KEY, purchase int REFERENCES purchase, what text)",
                            "CREATE TABLE account (id int PRIMARY KEY, mail text UNIQUE)",
                            "INSERT INTO account VALUES (1, 'old@home'), (2, 'gone@home')",
                            "CREATE TABLE client (id int PRIMARY KEY, name text)",
                            "CREATE TABLE bill (id int PRIMARY KEY, client int REFERENCES client)",
                            "INSERT INTO client VALUES (1, 'Ann'), (2, 'Bob'), (3, 'Cid'), (4, 'Dan'), (5, 'Eve')",
                            "CREATE TABLE visit (client int REFERENCES client)",
                            "INSERT INTO visit VALUES (5)",
                            "CREATE TYPE state AS ENUM ('new', 'paid')",
                            "CREATE TABLE job (id int PRIMARY KEY, state state)",
                            "CREATE TABLE setting (name text PRIMARY KEY, number int GENERATED ALWAYS AS IDENTITY, value text)",
                            "INSERT INTO setting (name, value) VALUES ('size', '1')",
                            "CREATE ROLE tenant",
                            "CREATE TABLE secret (id int PRIMARY KEY)",
                            "ALTER TABLE secret OWNER TO tenant",
                            "ALTER TABLE secret ENABLE ROW LEVEL SECURITY",
                            "ALTER TABLE secret FORCE ROW LEVEL SECURITY",
                            "CREATE TABLE journal (entry text, id serial PRIMARY KEY)",
                            "CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO journal VALUES (TG_OP); RETURN NEW; END'",
                            "CREATE TRIGGER noted AFTER INSERT OR UPDATE ON job FOR EACH ROW EXECUTE FUNCTION note()");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            pair.first()
                    .sql(
                            "INSERT INTO purchase (buyer) VALUES ('Ann 1'), ('Ann 2'), ('Ann 3')",
                            "INSERT INTO line VALUES (1, 1, 'bike of Ann 1'), (3, 3, 'bike of Ann 3')",
                            "INSERT INTO account VALUES (10, 'new@home'), (11, 'own@home')",
                            "DELETE FROM account WHERE id = 2",
                            "INSERT INTO account VALUES (12, 'gone@home')",
                            "DELETE FROM visit",
                            "DELETE FROM client WHERE id IN (2, 3, 4, 5)",
                            "INSERT INTO client VALUES (4, 'Dora')",
                            "INSERT INTO job VALUES (1, 'new')",
                            "INSERT INTO secret VALUES (1)",
                            "ALTER TYPE state ADD VALUE 'refunded'",
                            "INSERT INTO job VALUES (2, 'refunded')",
                            "DELETE FROM setting",
                            "INSERT INTO setting (name, value) VALUES ('size', '2')");
            pair.second()
                    .sql(
                            "INSERT INTO purchase (buyer) VALUES ('Bob 1')",
                            "INSERT INTO account VALUES (20, 'new@home')",
                            "DELETE FROM client WHERE id = 4",
                            "INSERT INTO bill VALUES (1, 2)");

            try (StepJournal journal = pair.begin(state, "p2")) {
                ReconciliationTest.reconciliation(pair, _ -> {}).run(journal);
                Path folder = Path.of(journal.salvage().orElseThrow().folder()).resolve("muster");
                Programs.run(
                        "psql",
                        "-X",
                        "-d",
                        pair.second().conninfo("muster") + " dbname=muster",
                        "-f",
                        folder.resolve("salvage.sql").toString());

                assertThat(pair.second().ask("SELECT buyer FROM purchase ORDER BY id"))
                        .containsExactly("Bob 1", "Ann 2", "Ann 3");
                assertThat(pair.second().ask("SELECT what FROM line"))
                        .as("Bob's purchase has the number that Ann's had")
                        .containsExactly("bike of Ann 3");
                assertThat(pair.second().ask("SELECT id FROM account ORDER BY id"))
                        .containsExactly("1", "11", "12", "20");
                assertThat(pair.second().ask("SELECT name FROM client ORDER BY id"))
                        .as(
                                "both deleted Dan, and Dora is a new row under the same key; a table without a key refers to Eve")
                        .containsExactly("Ann", "Bob", "Dora", "Eve");
                assertThat(journal.done(ReconcileStep.TRY).orElseThrow())
                        .as("the comparison finds every conflict")
                        .doesNotContain("impossible");
                assertThat(pair.second().ask("SELECT id FROM job")).containsExactly("1");
                assertThat(pair.second().ask("SELECT value FROM setting")).containsExactly("2");
                assertThat(pair.second()
                                .ask("SELECT relforcerowsecurity FROM pg_class JOIN secret ON relname = 'secret'"))
                        .as("a policy refuses no row, and applies again")
                        .containsExactly("t");
                assertThat(pair.second().ask("SELECT entry FROM journal"))
                        .as("triggers do not fire: this is the salvaged entry of the first job")
                        .containsExactly("INSERT");
                assertThat(pair.second().ask("INSERT INTO purchase (buyer) VALUES ('next') RETURNING id"))
                        .containsExactly("4");
                assertThat(pair.second().ask("INSERT INTO job VALUES (9, 'new') RETURNING id"))
                        .containsExactly("9");
                assertThat(pair.second().ask("SELECT entry FROM journal"))
                        .as("triggers fire again")
                        .containsExactly("INSERT", "INSERT");
                assertThat(Files.readString(folder.resolve("conflicts.sql")))
                        .contains(
                                "bike of Ann 1",
                                "'10', 'new@home'",
                                "two rows with one key",
                                "DELETE FROM \"public\".\"client\" WHERE \"id\" = '2'",
                                "'refunded'");
            }
        }
    }

    @Test
    void deletion_neverCascadesToARowThatTheWinnerWroteAfterTheComparison() throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE TABLE client (id int PRIMARY KEY)",
                            "CREATE TABLE bill (id int PRIMARY KEY, client int REFERENCES client ON DELETE CASCADE)",
                            "INSERT INTO client VALUES (1)");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            pair.first().sql("DELETE FROM client");
            SalvageReport report;
            try (SplitBrainSurvey survey =
                    SplitBrainSurvey.open(pair.splitBrain().find().orElseThrow().from("p1"), _ -> {})) {
                report = SalvageFolder.write(
                        survey, "p2", AcknowledgementLookup.NOBODY, List.of(), state.resolve("salvage"));
            }
            assertThat(report.conflicts()).isZero();

            try (Connection writer = pair.second().connect("muster");
                    Statement statement = writer.createStatement();
                    ExecutorService background = Executors.newSingleThreadExecutor()) {
                writer.setAutoCommit(false);
                statement.execute("INSERT INTO public.bill VALUES (1, 1)");
                Future<Programs.Ended> salvage = background.submit(() -> Programs.attempt(
                        "psql",
                        "-X",
                        "-d",
                        pair.second().conninfo("muster") + " dbname=muster",
                        "-f",
                        report.folder() + "/muster/salvage.sql"));
                try {
                    Awaitility.await()
                            .atMost(Duration.ofMinutes(2))
                            .until(() -> !pair.second()
                                    .ask("SELECT pid FROM pg_locks WHERE NOT granted")
                                    .isEmpty());
                } finally {
                    writer.commit();
                }
                assertThat(salvage.get().err()).contains("has changed since both servers were compared");
            }
            assertThat(pair.second().ask("SELECT client FROM bill")).containsExactly("1");
        }
    }

    /** Each row that stays needs the one before it. */
    @Test
    void chainOfDeletedRows_staysIfTheWinnerRefersToItsEnd() throws Exception {
        try (TestPair pair = TestPair.start()) {
            pair.first()
                    .sql(
                            "CREATE TABLE event (id int PRIMARY KEY, previous int REFERENCES event)",
                            "INSERT INTO event SELECT i, nullif(i - 1, 0) FROM generate_series(1, 3000) i");
            pair.awaitStream();
            pair.cut();
            pair.promote();
            pair.first().sql("DELETE FROM event");
            pair.second().sql("INSERT INTO event VALUES (3001, 3000)");

            try (StepJournal journal = pair.begin(state, "p2")) {
                ReconciliationTest.reconciliation(pair, _ -> {}).run(journal);

                assertThat(journal.salvage().orElseThrow().conflicts()).isEqualTo(3000);
                assertThat(journal.done(ReconcileStep.TRY).orElseThrow()).doesNotContain("impossible");
            }
        }
    }
}
