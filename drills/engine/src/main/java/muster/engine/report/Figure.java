package muster.engine.report;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import muster.checker.verdict.VerdictKind;
import muster.engine.check.Quantities;
import org.jspecify.annotations.Nullable;

/**
 * A measured value with its interval, its count and its verdict. Every page that quotes a report does so through this type, and no method
 * turns an undecided figure or a wide interval into one number. {@link RunFigures} reads figures from a report.
 *
 * @param unit the unit of all bounds
 * @param least the lower bound of the value, or of the median of several runs
 * @param most the upper bound; null if there is none, such as for an outage that had not ended when the run did
 * @param count the number of runs
 * @param lowest the lower bound of the smallest value of all runs
 * @param highest the upper bound of the largest value; null if there is none
 * @param verdict the verdict of the check that judged it; {@code measured} if none did
 * @param reason why it is undecided, as a phrase; null if it is not
 */
public record Figure(
        Unit unit,
        long least,
        @Nullable Long most,
        int count,
        long lowest,
        @Nullable Long highest,
        Standing verdict,
        @Nullable String reason) {

    /** The verdict of the check that judged a figure, or {@code MEASURED} if none did. An undecided figure is only a bound. */
    public enum Standing {
        MEASURED,
        HOLDS,
        BROKEN,
        UNDECIDED
    }

    /** What a figure counts. */
    public enum Unit {
        NANOSECONDS,
        WRITES;

        /** Formats a value, such as {@code 1.12 s} or {@code 1 204}. */
        public String text(long value) {
            return this == NANOSECONDS ? Quantities.length(value) : Quantities.grouped(value);
        }
    }

    /** Returns the figure of one run that lies between two bounds; {@code most} is null if there is no upper one. */
    public static Figure between(Unit unit, long least, @Nullable Long most) {
        long from = Math.max(0, least);
        Long to = most == null ? null : (Long) Math.max(from, most);
        return new Figure(unit, from, to, 1, from, to, Standing.MEASURED, null);
    }

    /** Returns the figure of one run without an uncertainty of its own, such as a count. */
    public static Figure exactly(Unit unit, long value) {
        return between(unit, value, value);
    }

    /**
     * Returns the median of the decided figures, with their range. If none is decided, returns the first one, which stays undecided.
     *
     * @param figures figures of single runs, in one unit
     */
    public static Optional<Figure> median(List<Figure> figures) {
        List<Figure> decided = figures.stream().filter(Figure::decided).toList();
        if (decided.size() < 2) {
            return (decided.isEmpty() ? figures : decided).stream().findFirst();
        }
        long[] leasts = decided.stream().mapToLong(Figure::least).sorted().toArray();
        long[] mosts = decided.stream().mapToLong(Figure::upper).sorted().toArray();
        List<Standing> verdicts =
                decided.stream().map(Figure::verdict).distinct().toList();
        return Optional.of(new Figure(
                decided.getFirst().unit,
                median(leasts),
                mosts[mosts.length / 2] == Long.MAX_VALUE ? null : (Long) median(mosts),
                decided.size(),
                leasts[0],
                LongStream.of(mosts).anyMatch(most -> most == Long.MAX_VALUE) ? null : (Long) mosts[mosts.length - 1],
                verdicts.contains(Standing.BROKEN) ? Standing.BROKEN : verdicts.getFirst(),
                null));
    }

    private static long median(long[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** Returns a copy with the verdict {@code holds} or {@code broken}. */
    public Figure judged(VerdictKind by) {
        return new Figure(unit, least, most, count, lowest, highest, Standing.valueOf(by.name()), null);
    }

    /** Returns an undecided copy. It keeps one bound: the upper one if there is one, because something else may have caused the rest. */
    public Figure undecided(String why) {
        long from = most == null ? least : 0;
        return new Figure(unit, from, most, count, from, highest, Standing.UNDECIDED, why);
    }

    /** True unless the verdict is undecided. Only decided figures may be compared. */
    public boolean decided() {
        return reason == null;
    }

    /** Returns the upper bound; {@link Long#MAX_VALUE} if there is none. */
    public long upper() {
        return Objects.requireNonNullElse(most, Long.MAX_VALUE);
    }

    /** Returns the value as one number; empty if it is undecided or its interval is wide. */
    public Optional<Long> value() {
        return decided() && most != null && (most - least) * Quantities.SHARP_PARTS <= most
                ? Optional.of(least + (most - least) / 2)
                : Optional.empty();
    }

    /**
     * Returns all that is known: {@code 1.12 s ± 0.005 s}, {@code 1.33 s (1.02 s to 1.71 s in 3 runs)}, or
     * {@code at most 4.60 s (undecided: not steady before the fault)}.
     */
    public String text() {
        if (!decided()) {
            return "%s (undecided: %s)".formatted(bounds(), reason);
        }
        if (count > 1) {
            return bounds() + range() + mark();
        }
        return (most == null || least == most || unit != Unit.NANOSECONDS ? bounds() : Quantities.between(least, most))
                + mark();
    }

    /** Returns what follows the median of several runs, such as {@code " (1.02 s to 1.71 s in 3 runs)"}; empty for one run. */
    public String range() {
        if (count == 1) {
            return "";
        }
        return lowest == Objects.requireNonNullElse(highest, -1L)
                ? " in each of %d runs".formatted(count)
                : " (%s to %s in %d runs)"
                        .formatted(unit.text(lowest), highest == null ? "no end" : unit.text(highest), count);
    }

    /** Returns a text for a sentence or a narrow cell: {@code 1.12 s}, {@code 1.02 s to 1.71 s}, {@code at most 4.60 s (undecided)}. */
    public String brief() {
        return bounds() + mark();
    }

    private String mark() {
        return !decided() ? " (undecided)" : verdict == Standing.BROKEN ? " (broken)" : "";
    }

    /** Returns the value or its bounds alone. For an undecided figure, the caller must show {@link #reason()} beside it. */
    public String bounds() {
        if (most == null) {
            return "more than " + unit.text(least);
        }
        return value().map(unit::text)
                .orElseGet(() -> least == 0
                        ? "at most " + unit.text(most)
                        : "%s to %s".formatted(unit.text(least), unit.text(most)));
    }
}
