package muster.pages.decision;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import muster.engine.check.Quantities;
import muster.engine.report.Figure;
import muster.engine.report.ProbeResult;
import muster.engine.report.PromotionRound;
import muster.engine.report.RunFigures;
import muster.engine.workload.VariantResult;

/**
 * What an option costs, as one run measured it. A larger value is worse.
 *
 * @param kind what was measured
 * @param figure the value with its verdict
 */
record OptionFigure(Kind kind, Figure figure) {

    /** The figures that decisions are based on, the most important first. */
    enum Kind {
        /** Acknowledged writes that the store does not have after the recovery, also if they could be salvaged. */
        MISSING_WRITES("missing writes"),
        /** The longest outage of a probe, in a drill on applications. */
        APPLICATION_OUTAGE("application outage"),
        /** The longest time without an acknowledged write. */
        WRITE_OUTAGE("write outage"),
        /** The median latency of a write. */
        WRITE_LATENCY("median write"),
        /** How often the option's variant of a workload showed that workload's anomaly. */
        ANOMALIES("anomalies");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }

        /** Formats a value with its unit. */
        String text(long value) {
            return this == MISSING_WRITES || this == ANOMALIES ? Quantities.grouped(value) : Quantities.length(value);
        }
    }

    /** Returns the figures of a whole run. Those that it did not measure are missing. */
    static List<OptionFigure> of(RunFigures run) {
        List<OptionFigure> figures = of(run.missingWrites(), run.writeOutage(), run.writeLatency());
        run.findings().probes().stream()
                .filter(probe -> probe.predicted() != null)
                .map(ProbeResult::outage)
                .max(Comparator.comparingLong(Figure::upper))
                .ifPresent(longest -> figures.add(new OptionFigure(Kind.APPLICATION_OUTAGE, longest)));
        return figures;
    }

    /** Returns the figures of one of several promotions in a run. Its outage counts from the order to promote. */
    static List<OptionFigure> of(RunFigures run, PromotionRound round) {
        return of(run.missingWrites(round), run.afterPromotion(round), run.writeLatency(round));
    }

    /** Returns the figure of one variant; none if its count proves nothing. */
    static List<OptionFigure> of(VariantResult result) {
        return result.undecided() == null
                ? List.of(new OptionFigure(Kind.ANOMALIES, Figure.exactly(Figure.Unit.WRITES, result.anomalies())))
                : List.of();
    }

    private static List<OptionFigure> of(Optional<Figure> missing, Optional<Figure> outage, Optional<Figure> latency) {
        List<OptionFigure> figures = new ArrayList<>();
        missing.ifPresent(figure -> figures.add(new OptionFigure(Kind.MISSING_WRITES, figure)));
        outage.ifPresent(figure -> figures.add(new OptionFigure(Kind.WRITE_OUTAGE, figure)));
        latency.ifPresent(figure -> figures.add(new OptionFigure(Kind.WRITE_LATENCY, figure)));
        return figures;
    }

    String text() {
        return figure.text();
    }
}
