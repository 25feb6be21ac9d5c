package muster.catalog;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Step;
import muster.engine.shape.SpellingSuggestion;
import muster.engine.workload.ComparedWorkload;
import muster.engine.workload.Variant;
import muster.engine.workload.Workload;
import muster.engine.yaml.QuotedText;

/** The constraints between a workload's client program and the rest of its drill. Each method reports at most one problem. */
final class ProgramRules {

    private ProgramRules() {}

    static boolean storeFits(Workload program, String store, Consumer<String> refuse) {
        if (program.bindings().containsKey(store)) {
            return true;
        }
        refuse.accept("%s does not support the %s workload: use store %s"
                .formatted(
                        store,
                        program.kind(),
                        String.join(" or ", new TreeSet<>(program.bindings().keySet()))));
        return false;
    }

    static boolean decisionFits(LoadSettings workload, DrillDecision decision, Consumer<String> refuse) {
        List<String> known = workload.workload() instanceof ComparedWorkload compared
                ? compared.variants().stream().map(Variant::name).toList()
                : List.of();
        Optional<String> unknown = decision.options().stream()
                .filter(option -> option.drills().isEmpty())
                .map(DecisionOption::variant)
                .filter(variant -> !variant.isEmpty() && !known.contains(variant))
                .findFirst();
        unknown.ifPresent(variant -> refuse.accept(
                known.isEmpty()
                        ? "this workload has no variants: remove \"variant: %s\"".formatted(variant)
                        : "unknown variant %s; %s"
                                .formatted(
                                        QuotedText.of(variant),
                                        SpellingSuggestion.hint(SpellingSuggestion.to(variant, known), known))));
        return unknown.isEmpty();
    }

    static boolean timelineFits(LoadSettings workload, List<Step> timeline, Consumer<String> refuse) {
        Optional<String> problem =
                timelineProblem(workload.workload(), Step.flatten(timeline).toList());
        problem.ifPresent(refuse);
        return problem.isEmpty();
    }

    private static Optional<String> timelineProblem(Workload program, List<Step> steps) {
        boolean provokes = steps.stream().anyMatch(Step.Provoke.class::isInstance);
        if (provokes && program.provocation().isEmpty()) {
            return Optional.of("this workload has no fault of its own to provoke: use a step \"inject\"");
        }
        List<Step> timed = steps.stream()
                .filter(step -> step instanceof Step.Steady || step instanceof Step.Provoke)
                .toList();
        if (!program.spansAllSteps()
                && (timed.size() < 2
                        || timed.getFirst() instanceof Step.Provoke
                        || timed.getLast() instanceof Step.Provoke)) {
            return Optional.of(
                    "the clients of %s run from the first steady step to the last: put \"- steady: 5s\" before and after the fault"
                            .formatted(program.kind()));
        }
        return Optional.empty();
    }
}
