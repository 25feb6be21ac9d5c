package muster.engine.workload;

import java.util.List;
import muster.engine.check.IncompleteRun;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.evidence.Evidence;

/** No right variant showed the anomaly, although the fault reached it. */
record AnomalyPrevented(ComparedWorkload program) implements WorkloadCheck {

    @Override
    public String id() {
        return "anomaly-prevented";
    }

    @Override
    public String allows() {
        return "no %s in a right variant".formatted(program.anomaly());
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        List<VariantResult> right = VariantComparison.of(program, evidence).right();
        String measured = VariantComparison.counts(right);
        List<VariantResult> failed =
                right.stream().filter(result -> result.anomalies() > 0).toList();
        if (!failed.isEmpty()) {
            return failed.getFirst().broken(measured, VariantComparison.sentences(failed));
        }
        List<VariantResult> open =
                right.stream().filter(result -> result.undecided() != null).toList();
        return open.isEmpty()
                ? IncompleteRun.judged(evidence, new Verdict.Holds(measured, VariantComparison.sentences(right)))
                : new Verdict.Undecided(measured, VariantComparison.sentences(open));
    }
}
