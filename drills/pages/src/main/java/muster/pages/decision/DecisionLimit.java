package muster.pages.decision;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.drill.DecisionOption;
import muster.engine.report.JudgedRun;
import muster.pages.decision.OptionFigure.Kind;

/**
 * The largest value of a figure with which a decision remains valid. The interval on which it was decided begins at 0.
 *
 * @param kind the figure
 * @param most the limit, in nanoseconds or as a number of writes
 */
record DecisionLimit(Kind kind, long most) {

    /** A time varies between runs, so the limit is a multiple of the longest measured one. */
    private static final long SPREAD = 2;

    /** Returns the limits for an option: the worst measurements, and the predicted outage if it is longer. */
    static List<DecisionLimit> of(DecisionBasis basis, DecisionOption option) {
        long predicted = basis.runs().stream()
                .filter(run -> !MeasuredOption.of(basis.decision(), run).stream()
                        .filter(measured -> measured.option().equals(option))
                        .toList()
                        .isEmpty())
                .mapToLong(run -> run.findings().facts().prediction().allowed().toNanos())
                .max()
                .orElse(0);
        List<DecisionLimit> limits = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            OptionChoice.worst(basis, option, kind)
                    .map(OptionFigure::most)
                    .ifPresent(most -> limits.add(new DecisionLimit(
                            kind,
                            switch (kind) {
                                case MISSING_WRITES -> most;
                                case WRITE_OUTAGE -> Math.max(predicted, most * SPREAD);
                                case WRITE_LATENCY -> most * SPREAD;
                            })));
        }
        return limits;
    }

    /** Returns how a run of the same option exceeds this limit; empty if it does not, or did not measure the figure. */
    Optional<String> exceededBy(MeasuredOption measured) {
        return measured.figure(kind)
                .filter(figure -> figure.least() > most)
                .map(figure -> "%s %s in %s, decided on at most %s"
                        .formatted(kind.title(), figure.text(), measured.run(), text()));
    }

    /** Formats the limit with its unit. */
    String text() {
        return kind.text(most);
    }

    /** Returns the option as later runs measured it: on the same site, after the newest run of the decision. */
    static List<MeasuredOption> later(DecisionBasis basis, DecisionOption option, List<JudgedRun> all) {
        return all.stream()
                .filter(run -> run.findings().exit() <= DecisionBasis.LAST_DECIDED_EXIT
                        && run.findings().facts().site().equals(basis.site())
                        && run.findings()
                                .facts()
                                .started()
                                .isAfter(basis.runs()
                                        .getLast()
                                        .findings()
                                        .facts()
                                        .started()))
                .flatMap(run -> MeasuredOption.of(basis.decision(), run).stream())
                .filter(measured -> measured.option().equals(option))
                .toList();
    }
}
