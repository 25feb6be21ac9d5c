package muster.pages.decision;

import java.util.ArrayList;
import java.util.List;
import muster.engine.check.Quantities;
import muster.engine.report.Findings;
import muster.engine.report.Findings.WriteCounts;

/**
 * What an option costs, as one run measured it. A larger value is worse. The true value lies between the two bounds.
 *
 * @param kind what was measured
 * @param least the lower bound, in nanoseconds or as a number of writes
 * @param most the upper bound in the same unit
 */
record OptionFigure(Kind kind, long least, long most) {

    /** The figures that decisions are based on, the most important first. */
    enum Kind {
        /** Acknowledged writes that the store does not have after the recovery, also if they could be salvaged. */
        MISSING_WRITES("missing writes"),
        /** The longest time without an acknowledged write. */
        WRITE_OUTAGE("write outage"),
        /** The median latency of a write. */
        WRITE_LATENCY("median write");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }

        /** Formats a value with its unit. */
        String text(long value) {
            return this == MISSING_WRITES ? Quantities.grouped(value) : Quantities.length(value);
        }
    }

    /** Returns the figures of a whole run. Those that it did not measure are missing. */
    static List<OptionFigure> of(Findings findings) {
        List<OptionFigure> figures = new ArrayList<>();
        WriteCounts writeCounts = findings.writeCounts();
        if (writeCounts.readBack()) {
            figures.add(exactly(Kind.MISSING_WRITES, writeCounts.lost() + writeCounts.diverged()));
        }
        findings.gaps().stream()
                .filter(gap -> gap.of().equals("all") && gap.kind().equals("writes") && gap.undecided() == null)
                .findFirst()
                .ifPresent(gap -> figures.add(
                        new OptionFigure(Kind.WRITE_OUTAGE, Math.max(0, gap.leastNanos()), gap.mostNanos())));
        findings.traffic().stream()
                .filter(calls -> List.of("write", "insert", "transfer").contains(calls.kind()))
                .findFirst()
                .ifPresent(calls -> figures.add(exactly(Kind.WRITE_LATENCY, calls.medianNanos())));
        return figures;
    }

    /** Returns the figures of one of several promotions in a run. Its outage counts from the order to promote. */
    static List<OptionFigure> of(Findings.Round round) {
        List<OptionFigure> figures = new ArrayList<>();
        figures.add(exactly(Kind.MISSING_WRITES, round.missing()));
        if (round.afterOrderNanos() >= 0) {
            figures.add(exactly(Kind.WRITE_OUTAGE, round.afterOrderNanos()));
        }
        if (round.medianNanos() >= 0) {
            figures.add(exactly(Kind.WRITE_LATENCY, round.medianNanos()));
        }
        return figures;
    }

    private static OptionFigure exactly(Kind kind, long value) {
        return new OptionFigure(kind, value, value);
    }

    /** Returns a text such as {@code 1.05 s ± 0.005 s} or {@code 12}. */
    String text() {
        return least == most ? kind.text(least) : Quantities.between(least, most);
    }
}
