package muster.pages.decision;

import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.error.UserException;
import muster.engine.evidence.RunFacts;
import muster.engine.report.JudgedRun;
import muster.engine.report.RunFigures;
import muster.pages.error.PageError;

/**
 * What a decision is based on: the runs that measured its options.
 *
 * @param decision the decision that all these runs support
 * @param site the site that it is about
 * @param runs the runs, oldest first
 * @param measured the measured options, in the decision's order; several of one option if several runs measured it
 */
public record DecisionBasis(DrillDecision decision, String site, List<JudgedRun> runs, List<MeasuredOption> measured) {

    private static final String LAB = "lab";

    /**
     * A run with the decision that its drill bears on.
     *
     * @param judged the run
     * @param decision the drill's decision
     */
    public record DecidingRun(JudgedRun judged, DrillDecision decision) {

        private String name() {
            return judged.run();
        }

        /** A complete run can have undecided figures; the record shows these as bounds, and compares none of them. */
        private boolean complete() {
            return new RunFigures(judged.findings()).complete();
        }

        private RunFacts facts() {
            return judged.findings().facts();
        }
    }

    /**
     * Finds the decision that runs have in common.
     *
     * @param runs at least one run, in any order
     * @throws UserException a usage error if a run is incomplete, if the runs do not measure one decision, or if they measure only one option
     */
    public static DecisionBasis of(List<DecidingRun> runs) {
        return of(runs, List::of);
    }

    /**
     * Finds the decision that runs have in common.
     *
     * @param past all runs, newest first; if one of them measured a missing option, the error suggests it
     */
    public static DecisionBasis of(List<DecidingRun> runs, Supplier<List<DecidingRun>> past) {
        runs.forEach(DecisionBasis::requireComplete);
        DrillDecision decision = runs.stream()
                .map(DecidingRun::decision)
                .filter(candidate -> runs.stream()
                        .noneMatch(run ->
                                MeasuredOption.of(candidate, run.judged()).isEmpty()))
                .findFirst()
                .orElseThrow(() -> different(runs));
        DecisionBasis basis = of(decision, site(runs), runs);
        if (basis.options().size() > 1) {
            return basis;
        }
        UserException oneOption =
                oneOption(decision, basis.options().getFirst(), runs.getFirst().facts());
        throw past.get().stream()
                .filter(run -> run.complete())
                .filter(run ->
                        run.facts().site().equals(LAB) || run.facts().site().equals(basis.site))
                .map(run -> of(
                        decision,
                        basis.site,
                        Stream.concat(runs.stream(), Stream.of(run)).toList()))
                .filter(larger -> larger.options().size() > 1)
                .findFirst()
                .map(larger -> oneOption.withRemedy(larger.command()))
                .orElse(oneOption);
    }

    private static DecisionBasis of(DrillDecision decision, String site, List<DecidingRun> runs) {
        List<JudgedRun> judged = runs.stream()
                .map(DecidingRun::judged)
                .distinct()
                .sorted(Comparator.comparing(run -> run.findings().facts().started()))
                .toList();
        List<MeasuredOption> measured = decision.options().stream()
                .flatMap(option -> judged.stream()
                        .flatMap(run -> MeasuredOption.of(decision, run).stream())
                        .filter(each -> each.option().equals(option)))
                .toList();
        return new DecisionBasis(decision, site, judged, measured);
    }

    /** Returns the measured options, in the decision's order. */
    public List<DecisionOption> options() {
        return measured.stream().map(MeasuredOption::option).distinct().toList();
    }

    /** Returns the command that writes a record from these runs. */
    Suggestion command() {
        Suggestion command = Suggestion.of("muster adr");
        for (JudgedRun run : runs) {
            command = Suggestion.of("%s %s", command, run.run());
        }
        return command;
    }

    /** Returns the measurements of one option. */
    List<MeasuredOption> of(DecisionOption option) {
        return measured.stream().filter(each -> each.option().equals(option)).toList();
    }

    /** Returns the measurements of one option under one failure, oldest first. */
    List<MeasuredOption> of(DecisionOption option, String failure) {
        return of(option).stream()
                .filter(each -> each.failure().equals(failure))
                .toList();
    }

    /** Returns the names of the measured failures: those that the decision names first, in its order. */
    List<String> failures() {
        List<String> all = measured.stream().map(MeasuredOption::failure).toList();
        return Stream.concat(
                        decision.failures().stream()
                                .map(DrillDecision.Failure::name)
                                .filter(all::contains),
                        all.stream())
                .distinct()
                .toList();
    }

    /** Returns the number of a run in brackets, as the target of a link in Markdown. */
    String link(String run) {
        return "[%d]".formatted(1 + runs.stream().map(JudgedRun::run).toList().indexOf(run));
    }

    private static void requireComplete(DecidingRun run) {
        if (!run.complete()) {
            throw UserException.usage(
                    PageError.RUN_UNDECIDED.with(run.name()),
                    Suggestion.of("muster run %s", run.facts().drill()));
        }
    }

    private static String site(List<DecidingRun> runs) {
        List<String> sites = runs.stream()
                .map(run -> run.facts().site())
                .filter(site -> !site.equals(LAB))
                .distinct()
                .toList();
        if (sites.size() > 1) {
            throw UserException.usage(PageError.RUNS_OF_TWO_SITES.with(String.join(", ", sites)), "muster runs list");
        }
        return sites.isEmpty() ? LAB : sites.getFirst();
    }

    private static UserException different(List<DecidingRun> runs) {
        return UserException.usage(
                PageError.RUNS_OF_DIFFERENT_DECISIONS.with(
                        runs.stream().map(run -> run.facts().drill()).distinct().collect(Collectors.joining(", "))),
                Suggestion.of("muster drills show %s", runs.getFirst().facts().drill()));
    }

    private static UserException oneOption(DrillDecision decision, DecisionOption measured, RunFacts facts) {
        return decision.options().stream()
                .filter(option -> !option.equals(measured))
                .findFirst()
                .map(other -> UserException.usage(
                        PageError.ONE_OPTION_MEASURED.with(measured.name(), other.name()),
                        MeasuredOption.command(other, facts.drill(), facts.kind(), facts.site())))
                .orElseGet(() -> UserException.usage(
                        PageError.RUN_WITHOUT_DECISION.with(facts.drill()), "muster adr postgres-durability"));
    }
}
