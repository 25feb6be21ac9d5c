package muster.postgres.reconcile;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.error.PostgresError;
import muster.postgres.reconcile.salvage.DurableFile;
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.survey.SplitBrain;
import muster.postgres.reconcile.survey.SplitBrainReport;
import muster.postgres.reconcile.survey.Unsalvageable;
import muster.postgres.reconcile.table.RowChange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operator mistakes and unusable servers are reported clearly. */
@Tag("servers")
class UnusableServersTest {

    @TempDir
    private Path state;

    @Test
    void wrongPassword_isReported() throws Exception {
        try (TestPair pair = ReconciliationTest.split()) {
            pair.second().hba(List.of("host all all all scram-sha-256", "host replication all all scram-sha-256"));
            Programs.run("pg_ctl", "reload", "-D", pair.second().data().toString());
            SplitBrain wrong = new SplitBrain(pair.members(), new PostgresAccess("muster", "wrong"));
            TestPair.await(() -> {
                try {
                    wrong.find();
                    return false;
                } catch (UserException _) {
                    return true;
                }
            });
            assertThatThrownBy(() -> wrong.inspect(_ -> {}))
                    .isInstanceOf(UserException.class)
                    .satisfies(error(PostgresError.LOGIN_REJECTED).with("server", "p2"))
                    .hasMessageNotContaining("\n");
        }
    }

    @Test
    void silentServer_mayBeASecondPrimary() throws Exception {
        try (TestPair pair = ReconciliationTest.split()) {
            String process = Files.readAllLines(pair.second().data().resolve("postmaster.pid"))
                    .getFirst();
            Programs.run("/bin/sh", "-c", "kill -STOP " + process);
            try {
                assertThatThrownBy(() -> pair.splitBrain().inspect(_ -> {}))
                        .isInstanceOf(ClusterException.class)
                        .satisfies(error(PostgresError.SERVER_SILENT).with("servers", "p2"));
            } finally {
                Programs.run("/bin/sh", "-c", "kill -CONT " + process);
            }
        }
    }

    @Test
    void serverOfAnotherCluster_isReported() throws Exception {
        try (TestPair pair = ReconciliationTest.split()) {
            pair.second().stop("fast");
            TestPair.delete(pair.second().data());
            Programs.run("initdb", "-D", pair.second().data().toString(), "-U", "muster", "-A", "trust", "-N");
            pair.second().start();
            assertThatThrownBy(() -> pair.splitBrain().inspect(_ -> {}))
                    .isInstanceOf(UserException.class)
                    .satisfies(error(PostgresError.ANOTHER_CLUSTER)
                            .with("first", "p1")
                            .with("second", "p2"));
        }
    }

    @Test
    void winnerWithoutFreeSlots_isReported() throws Exception {
        try (TestPair pair = ReconciliationTest.split("max_replication_slots = 1")) {
            pair.second().sql("SELECT pg_create_physical_replication_slot('taken')");
            assertThatThrownBy(() -> pair.begin(state, "p2"))
                    .isInstanceOf(UserException.class)
                    .satisfies(error(PostgresError.NO_REPLICATION_SLOT)
                            .with("winner", "p2")
                            .with("loser", "p1")
                            .with("used", 1)
                            .with("max", 1));
            assertThat(StepJournal.unfinished(state)).isEmpty();
        }
    }

    @Test
    void missingWal_isReportedAndTheLoserIsCopiedAgain() throws Exception {
        try (TestPair pair = ReconciliationTest.split()) {
            // With wal_keep_size = 0 and no slot, the server recycles all WAL files except the newest at its next
            // checkpoints.
            pair.first()
                    .sql(
                            "ALTER SYSTEM SET wal_keep_size = 0",
                            "SELECT pg_drop_replication_slot('p2')",
                            "SELECT pg_reload_conf()",
                            "SELECT pg_switch_wal()",
                            "INSERT INTO t VALUES (9100, 'x')",
                            "CHECKPOINT",
                            "SELECT pg_switch_wal()",
                            "INSERT INTO t VALUES (9101, 'x')",
                            "CHECKPOINT");
            SplitBrainReport findings = pair.splitBrain().inspect(_ -> {}).orElseThrow();
            assertThat(findings.sides().getFirst().unreadable()).matches("the WAL file [0-9A-F]{24} is gone");
            assertThat(findings.tables().getFirst().rows()).anyMatch(count -> count.change() == RowChange.UNKNOWN);
            try (StepJournal journal = pair.begin(state, "p2")) {
                List<Unsalvageable> given = new ArrayList<>();
                StandbyVerification verification =
                        ReconciliationTest.reconciliation(pair, given::addAll).run(journal);
                assertThat(verification.holds()).as(verification.toString()).isTrue();
                assertThat(given)
                        .extracting(Unsalvageable::kind)
                        .as("nobody can tell what was committed")
                        .containsExactly(Unsalvageable.Kind.UNREADABLE_LOG);
                assertThat(journal.done(ReconcileStep.RETURN).orElseThrow()).contains("pg_basebackup copied it again");
            }
        }
    }

    @Test
    void fullDisk_failsTheSalvage() {
        // Writes to this device fail with the error of a full disk.
        Path full = Path.of("/dev/full");
        assertThatThrownBy(() -> {
                    try (DurableFile file = new DurableFile(full)) {
                        file.line("x");
                        var _ = file.finish(full);
                    }
                })
                .hasMessageContaining("No space left on device");
    }
}
