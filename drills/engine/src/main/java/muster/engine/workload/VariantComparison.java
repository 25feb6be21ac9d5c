package muster.engine.workload;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.check.Quantities;
import muster.engine.check.Sentences;
import muster.engine.evidence.Evidence;

/**
 * The variants of a workload in one run, side by side.
 *
 * @param anomaly what the results count, in the plural
 * @param results one for each variant, in the workload's order
 */
public record VariantComparison(String anomaly, List<VariantResult> results) {

    public VariantComparison {
        results = List.copyOf(results);
    }

    /** Judges every variant of a run. */
    public static VariantComparison of(ComparedWorkload program, Evidence evidence) {
        return new VariantComparison(
                program.anomaly(),
                program.variants().stream()
                        .map(variant -> program.judge(new VariantHistory(variant, evidence)))
                        .toList());
    }

    /** Returns the results of the variants that make the mistake. */
    public List<VariantResult> wrong() {
        return results.stream().filter(VariantResult::wrong).toList();
    }

    /** Returns the results of the variants with a cure. */
    public List<VariantResult> right() {
        return results.stream().filter(result -> !result.wrong()).toList();
    }

    /** Returns the names of all figures, in order. */
    public List<String> figureNames() {
        return results.stream()
                .flatMap(result -> result.figures().stream())
                .map(VariantResult.Reading::name)
                .distinct()
                .toList();
    }

    /** Returns the result to show first: one with an anomaly that it may not show, or else the first with any. */
    public VariantResult leading() {
        return Stream.of(
                        right().stream(),
                        wrong().stream().filter(result -> !result.forbidden().isEmpty()),
                        wrong().stream())
                .flatMap(some -> some)
                .filter(result -> result.anomalies() > 0)
                .findFirst()
                .orElse(results.getFirst());
    }

    /** Returns one instance of each anomaly that any variant showed, those of the {@link #leading} one first. Of cycles, each variant shows its own. */
    public List<AnomalyInstance> instances() {
        Map<String, AnomalyInstance> first = new LinkedHashMap<>();
        Stream.concat(Stream.of(leading()), results.stream().filter(result -> result.anomalies() > 0))
                .flatMap(result -> Objects.requireNonNull(result.instances()).stream())
                .forEach(instance -> first.putIfAbsent(
                        instance.dependencies() == null ? instance.anomaly() : instance.title(), instance));
        return List.copyOf(first.values());
    }

    /** Says what happened. The first sentence is the headline. */
    public String sentence() {
        VariantResult leading = leading();
        if (leading.anomalies() == 0) {
            return "%s: %s."
                    .formatted(
                            leading.undecided() == null ? "The anomaly did not appear" : "Nothing was shown",
                            leading.clause());
        }
        if (!leading.wrong()) {
            return "The cure failed: %s.".formatted(leading.clause());
        }
        if (!leading.forbidden().isEmpty()) {
            return beyondMistake(leading);
        }
        VariantResult cure = right().getFirst();
        String whole = "With %s, %s; %s.".formatted(leading.title(), leading.summary(), cure.clause());
        String apart = sentences(List.of(leading, cure));
        String counted = "With %s: %s; with %s: %s. %s"
                .formatted(
                        leading.title(),
                        leading.counted(),
                        cure.title(),
                        cure.undecided() == null ? "none" : VerdictKind.UNDECIDED,
                        apart);
        return Stream.of(whole, counted)
                .filter(Sentences::beginsWithHeadline)
                .findFirst()
                .orElse(apart);
    }

    /** Says which anomalies a wrong variant showed that its mistake cannot cause. */
    static String beyondMistake(VariantResult result) {
        return "With %s, there were %s, which that mistake does not explain."
                .formatted(result.title(), String.join(" and ", result.forbidden()));
    }

    /** Returns the count of each of some variants: {@code retry 4, no-retry 2}. */
    static String counts(List<VariantResult> some) {
        return some.stream()
                .map(result -> result.variant() + " "
                        + (result.undecided() == null ? Quantities.grouped(result.anomalies()) : "?"))
                .collect(Collectors.joining(", "));
    }

    /** Returns one sentence for each of some variants. */
    public static String sentences(List<VariantResult> some) {
        return some.stream()
                .map(result -> "W%s.".formatted(result.clause().substring(1)))
                .collect(Collectors.joining(" "));
    }
}
