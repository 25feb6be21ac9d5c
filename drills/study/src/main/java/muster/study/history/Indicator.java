package muster.study.history;

import java.math.BigDecimal;
import java.util.Optional;
import muster.engine.check.Quantities;
import muster.engine.report.Figure;
import muster.engine.report.Figure.Unit;
import muster.engine.report.Findings;
import muster.engine.report.RunFigures;

/** A figure that is compared between runs. For every figure, a larger value is worse. */
public enum Indicator {
    /** The longest time without an acknowledged write. */
    WRITE_OUTAGE("write outage", Unit.NANOSECONDS),

    /** The longest time without an acknowledged read, not counting reads that may be stale. */
    READ_OUTAGE("read outage", Unit.NANOSECONDS),

    /** The time from the fault until all members answer, follow the same leader and have caught up. */
    TIME_TO_REDUNDANCY("time to redundancy", Unit.NANOSECONDS),

    /** Acknowledged writes that no server has after the recovery. */
    LOST_WRITES("lost writes", Unit.WRITES),

    /** Acknowledged writes that only one server had, whose data was then discarded. They were salvaged from that server. */
    DIVERGED_WRITES("diverged writes", Unit.WRITES);

    private static final long SECOND = 1_000_000_000;
    private static final int NANO_DIGITS = 9;

    private final String title;
    private final Unit unit;

    Indicator(String title, Unit unit) {
        this.title = title;
        this.unit = unit;
    }

    /** Returns the name for reports. */
    public String title() {
        return title;
    }

    /** Reads the value from a run's findings; empty if the run did not measure it. */
    Optional<Measurement> measure(Findings findings) {
        RunFigures run = new RunFigures(findings);
        Optional<Figure> figure = switch (this) {
            case WRITE_OUTAGE -> run.writeOutage();
            case READ_OUTAGE -> run.readOutage();
            case TIME_TO_REDUNDANCY -> run.redundancy();
            case LOST_WRITES -> run.lostWrites();
            case DIVERGED_WRITES -> run.divergedWrites();
        };
        return figure.map(found -> Measurement.of(this, found));
    }

    Unit unit() {
        return unit;
    }

    /** Formats a value with its unit, such as {@code 1.12 s} or {@code 1 204}. */
    public String text(long value) {
        return unit.text(value);
    }

    /** Formats a round value for an axis, such as {@code 2 s}, {@code 500 ms} or {@code 0}. */
    String tick(long value) {
        return switch (unit) {
            case NANOSECONDS ->
                value >= SECOND || value == 0
                        ? BigDecimal.valueOf(value, NANO_DIGITS)
                                        .stripTrailingZeros()
                                        .toPlainString() + " s"
                        : value / (SECOND / 1000) + " ms";
            case WRITES -> Quantities.grouped(value);
        };
    }
}
