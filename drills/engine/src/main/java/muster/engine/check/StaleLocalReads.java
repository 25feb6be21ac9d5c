package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import muster.engine.call.Operation;
import muster.engine.check.register.Staleness;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * Every member with a fault continued to answer local reads, and returned stale values. The result shows how stale they were, so it shows
 * what a client of such a member reads. Reads count if they were sent after the fault was verified and before its recovery. Undecided if no
 * fault was verified, if a member with a fault got no local read in that time, or if many calls failed before the fault.
 */
@JsonTypeName("stale-local-reads")
public record StaleLocalReads() implements Check {

    @Override
    public String id() {
        return "stale-local-reads";
    }

    @Override
    public String allows() {
        return "every affected member returns stale data";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        return Baseline.judged(evidence, answered(evidence));
    }

    private static Verdict answered(Evidence evidence) {
        List<Evidence.FaultRecord> faults = evidence.faults().stream()
                .filter(fault -> fault.verified() != null)
                .toList();
        if (faults.isEmpty()) {
            return new Verdict.Undecided("not measured", "No fault took effect.");
        }
        List<String> figures = new ArrayList<>();
        List<String> otherwise = new ArrayList<>();
        List<String> unasked = new ArrayList<>();
        for (Evidence.FaultRecord fault : faults) {
            OperationList calls = evidence.calls();
            IntPredicate asked = reads(evidence, fault, calls);
            OperationList reads = calls.where(asked);
            if (reads.isEmpty()) {
                unasked.add(fault.member());
                continue;
            }
            // Linearizable reads are included as well, because the value that such a read returned was written by then.
            OperationList withWrites =
                    calls.where(index -> calls.kind(index) != Operation.Kind.LOCAL_READ || asked.test(index));
            Staleness staleness = Staleness.of(withWrites, Operation.Kind.LOCAL_READ);
            figures.add("%s %s of %s stale, by up to %s"
                    .formatted(
                            fault.member(),
                            Quantities.grouped(staleness.stale()),
                            Quantities.grouped(staleness.reads()),
                            Quantities.length(staleness.mostNanos())));
            if (staleness.stale() == 0) {
                otherwise.add("%s answered %s of %s, none of them stale"
                        .formatted(
                                fault.member(),
                                Quantities.grouped(staleness.reads()),
                                Quantities.count(reads.size(), "local read")));
            }
        }
        String measured = figures.isEmpty() ? "not measured" : String.join("; ", figures);
        if (!otherwise.isEmpty()) {
            return new Verdict.Broken(measured, String.join("; ", otherwise) + ".", otherwise);
        }
        if (!unasked.isEmpty()) {
            return new Verdict.Undecided(measured, "%s received no local read.".formatted(String.join(", ", unasked)));
        }
        return IncompleteRun.judged(evidence, new Verdict.Holds(measured, "Local reads returned stale data."));
    }

    private static IntPredicate reads(Evidence evidence, Evidence.FaultRecord fault, OperationList calls) {
        long from = Objects.requireNonNull(fault.verified()).toNanos();
        long to = fault.recovered() == null
                ? evidence.journal().getLast().atNanos()
                : Objects.requireNonNull(fault.recovered()).fromNanos();
        return index -> calls.kind(index) == Operation.Kind.LOCAL_READ
                && calls.endpoint(index).equals(fault.member())
                && calls.sentNanos(index) >= from
                && calls.sentNanos(index) < to;
    }
}
