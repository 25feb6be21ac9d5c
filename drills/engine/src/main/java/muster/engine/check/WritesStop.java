package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.Optional;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * No write was acknowledged while a majority was verified as down, or the store as full. Writes count if they were sent after the fault was
 * verified and answered before the first recovery started. A later response proves nothing, because the majority may have been back.
 * Undecided if neither fault was verified, if fewer than ten writes were attempted in that time, or if many calls failed before the fault.
 */
@JsonTypeName("writes-stop")
public record WritesStop() implements Check {

    private static final int NEEDED = 10;

    @Override
    public String id() {
        return "writes-stop";
    }

    @Override
    public String allows() {
        return "no write during quorum loss or with a full store";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        return Baseline.judged(evidence, stopped(evidence));
    }

    private static Verdict stopped(Evidence evidence) {
        Optional<WriteOutage> writeOutage = WriteOutage.of(evidence);
        if (writeOutage.isEmpty()) {
            return new Verdict.Undecided("not measured", "Neither a quorum loss nor a full store was verified.");
        }
        long from = writeOutage.get().window().fromNanos();
        long to = writeOutage.get().window().toNanos();
        OperationList calls = evidence.calls();
        OperationList attempted = calls.where(
                index -> calls.mutates(index) && calls.sentNanos(index) >= from && calls.sentNanos(index) < to);
        OperationList acknowledged =
                attempted.where(index -> attempted.wrote(index) && attempted.returnNanos(index) <= to);
        String measured = "%s of %s acknowledged"
                .formatted(Quantities.grouped(acknowledged.size()), Quantities.grouped(attempted.size()));
        String during = "in %s with %s"
                .formatted(Quantities.length(to - from), writeOutage.get().cause());
        if (!acknowledged.isEmpty()) {
            return new WitnessLines(evidence)
                    .writes(acknowledged.stream().limit(NEEDED).toList(), "")
                    .broken(
                            measured,
                            "%s acknowledged %s.".formatted(Quantities.count(acknowledged.size(), "write"), during));
        }
        if (attempted.size() < NEEDED) {
            return new Verdict.Undecided(
                    measured,
                    "Only %s attempted %s; %d are needed."
                            .formatted(Quantities.count(attempted.size(), "write"), during, NEEDED));
        }
        return IncompleteRun.judged(
                evidence,
                new Verdict.Holds(
                        measured,
                        "None of %s was acknowledged %s."
                                .formatted(Quantities.count(attempted.size(), "write"), during)));
    }
}
