package muster.postgres.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import muster.postgres.reconcile.salvage.SalvageFolder;
import muster.postgres.reconcile.salvage.SalvageReport;
import muster.postgres.reconcile.standby.StandbyVerification;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A SIGKILL between any two steps of a reconciliation loses no row, and the reconciliation can be completed. Each of two reconciliations is killed
 * before every second step, so that the process that resumes it completes more than one step.
 */
@Tag("servers")
class KilledAtEachStepTest {

    @TempDir
    private Path state;

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void killedReconciliation_isResumedWithoutLosingRows(int first) throws Exception {
        List<ReconcileStep> steps = List.of(ReconcileStep.values());
        try (TestPair pair = ReconciliationTest.split()) {
            for (int i = first; i < steps.size(); i += 2) {
                ReconcileStep step = steps.get(i);
                killBefore(step, pair);
                try (StepJournal journal = unfinished()) {
                    assertThat(journal.next()).isEqualTo(step);
                }
            }

            try (StepJournal journal = unfinished()) {
                StandbyVerification verification =
                        ReconciliationTest.reconciliation(pair).run(journal);

                assertThat(verification.holds()).as(verification.toString()).isTrue();
                SalvageReport salvage = journal.salvage().orElseThrow();
                assertThat(salvage.rows()).isEqualTo(5);
                SalvageFolder.check(salvage);
            }
            assertThat(StepJournal.unfinished(reconciliations())).isEmpty();
        }
    }

    private void killBefore(ReconcileStep step, TestPair pair) throws IOException, InterruptedException {
        Path reached = state.resolve("reached " + step);
        Path output = state.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ReconcilingProcess.class.getName(),
                        pair.folder().toString(),
                        Integer.toString(pair.first().port()),
                        Integer.toString(pair.second().port()),
                        reconciliations().toString(),
                        step.name(),
                        reached.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        TestPair.await(() -> Files.exists(reached) || !process.isAlive());
        assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
        process.destroyForcibly().waitFor();
    }

    private StepJournal unfinished() {
        return StepJournal.unfinished(reconciliations()).orElseThrow();
    }

    private Path reconciliations() {
        return state.resolve("reconciliations");
    }
}
