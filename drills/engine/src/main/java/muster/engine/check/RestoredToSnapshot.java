package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * The store was restored to exactly the state of the run's snapshot. It has every write acknowledged before the snapshot started. It has
 * none of the writes acknowledged between the end of the snapshot and the restore. It has every write acknowledged since the restore. The
 * report lists the discarded writes.
 *
 * <p>Writes in progress while the snapshot was saved, and writes acknowledged late, may be present or not. Undecided if the writes were not
 * read back, if the restore was not done, or if no write was acknowledged before the snapshot or none between snapshot and restore.
 */
@JsonTypeName("restored-to-snapshot")
public record RestoredToSnapshot() implements Check {

    @Override
    public String id() {
        return "restored-to-snapshot";
    }

    @Override
    public String allows() {
        return "only writes after the snapshot are discarded";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        WriteAccounting accounting = WriteAccounting.of(evidence);
        if (!accounting.readBack()) {
            return new Verdict.Undecided("not measured", "The writes were not read back after recovery.");
        }
        Optional<Interval> saved = done(evidence, "snapshot");
        Optional<Interval> restored = done(evidence, "restore");
        if (saved.isEmpty() || restored.isEmpty()) {
            return new Verdict.Undecided("not measured", "No snapshot was saved and restored.");
        }
        return evaluate(evidence, accounting, saved.get(), restored.get());
    }

    private static Verdict evaluate(Evidence evidence, WriteAccounting accounting, Interval saved, Interval restored) {
        BitSet inStore = accounting.found().ids();
        OperationList before = between(accounting, Long.MIN_VALUE, saved.fromNanos());
        OperationList after = between(accounting, saved.toNanos(), restored.fromNanos());
        OperationList early = between(accounting, Long.MIN_VALUE, saved.toNanos());
        OperationList meanwhile = early.where(index -> early.returnNanos(index) > saved.fromNanos());
        OperationList since = between(accounting, restored.toNanos(), Long.MAX_VALUE);
        OperationList gone = state(after, inStore, false);
        OperationList lost = state(before.and(since), inStore, false);
        OperationList kept = state(after, inStore, true);
        String measured = "%s gone of %s after it, %s of %s others"
                .formatted(
                        Quantities.grouped(gone.size()),
                        Quantities.grouped(after.size()),
                        Quantities.grouped(lost.size()),
                        Quantities.grouped((long) before.size() + since.size()));
        if (!lost.isEmpty() || !kept.isEmpty()) {
            return new WitnessLines(evidence)
                    .writes(lost, "and is not in the store")
                    .writes(kept, "and is still in the store, although the snapshot is older")
                    .broken(measured, why(lost, kept));
        }
        if (before.isEmpty() || after.isEmpty()) {
            return new Verdict.Undecided(
                    measured,
                    "No write was acknowledged %s, so the restore point is unknown."
                            .formatted(before.isEmpty() ? "before the snapshot" : "between snapshot and restore"));
        }
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(
                        measured,
                        "Each of %s from before the snapshot, and of %s since the restore, is in the store. Discarded by the restore, as expected: %s, IDs %d to %d%s."
                                .formatted(
                                        Quantities.count(before.size(), "acknowledged write"),
                                        Quantities.grouped(since.size()),
                                        Quantities.count(gone.size(), "acknowledged write"),
                                        gone.getFirst().id(),
                                        gone.getLast().id(),
                                        describeConcurrentWrites(meanwhile, inStore))));
    }

    /**
     * Describes the writes acknowledged while the snapshot was saved. The snapshot has only some of them, depending on the moment that it
     * represents.
     */
    private static String describeConcurrentWrites(OperationList meanwhile, BitSet inStore) {
        long gone = state(meanwhile, inStore, false).size();
        return meanwhile.isEmpty()
                ? ""
                : ", and %s of %s acknowledged while it was saved"
                        .formatted(Quantities.grouped(gone), Quantities.grouped(meanwhile.size()));
    }

    /** Returns the writes that were sent and acknowledged within a period, without late acknowledgements. */
    private static OperationList between(WriteAccounting accounting, long notBefore, long notAfter) {
        OperationList all = accounting.acknowledged();
        OperationList some =
                all.where(index -> all.sentNanos(index) >= notBefore && all.returnNanos(index) <= notAfter);
        return some.sorted(some::id);
    }

    /** Returns the writes that the store has, or those that it does not have. */
    private static OperationList state(OperationList ops, BitSet inStore, boolean wanted) {
        return ops.where(index -> inStore.get(Math.toIntExact(ops.id(index))) == wanted);
    }

    private static Optional<Interval> done(Evidence evidence, String word) {
        return evidence.events(Event.ActionStarted.class).stream()
                .filter(action -> action.action().equals(word))
                .flatMap(action -> evidence.events(Event.ActionCompleted.class).stream()
                        .filter(done -> done.step().equals(action.step())))
                .map(Event.ActionCompleted::command)
                .findFirst();
    }

    private static String why(List<Operation> lost, List<Operation> kept) {
        List<String> parts = new ArrayList<>();
        if (!lost.isEmpty()) {
            parts.add("%s not in the store, from before the snapshot or since the restore"
                    .formatted(
                            lost.size() == 1 ? "1 acknowledged write is" : lost.size() + " acknowledged writes are"));
        }
        if (!kept.isEmpty()) {
            parts.add("%s still in the store, from after the snapshot"
                    .formatted(
                            kept.size() == 1 ? "1 acknowledged write is" : kept.size() + " acknowledged writes are"));
        }
        return String.join(", ", parts) + ".";
    }
}
