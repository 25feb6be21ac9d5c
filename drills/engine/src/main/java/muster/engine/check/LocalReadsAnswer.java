package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;

/**
 * Every surviving member answered local reads while a majority was verified as down. Undecided if no majority was down, if no member
 * survived, if a survivor got no read in that time, or if many calls failed before the fault.
 */
@JsonTypeName("local-reads-answer")
public record LocalReadsAnswer() implements Check {

    @Override
    public String id() {
        return "local-reads-answer";
    }

    @Override
    public String allows() {
        return "every remaining member answers";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        return Baseline.judged(evidence, answered(evidence));
    }

    private static Verdict answered(Evidence evidence) {
        Optional<QuorumLoss> loss = QuorumLoss.of(evidence);
        if (loss.isEmpty()) {
            return new Verdict.Undecided("not measured", "No quorum loss was verified.");
        }
        if (loss.get().survivors().isEmpty()) {
            return new Verdict.Undecided("not measured", "No member remained that could answer.");
        }
        List<String> figures = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        List<String> unasked = new ArrayList<>();
        for (String member : loss.get().survivors()) {
            OperationList reads = reads(evidence, loss.get(), member);
            long answered = reads.where(reads::acknowledged).size();
            figures.add(
                    "%s %s of %s".formatted(member, Quantities.grouped(answered), Quantities.grouped(reads.size())));
            if (reads.isEmpty()) {
                unasked.add(member);
            } else if (answered == 0) {
                silent.add("%s answered none of %s".formatted(member, Quantities.count(reads.size(), "local read")));
            }
        }
        String measured = String.join(", ", figures);
        if (!silent.isEmpty()) {
            return new Verdict.Broken(measured, String.join("; ", silent) + ".", silent);
        }
        if (!unasked.isEmpty()) {
            return new Verdict.Undecided(measured, "%s received no local read.".formatted(String.join(", ", unasked)));
        }
        return IncompleteRun.judged(
                evidence, new Verdict.Holds(measured, "Local reads, which may be stale, were answered."));
    }

    private static OperationList reads(Evidence evidence, QuorumLoss loss, String member) {
        OperationList calls = evidence.calls();
        return calls.where(index -> calls.kind(index).local()
                && calls.endpoint(index).equals(member)
                && calls.sentNanos(index) >= loss.window().fromNanos()
                && calls.sentNanos(index) < loss.window().toNanos());
    }
}
