package muster.study.history;

import muster.checker.verdict.VerdictKind;
import muster.engine.report.Figure;
import org.jspecify.annotations.Nullable;

/**
 * One {@link Figure} of one run, as the history prints it in JSON. The true value lies between {@code least} and {@code most}.
 *
 * @param indicator the measured figure
 * @param least the lower bound, in nanoseconds or as a number of writes
 * @param most the upper bound in the same unit; null if the outage had not ended when the run did
 * @param undecided why the figure is only a bound; null if it is decided
 * @param broken true if it broke the limit of its drill
 */
public record Measurement(
        Indicator indicator,
        long least,
        @Nullable Long most,
        @Nullable String undecided,
        boolean broken) {

    /** Creates a decided measurement. */
    public Measurement(Indicator indicator, long least, @Nullable Long most) {
        this(indicator, least, most, null, false);
    }

    static Measurement of(Indicator indicator, Figure figure) {
        return new Measurement(
                indicator, figure.least(), figure.most(), figure.reason(), figure.verdict() == Figure.Standing.BROKEN);
    }

    /** Returns the figure, which formats itself. */
    public Figure figure() {
        Figure figure = Figure.between(indicator.unit(), least, most);
        return undecided != null ? figure.undecided(undecided) : broken ? figure.judged(VerdictKind.BROKEN) : figure;
    }

    /** Returns a text for a column of seven characters: {@code 1.12 s}, or a bound such as {@code <4.60 s} and {@code >30.0 s}. */
    public String brief() {
        return figure().value()
                .map(indicator::text)
                .orElseGet(() -> most == null ? ">" + indicator.text(least) : "<" + indicator.text(most));
    }

    /** Returns 1 if this value is certainly larger, -1 if the other one is certainly larger, and 0 if the intervals overlap. */
    int compare(Measurement other) {
        if (other.most != null && least > other.most) {
            return 1;
        }
        return most != null && other.least > most ? -1 : 0;
    }
}
