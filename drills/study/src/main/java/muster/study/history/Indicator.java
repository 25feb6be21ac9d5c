package muster.study.history;

import java.math.BigDecimal;
import java.util.Optional;
import muster.engine.check.Quantities;
import muster.engine.report.Findings;
import muster.engine.report.Findings.Gap;
import muster.engine.report.Findings.Phase;

/** A figure that is compared between runs. For every figure, a larger value is worse. */
public enum Indicator {
    /** The longest time without an acknowledged write. */
    WRITE_OUTAGE("write outage", Unit.NANOSECONDS) {
        @Override
        Optional<Measurement> measure(Findings findings) {
            return outage(findings, "writes");
        }
    },

    /** The longest time without an acknowledged read, not counting reads that may be stale. */
    READ_OUTAGE("read outage", Unit.NANOSECONDS) {
        @Override
        Optional<Measurement> measure(Findings findings) {
            return outage(findings, "reads");
        }
    },

    /** The time from the fault until all members answer, follow the same leader and have caught up. */
    TIME_TO_REDUNDANCY("time to redundancy", Unit.NANOSECONDS) {
        @Override
        Optional<Measurement> measure(Findings findings) {
            return findings.phases().stream()
                    .filter(phase -> phase.name().equals("full redundancy"))
                    .findFirst()
                    .flatMap(phase -> reached(phase, findings));
        }
    },

    /** Acknowledged writes that no server has after the recovery. */
    LOST_WRITES("lost writes", Unit.WRITES) {
        @Override
        Optional<Measurement> measure(Findings findings) {
            return counted(findings, findings.writeCounts().lost());
        }
    },

    /** Acknowledged writes that only one server had, whose data was then discarded. They were salvaged from that server. */
    DIVERGED_WRITES("diverged writes", Unit.WRITES) {
        @Override
        Optional<Measurement> measure(Findings findings) {
            return counted(findings, findings.writeCounts().diverged());
        }
    };

    /** The unit of the values. */
    enum Unit {
        NANOSECONDS,
        WRITES
    }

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
    abstract Optional<Measurement> measure(Findings findings);

    /** Formats a value with its unit, such as {@code 1.12 s} or {@code 1 204}. */
    public String text(long value) {
        return switch (unit) {
            case NANOSECONDS -> Quantities.length(value);
            case WRITES -> Quantities.grouped(value);
        };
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

    /** Formats an interval with its unit, such as {@code 1.12 s ± 0.005 s} or {@code 1 204}. */
    String text(long least, long most) {
        return switch (unit) {
            case NANOSECONDS -> Quantities.between(least, most);
            case WRITES -> Quantities.grouped(least);
        };
    }

    Optional<Measurement> counted(Findings findings, long writes) {
        return findings.writeCounts().readBack()
                ? Optional.of(new Measurement(this, writes, writes))
                : Optional.empty();
    }

    Optional<Measurement> outage(Findings findings, String kind) {
        return findings.gaps().stream()
                .filter(gap -> gap.of().equals("all") && gap.kind().equals(kind))
                .findFirst()
                .flatMap(this::lasted);
    }

    private Optional<Measurement> lasted(Gap gap) {
        if (gap.open()) {
            return Optional.of(new Measurement(this, gap.leastNanos(), null));
        }
        return gap.undecided() == null
                ? Optional.of(new Measurement(this, Math.max(0, gap.leastNanos()), gap.mostNanos()))
                : Optional.empty();
    }

    Optional<Measurement> reached(Phase phase, Findings findings) {
        if (phase.at() != null) {
            return Optional.of(new Measurement(
                    this,
                    Math.max(0, phase.at().fromNanos()),
                    Math.max(0, phase.at().toNanos())));
        }
        return phase.missed()
                ? Optional.of(new Measurement(this, Math.max(0, findings.endNanos() - findings.zeroNanos()), null))
                : Optional.empty();
    }
}
