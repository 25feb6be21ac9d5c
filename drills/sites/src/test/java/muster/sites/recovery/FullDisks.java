package muster.sites.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import muster.checker.verdict.VerdictKind;
import muster.engine.error.CodedException;
import muster.postgres.reconcile.ReconcileListener;
import muster.postgres.reconcile.ReconcileStep;
import muster.postgres.reconcile.Reconciliation;
import muster.postgres.reconcile.StepJournal;
import muster.postgres.reconcile.salvage.AcknowledgementLookup;
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.survey.SplitBrain;

/**
 * Reconciles while disks are full: at the beginning of each step first one disk, then the next. After each refusal the disk has space again, and the
 * reconciliation is continued.
 */
final class FullDisks implements ReconcileListener {

    private static final int MOST_REFUSALS = 40;

    private final Map<String, Disk> disks;
    private final Map<ReconcileStep, Deque<String>> left = new EnumMap<>(ReconcileStep.class);
    private final List<Refusal> refusals = new ArrayList<>();
    private String full = "";

    /** @param disks the disks, by the name that a refusal must contain; each step meets them in the order of these names */
    FullDisks(Map<String, Disk> disks) {
        this.disks = new TreeMap<>(disks);
    }

    /** Fills a disk, or makes space on it. */
    @FunctionalInterface
    interface Disk {
        void full(boolean full) throws InterruptedException;
    }

    /**
     * The message of a reconciliation that stopped.
     *
     * @param disk the disk that was full; empty if none was
     */
    record Refusal(ReconcileStep step, String disk, String message) {}

    @Override
    public void begins(ReconcileStep step) {
        String next = left.computeIfAbsent(step, _ -> new ArrayDeque<>(disks.keySet()))
                .poll();
        if (next != null) {
            full = next;
            set(next, true);
        }
    }

    @Override
    public void done(ReconcileStep step, String text) {
        makeSpace();
    }

    private void makeSpace() {
        if (!full.isEmpty()) {
            set(full, false);
            full = "";
        }
    }

    private void set(String disk, boolean value) {
        try {
            Objects.requireNonNull(disks.get(disk)).full(value);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** Runs the reconciliation to its end, and verifies that each refusal names the full disk and that no row is lost. */
    List<Refusal> reconcile(ReconciledServers servers, SplitBrain splitBrain, StepJournal journal)
            throws InterruptedException {
        Reconciliation reconciliation = new Reconciliation(
                splitBrain,
                servers::node,
                AcknowledgementLookup.NOBODY,
                lost -> assertThat(lost).isEmpty(),
                this);
        while (true) {
            try {
                StandbyVerification verification = reconciliation.run(journal);
                assertThat(verification.proofs()).allMatch(proof -> proof.result() == VerdictKind.HOLDS);
                assertThat(journal.tried()).isTrue();
                break;
            } catch (CodedException e) {
                refusals.add(new Refusal(journal.next(), full, String.valueOf(e.getMessage())));
                assertThat(refusals).hasSizeLessThan(MOST_REFUSALS);
                makeSpace();
            }
        }
        assertThat(refusals)
                .allSatisfy(refusal ->
                        assertThat(refusal.message()).contains(refusal.disk()).doesNotContain("\n"));
        return refusals;
    }

    /** Verifies that each step refused to begin while a server's disk was full. */
    static void assertEachStepRefused(List<Refusal> refusals, String server) {
        assertThat(refusals.stream()
                        .filter(refusal -> refusal.message().startsWith(server + ": the disk is full: "))
                        .map(Refusal::step))
                .containsExactlyElementsOf(EnumSet.allOf(ReconcileStep.class));
    }
}
