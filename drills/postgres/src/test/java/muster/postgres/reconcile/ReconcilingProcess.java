package muster.postgres.reconcile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import muster.postgres.reconcile.salvage.AcknowledgementLookup;

/** Starts or resumes a reconciliation in a separate process, and pauses before one step so that a test can kill it there. */
final class ReconcilingProcess {

    private ReconcilingProcess() {}

    /** Arguments: the pair's folder, its two ports, the folder of reconciliations, a step, a file to create. */
    public static void main(String[] arguments) throws Exception {
        TestPair pair =
                TestPair.at(Path.of(arguments[0]), Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]));
        ReconcileStep step = ReconcileStep.valueOf(arguments[4]);
        Path reached = Path.of(arguments[5]);
        ReconcileListener progress = new ReconcileListener() {
            @Override
            public void begins(ReconcileStep at) {
                if (at == step) {
                    stand(reached);
                }
            }

            @Override
            public void done(ReconcileStep at, String text) {}
        };
        Path reconciliations = Path.of(arguments[3]);
        Optional<StepJournal> unfinished = StepJournal.unfinished(reconciliations);
        try (StepJournal journal = unfinished.isPresent() ? unfinished.get() : pair.begin(reconciliations, "p2")) {
            new Reconciliation(
                            pair.splitBrain(),
                            PairNode.of(pair),
                            AcknowledgementLookup.NOBODY,
                            ReconciliationTest::nothingMayBeLost,
                            progress)
                    .run(journal);
        }
    }

    private static void stand(Path reached) {
        try {
            Files.createFile(reached);
            new CountDownLatch(1).await();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
