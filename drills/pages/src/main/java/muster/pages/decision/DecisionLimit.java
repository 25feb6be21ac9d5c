package muster.pages.decision;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.drill.DecisionOption;
import muster.engine.report.Figure;
import muster.engine.report.JudgedRun;
import muster.engine.report.RunFigures;
import muster.pages.decision.OptionFigure.Kind;

/**
 * The largest value of a figure with which a decision remains valid. The interval on which it was decided begins at 0.
 *
 * @param failure the failure to which it applies; empty if it applies to all
 * @param kind the figure
 * @param most the limit, in nanoseconds or as a number of writes
 */
record DecisionLimit(String failure, Kind kind, long most) {

    /** A time varies between runs, so the limit is a multiple of the longest measured one. */
    private static final long SPREAD = 2;

    /** A pause below the deadline of a call challenges no decision, because a busy machine causes such pauses. */
    private static final long ORDINARY_PAUSE_NANOS = 1_000_000_000;

    /** Returns the limits for an option under each failure: the worst decided measurements, and the predicted outage if it is longer. */
    static List<DecisionLimit> of(DecisionBasis basis, DecisionOption option) {
        return basis.failures().stream()
                .flatMap(failure -> of(basis, failure, basis.of(option, failure), ORDINARY_PAUSE_NANOS).stream())
                .toList();
    }

    /** Returns one limit for each figure, over all failures. The records of earlier versions state these. */
    static List<DecisionLimit> overall(DecisionBasis basis, DecisionOption option) {
        return of(basis, "", basis.of(option), 0);
    }

    private static List<DecisionLimit> of(
            DecisionBasis basis, String failure, List<MeasuredOption> measured, long floor) {
        long predicted = basis.runs().stream()
                .filter(run -> measured.stream().anyMatch(each -> each.run().equals(run.run())))
                .mapToLong(run -> run.findings().facts().prediction().allowed().toNanos())
                .max()
                .orElse(0);
        List<DecisionLimit> limits = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            measured.stream()
                    .flatMap(each -> each.figure(kind).stream())
                    .map(OptionFigure::figure)
                    .filter(figure -> figure.decided() && figure.most() != null)
                    .mapToLong(Figure::upper)
                    .max()
                    .stream()
                    // To choose an option with anomalies is to accept them, in any number.
                    .filter(most -> kind != Kind.ANOMALIES || most == 0)
                    .forEach(most -> limits.add(new DecisionLimit(
                            failure,
                            kind,
                            switch (kind) {
                                case MISSING_WRITES, ANOMALIES -> most;
                                case APPLICATION_OUTAGE -> Math.max(floor, most * SPREAD);
                                case WRITE_OUTAGE -> Math.max(Math.max(predicted, floor), most * SPREAD);
                                case WRITE_LATENCY -> most * SPREAD;
                            })));
        }
        return limits;
    }

    /** Returns how a run of the same option exceeds this limit; empty if it does not, or has no decided figure of this failure. */
    Optional<String> exceededBy(MeasuredOption measured) {
        return measured.figure(kind)
                .filter(_ -> failure.isEmpty() || failure.equals(measured.failure()))
                .map(OptionFigure::figure)
                .filter(figure -> figure.decided() && figure.least() > most)
                .map(figure -> "%s %s in %s, decided on at most %s"
                        .formatted(kind.title(), figure.text(), measured.run(), text()));
    }

    /** Formats the limit with its unit. */
    String text() {
        return kind.text(most);
    }

    /** Returns the option as later runs measured it: on the same site, after the newest run of the decision. */
    static List<MeasuredOption> later(DecisionBasis basis, DecisionOption option, List<JudgedRun> all) {
        Instant decided = basis.runs().getLast().findings().facts().started();
        return all.stream()
                .filter(run -> new RunFigures(run.findings()).complete()
                        && run.findings().facts().site().equals(basis.site())
                        && run.findings().facts().started().isAfter(decided))
                .flatMap(run -> MeasuredOption.of(basis.decision(), run).stream())
                .filter(measured -> measured.option().equals(option))
                .toList();
    }
}
