package muster.postgres.reconcile;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.error.UserException;
import muster.engine.storage.StepLog;
import muster.postgres.error.PostgresError;
import muster.postgres.reconcile.salvage.SalvageReport;
import muster.postgres.reconcile.survey.Unsalvageable;

/**
 * The journal of one reconciliation, with a checksummed line for each step. After Muster was killed, it shows which steps are incomplete.
 */
public final class StepJournal implements AutoCloseable {

    private final StepLog<ReconcileEntry> steps;

    private StepJournal(StepLog<ReconcileEntry> steps) {
        this.steps = steps;
    }

    /**
     * Opens the reconciliation that was started but not closed; empty if there is none.
     *
     * @param root the folder of all reconciliations
     * @throws UserException if a line was changed after it was written
     */
    public static Optional<StepJournal> unfinished(Path root) {
        return StepLog.unfinished(root, ReconcileEntry.class, StepJournal::isOpen)
                .map(StepJournal::new);
    }

    /**
     * Finds the last complete reconciliation with salvaged rows that no trial has confirmed; empty if there is none.
     *
     * @param root the folder of all reconciliations
     * @param name the name of the reconciliation; empty for any
     * @throws UserException if a line was changed after it was written
     */
    public static Optional<StepJournal> untried(Path root, String name) {
        List<String> names = StepLog.all(root, ReconcileEntry.class).stream()
                .filter(lines -> lines.stream().anyMatch(ReconcileEntry.Closed.class::isInstance))
                .map(lines -> ((ReconcileEntry.Started) lines.getFirst()).name())
                .filter(each -> name.isEmpty() || each.equals(name))
                .toList();
        for (String each : names.reversed()) {
            StepJournal journal = new StepJournal(StepLog.unfinished(
                            root,
                            ReconcileEntry.class,
                            lines -> lines.getFirst() instanceof ReconcileEntry.Started startEntry
                                    && startEntry.name().equals(each))
                    .orElseThrow());
            if (journal.untried()) {
                return Optional.of(journal);
            }
            journal.close();
        }
        return Optional.empty();
    }

    /**
     * Starts the journal of a new reconciliation.
     *
     * @param root the folder of all reconciliations
     * @throws UserException if the journal cannot be written; the caller must then change nothing
     */
    public static StepJournal begin(Path root, ReconcileEntry.Started startEntry) {
        return new StepJournal(StepLog.begin(root.resolve(startEntry.name()), startEntry));
    }

    /** Returns the folder of the journal and the salvage. */
    public Path folder() {
        return steps.folder();
    }

    /** Returns the first line. */
    public ReconcileEntry.Started begun() {
        return first(ReconcileEntry.Started.class).orElseThrow();
    }

    /** Returns the last salvage; empty if none is complete. */
    public Optional<SalvageReport> salvage() {
        return all(ReconcileEntry.Salvaged.class).stream()
                .map(ReconcileEntry.Salvaged::salvage)
                .reduce((_, last) -> last);
    }

    /** True if the salvaged rows were tried on a copy of the winner's data, and all arrived. */
    public boolean tried() {
        return all(ReconcileEntry.Tried.class).stream()
                .reduce((_, last) -> last)
                .map(ReconcileEntry.Tried::ready)
                .orElse(false);
    }

    /** True if there are salvaged rows, and no trial has shown that they arrive on the winner. */
    public boolean untried() {
        return !tried() && salvage().filter(salvage -> salvage.rows() > 0).isPresent();
    }

    /** True if a full copy of the loser's data is kept, or will be. */
    public boolean copied() {
        return acceptedLosses().stream().noneMatch(each -> each.kind() == Unsalvageable.Kind.NO_COPY);
    }

    /** Returns the losses that an operator accepted. */
    Set<Unsalvageable> acceptedLosses() {
        return all(ReconcileEntry.LossAccepted.class).stream()
                .flatMap(accepted -> accepted.lost().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the summary of a step; empty if the step is not complete. */
    public Optional<String> done(ReconcileStep step) {
        return all(ReconcileEntry.Done.class).stream()
                .filter(done -> done.step() == step)
                .map(ReconcileEntry.Done::summary)
                .findFirst();
    }

    /** True if the loser's data may have been changed. */
    boolean returning() {
        return first(ReconcileEntry.Returning.class).isPresent();
    }

    /** Explains why the loser's data is copied again from the winner; empty if pg_rewind was the last method tried. */
    Optional<String> reseedReason() {
        return all(ReconcileEntry.Returning.class).stream()
                .reduce((_, last) -> last)
                .filter(last -> !last.rewind())
                .map(ReconcileEntry.Returning::reason);
    }

    /** Returns the first incomplete step. */
    public ReconcileStep next() {
        for (ReconcileStep step : ReconcileStep.values()) {
            if (done(step).isEmpty()) {
                return step;
            }
        }
        return ReconcileStep.VERIFY;
    }

    /** Cancels the reconciliation because the instance of the site in which it started no longer exists. */
    public void siteGone() {
        append(new ReconcileEntry.Abandoned());
    }

    /**
     * Cancels the reconciliation and keeps its salvage.
     *
     * @throws UserException if the salvage step is complete, because the losing server may then be stopped or changed; such a
     *     reconciliation must be finished
     */
    public void abandon() {
        if (done(ReconcileStep.SALVAGE).isPresent()) {
            throw new UserException(
                    PostgresError.ANOTHER_RECONCILIATION.with(begun().name(), begun().winner(), begun().loser()),
                    "muster reconcile");
        }
        append(new ReconcileEntry.Abandoned());
    }

    /** Appends a line and syncs it to disk. */
    void append(ReconcileEntry line) {
        steps.append(line);
    }

    @Override
    public void close() {
        steps.close();
    }

    private static boolean isOpen(List<ReconcileEntry> lines) {
        // A trial can follow the end.
        return lines.stream()
                .noneMatch(line -> line instanceof ReconcileEntry.Closed || line instanceof ReconcileEntry.Abandoned);
    }

    private <L extends ReconcileEntry> Optional<L> first(Class<L> kind) {
        return all(kind).stream().findFirst();
    }

    private <L extends ReconcileEntry> List<L> all(Class<L> kind) {
        return steps.all(kind);
    }
}
