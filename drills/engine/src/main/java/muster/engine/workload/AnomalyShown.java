package muster.engine.workload;

import java.util.List;
import java.util.Optional;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.evidence.Evidence;

/**
 * Each wrong variant showed the anomalies that it names, and no other. One that is missing leaves it undecided: if a mistake did no harm in
 * one run, that run shows nothing.
 */
record AnomalyShown(ComparedWorkload program) implements WorkloadCheck {

    @Override
    public String id() {
        return "anomaly-shown";
    }

    @Override
    public String allows() {
        return "in each wrong variant the %s that it names, and no other anomaly".formatted(program.anomaly());
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        List<VariantResult> wrong = VariantComparison.of(program, evidence).wrong();
        String measured = VariantComparison.counts(wrong);
        Optional<VariantResult> worse =
                wrong.stream().filter(result -> !result.forbidden().isEmpty()).findFirst();
        if (worse.isPresent()) {
            return worse.get().broken(measured, VariantComparison.beyondMistake(worse.get()));
        }
        List<VariantResult> without =
                wrong.stream().filter(result -> !result.missing().isEmpty()).toList();
        return without.isEmpty()
                ? new Verdict.Holds(measured, VariantComparison.sentences(wrong))
                : new Verdict.Undecided(
                        measured,
                        "The anomaly was not shown: no %s. %s"
                                .formatted(
                                        without.getFirst().missing().getFirst(), VariantComparison.sentences(without)));
    }
}
