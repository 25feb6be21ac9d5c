package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.Optional;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * The restored store has every write that was acknowledged before the mark, although rows were deleted since, and none that was sent between
 * the mark and the restore. Undecided without a restore or a read-back, and without writes on both sides of the mark.
 */
@JsonTypeName("restored-to-mark")
public record RestoredToMark() implements Check {
    @Override
    public String id() {
        return "restored-to-mark";
    }

    @Override
    public String allows() {
        return "only writes after the mark are discarded";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        return RestoredWrites.of(evidence)
                .flatMap(writes -> RestoredWrites.completed(evidence, "mark")
                        .map(mark -> evaluate(evidence, writes, mark.command())))
                .orElse(RestoredWrites.NOT_MEASURED);
    }

    private static Verdict evaluate(Evidence evidence, RestoredWrites writes, Interval mark) {
        OperationList earlier = writes.earlier();
        OperationList before = earlier.where(index -> earlier.returnNanos(index) <= mark.fromNanos());
        OperationList after = earlier.where(index -> earlier.sentNanos(index) >= mark.toNanos());
        Optional<Long> deleted = RestoredWrites.completed(evidence, "delete-rows")
                .map(action -> RestoredWrites.figure(action, "deleted"));
        String measured = "all %s before the mark are there, %s later ones discarded"
                .formatted(
                        Quantities.count(before.size(), "write"),
                        Quantities.grouped(writes.gone().size()));
        return writes.violation(evidence, before, after, "the mark")
                .orElseGet(() -> before.isEmpty() || after.isEmpty() || deleted.equals(Optional.of(0L))
                        ? new Verdict.Undecided(
                                measured, "No row was deleted, or no write was acknowledged on one side of the mark.")
                        : IncompleteRun.judged(
                                evidence,
                                new Verdict.Holds(
                                        measured,
                                        "%sDiscarded by the restore, as expected: %s."
                                                .formatted(
                                                        deleted.map(rows -> "The DELETE of %s is undone. "
                                                                        .formatted(Quantities.count(rows, "row")))
                                                                .orElse(""),
                                                        writes.describeGone()))));
    }
}
