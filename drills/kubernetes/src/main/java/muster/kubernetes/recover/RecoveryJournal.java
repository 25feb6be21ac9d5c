package muster.kubernetes.recover;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import muster.engine.storage.StepLog;

/**
 * The journal of one recovery, with a checksummed line for each step. If Muster is killed, the journal shows which
 * steps remain.
 */
public final class RecoveryJournal implements AutoCloseable {

    private final StepLog<RecoveryEntry> steps;

    private RecoveryJournal(StepLog<RecoveryEntry> steps) {
        this.steps = steps;
    }

    /**
     * Returns the unfinished recovery of a site; empty if there is none.
     *
     * @param root the local folder with the records of all recoveries
     * @throws UserException if a line was modified after it was written
     */
    public static Optional<RecoveryJournal> unfinished(Path root, String site) {
        return StepLog.unfinished(root, RecoveryEntry.class, lines -> isOpen(lines, site))
                .map(RecoveryJournal::new);
    }

    /**
     * Returns the first entry of every unfinished recovery, the oldest first.
     *
     * @param root the local folder with the records of all recoveries
     * @throws UserException if a line was modified after it was written
     */
    public static List<RecoveryEntry.Started> allUnfinished(Path root) {
        return StepLog.all(root, RecoveryEntry.class).stream()
                .filter(RecoveryJournal::isOpen)
                .map(lines -> (RecoveryEntry.Started) lines.getFirst())
                .toList();
    }

    /**
     * Creates the journal of a new recovery.
     *
     * @param root the local folder with the records of all recoveries
     * @throws UserException if it cannot be written; then the cluster must not be changed
     */
    public static RecoveryJournal begin(Path root, RecoveryEntry.Started startEntry) {
        return new RecoveryJournal(StepLog.begin(root.resolve(startEntry.id()), startEntry));
    }

    /** Returns the journal's folder. */
    public Path folder() {
        return steps.folder();
    }

    /** Returns the first entry. */
    public RecoveryEntry.Started begun() {
        return steps.all(RecoveryEntry.Started.class).getFirst();
    }

    /** Returns the entry of a completed step; empty if the step is not done. */
    public Optional<RecoveryEntry.Done> done(String step) {
        return steps.all(RecoveryEntry.Done.class).stream()
                .filter(done -> done.step().equals(step))
                .findFirst();
    }

    /** Returns false if the journal shows that the survivor was reset. Otherwise only the survivor knows. */
    public boolean reversible() {
        return done(PlannedStep.RESET + " " + begun().survivor()).isEmpty();
    }

    /** Closes the journal of an unfinished recovery whose servers no longer exist. */
    public void dismiss(Instant at) {
        append(new RecoveryEntry.Closed(at));
    }

    /** Writes an entry to disk before it returns. */
    void append(RecoveryEntry line) {
        steps.append(line);
    }

    @Override
    public void close() {
        steps.close();
    }

    private static boolean isOpen(List<RecoveryEntry> lines, String site) {
        return lines.getFirst() instanceof RecoveryEntry.Started startEntry
                && startEntry.site().equals(site)
                && isOpen(lines);
    }

    private static boolean isOpen(List<RecoveryEntry> lines) {
        return lines.getFirst() instanceof RecoveryEntry.Started && !(lines.getLast() instanceof RecoveryEntry.Closed);
    }
}
