package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import muster.engine.call.Interval;
import muster.engine.call.Outcome;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * The restored store has every write of the archived WAL and no later one, and the lost writes span no more time than {@code archive_timeout}
 * predicts. Undecided without a restore or a read-back, and if no write since the base backup was archived or lost.
 */
@JsonTypeName("restored-to-archive")
public record RestoredToArchive() implements Check {
    /** The server's timer counts whole seconds, and a segment must still be copied. */
    private static final Duration COPY = Duration.ofSeconds(3);

    @Override
    public String id() {
        return "restored-to-archive";
    }

    @Override
    public String allows() {
        return "only unarchived writes are lost, of at most archive_timeout + %d s".formatted(COPY.toSeconds());
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        return RestoredWrites.of(evidence)
                .filter(writes -> RestoredWrites.figure(writes.restore(), "archive_end") > 0)
                .flatMap(writes -> RestoredWrites.completed(evidence, "snapshot")
                        .map(backup -> evaluate(evidence, writes, backup.command())))
                .orElse(RestoredWrites.NOT_MEASURED);
    }

    private static Verdict evaluate(Evidence evidence, RestoredWrites writes, Interval backup) {
        long end = RestoredWrites.figure(writes.restore(), "archive_end");
        OperationList earlier = writes.earlier();
        IntPredicate beyond = index -> earlier.get(index).settled() instanceof Outcome.Acked acked
                && acked.stamp().position() > end;
        // A write's position is taken before its commit. The commit is in the archive if a write that was sent after it
        // is.
        long archivedUntil = IntStream.range(0, earlier.size())
                .filter(beyond.negate().and(index -> !earlier.acknowledgedLocally(index)))
                .mapToLong(earlier::sentNanos)
                .max()
                .orElse(Long.MIN_VALUE);
        OperationList archived = earlier.where(index -> earlier.returnNanos(index) <= archivedUntil);
        boolean replayed = !archived.where(index -> archived.sentNanos(index) >= backup.toNanos())
                .isEmpty();
        return writes.violation(evidence, archived, earlier.where(beyond), "the end of the archive")
                .orElseGet(() -> archived.isEmpty()
                                || (!replayed && writes.gone().isEmpty())
                        ? new Verdict.Undecided(
                                "not measured", "Too few writes were acknowledged to show where the restore ends.")
                        : loss(evidence, writes));
    }

    private static Verdict loss(Evidence evidence, RestoredWrites writes) {
        OperationList gone = writes.gone();
        long span = gone.isEmpty() ? 0 : gone.returnNanos(gone.size() - 1) - gone.returnNanos(0);
        long timeout = RestoredWrites.figure(writes.restore(), "archive_timeout");
        String measured = "RPO %s, %s; %s"
                .formatted(
                        Quantities.length(span),
                        Quantities.count(gone.size(), "write"),
                        timeout == 0
                                ? "without archive_timeout, nothing limits it"
                                : "archive_timeout predicts up to %d s".formatted(timeout));
        if (timeout > 0 && span > COPY.plusSeconds(timeout).toNanos()) {
            return new WitnessLines(evidence)
                    .writes(gone, "and was never archived")
                    .broken(measured, "The archive was further behind than archive_timeout allows.");
        }
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(
                        measured,
                        "Every archived write is in the store. Lost with the open segment: %s."
                                .formatted(writes.describeGone())));
    }
}
