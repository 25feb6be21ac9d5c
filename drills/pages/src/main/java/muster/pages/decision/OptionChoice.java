package muster.pages.decision;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import muster.engine.drill.DecisionOption;
import muster.engine.error.UserException;
import muster.pages.decision.OptionFigure.Kind;
import muster.pages.error.PageError;

/** Chooses an option by its figures, or by its name. */
final class OptionChoice {

    /** Two times of the same kind vary by less than this factor between runs. */
    private static final long CLEARLY_LONGER = 2;

    private OptionChoice() {}

    /**
     * Returns the option with the fewest missing writes. Among equal ones, excludes those with a clearly longer outage, then those with clearly
     * slower writes, and returns the first of the rest.
     */
    static DecisionOption byFigures(DecisionBasis basis) {
        List<DecisionOption> left = basis.options();
        for (Kind kind : Kind.values()) {
            List<DecisionOption> candidates = left;
            long best = candidates.stream()
                    .flatMap(option -> worst(basis, option, kind).stream())
                    .mapToLong(OptionFigure::most)
                    .min()
                    .orElse(0);
            left = candidates.stream()
                    .filter(option -> worst(basis, option, kind).stream()
                            .noneMatch(figure -> isClearlyWorse(kind, figure.most(), best)))
                    .toList();
        }
        return left.getFirst();
    }

    /** True if a value is worse than another one by more than the usual variation between runs. */
    static boolean isClearlyWorse(Kind kind, long value, long other) {
        return value > (kind == Kind.MISSING_WRITES ? other : other * CLEARLY_LONGER);
    }

    /** @throws UserException a usage error if no measured option has this name */
    static DecisionOption named(DecisionBasis basis, String name) {
        return basis.options().stream()
                .filter(option -> option.name().equals(name))
                .findFirst()
                .orElseThrow(() -> UserException.usage(
                        PageError.UNKNOWN_OPTION.with(
                                name,
                                String.join(
                                        "; ",
                                        basis.options().stream()
                                                .map(DecisionOption::name)
                                                .toList())),
                        "muster adr --help"));
    }

    /** Returns the worst measurement of one figure of an option; empty if no run measured it. */
    static Optional<OptionFigure> worst(DecisionBasis basis, DecisionOption option, Kind kind) {
        return worstRun(basis, option, kind).flatMap(measured -> measured.figure(kind));
    }

    /** Returns the run with the worst measurement of one figure of an option; empty if no run measured it. */
    static Optional<MeasuredOption> worstRun(DecisionBasis basis, DecisionOption option, Kind kind) {
        return basis.of(option).stream()
                .filter(measured -> measured.figure(kind).isPresent())
                .max(Comparator.comparingLong(
                        measured -> measured.figure(kind).orElseThrow().most()));
    }
}
