package muster.engine.drill;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A decision that an operator makes about a cluster, and for which drills measure the options.
 *
 * @param question the question in one sentence; {@code {site}} stands for the site's name
 * @param options the options that drills measure, at least one
 * @param tradeOff what the options trade against each other; empty if the drill does not say
 * @param failures the drills that inject the same failure, so that their figures can be compared
 * @param alternatives the options that no drill measures
 */
public record DrillDecision(
        String question,
        List<DecisionOption> options,
        String tradeOff,
        List<Failure> failures,
        List<DecisionOption> alternatives) {

    private static final String SITE = "{site}";

    public DrillDecision {
        options = List.copyOf(options);
        failures = List.copyOf(failures);
        alternatives = List.copyOf(alternatives);
    }

    /** Creates a decision with nothing but its options. */
    public DrillDecision(String question, List<DecisionOption> options) {
        this(question, options, "", List.of(), List.of());
    }

    /** A failure, and the drills that inject it. */
    public record Failure(String name, List<String> drills) {}

    /** Returns the name of the failure that a drill injects; empty if no other drill is known to inject the same. */
    public Optional<String> failureOf(String drill) {
        return failures.stream()
                .filter(failure -> failure.drills().contains(drill))
                .map(Failure::name)
                .findFirst();
    }

    /** Returns the decision of a drill that names none: whether its cost is acceptable. */
    public static DrillDecision acceptance(String title) {
        return new DrillDecision(
                "Does %s accept the cost of \"%s\"?".formatted(SITE, title),
                List.of(new DecisionOption("the cluster as it is", List.of(), 0, "", "")));
    }

    /** Returns the question for one site. */
    public String question(String site) {
        return question.replace(SITE, site);
    }

    /** Returns a copy in which options that name no drill are measured by this one. */
    public DrillDecision measuredBy(String drill) {
        return measuredBy(drill, false);
    }

    DrillDecision measuredBy(String drill, boolean needsCluster) {
        return new DrillDecision(
                question,
                options.stream()
                        .map(option ->
                                option.drills().isEmpty() || option.drills().equals(List.of(drill))
                                        ? option.measuredBy(drill, needsCluster)
                                        : option)
                        .toList(),
                tradeOff,
                failures,
                alternatives);
    }

    /** Returns a copy in which each text is changed. */
    public DrillDecision with(UnaryOperator<String> change) {
        return new DrillDecision(
                change.apply(question),
                options.stream().map(option -> option.with(change)).toList(),
                tradeOff.isEmpty() ? "" : change.apply(tradeOff),
                failures.stream()
                        .map(failure -> new Failure(change.apply(failure.name()), failure.drills()))
                        .toList(),
                alternatives.stream().map(option -> option.with(change)).toList());
    }
}
