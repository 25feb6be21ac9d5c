package muster.pages.decision;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import muster.engine.check.Quantities;
import muster.engine.report.Figure;

/**
 * Says what the runs show about one figure of several options under one failure. A smaller value is better. One option is clearly better
 * than another if each has enough decided runs and the intervals of their medians do not overlap. A difference in kind needs no statistics.
 *
 * @param samples the options that have runs of this failure
 */
record OptionRanking(List<Sample> samples) {

    /** With fewer runs of each option, their ranges lie apart by chance in more than one of 20 comparisons. */
    static final int NEEDED = 3;

    /** From this number of runs on, the interval of a median is narrower than the range. */
    private static final int NARROWER_FROM = 9;

    private static final int WORTH_RUNNING = 50;
    private static final double ONE_TAIL = 0.025;

    /** The width of the 95% interval of a median, in standard deviations of the runs, times the root of their number. */
    private static final double MEDIAN_INTERVAL = 2 * 1.96 * 1.2533;

    /**
     * The runs of one option.
     *
     * @param option its name
     * @param figures the decided figure of each run
     * @param behaviour what kind of thing happens with this option, as a clause; empty if the runs do not show it
     */
    record Sample(String option, List<Figure> figures, String behaviour) {

        private double[] values() {
            return figures.stream()
                    .mapToDouble(
                            figure -> figure.most() == null ? figure.least() : (figure.least() + figure.upper()) / 2.0)
                    .sorted()
                    .toArray();
        }

        private double median() {
            double[] values = values();
            return (values[(values.length - 1) / 2] + values[values.length / 2]) / 2;
        }

        /** Includes the uncertainty of the single figures. */
        private double variance() {
            double median = median();
            double spread = DoubleStream.of(values())
                    .map(value -> (value - median) * (value - median))
                    .sum();
            double width = figures.stream()
                    .filter(figure -> figure.most() != null)
                    .mapToDouble(figure -> Math.pow((figure.upper() - figure.least()) / 2.0, 2))
                    .sum();
            return (spread + width) / (figures.size() - 1);
        }

        private long from() {
            return figures.stream().mapToLong(Figure::least).sorted().toArray()[extremes(figures.size())];
        }

        private long to() {
            return figures.stream()
                    .mapToLong(Figure::upper)
                    .sorted()
                    .toArray()[figures.size() - 1 - extremes(figures.size())];
        }
    }

    /** Returns how many runs at each end lie outside the distribution-free 95% interval of the median. */
    private static int extremes(int runs) {
        double term = Math.pow(0.5, runs);
        double tail = term;
        int outside = 0;
        while (true) {
            term = term * (runs - outside) / (outside + 1);
            tail += term;
            if (tail > ONE_TAIL || term == 0) {
                return outside;
            }
            outside++;
        }
    }

    /** True if more runs can still show a difference that these do not. */
    boolean lacksRuns() {
        return samples.size() > 1 && kinds().size() < 2 && fewest() < NEEDED;
    }

    /** Returns the result in one or two sentences. */
    String sentence() {
        if (samples.size() < 2) {
            return "Not compared: only one option was measured under this failure.";
        }
        if (kinds().size() > 1) {
            return kinds().stream()
                    .map(kind -> "with %s, %s"
                            .formatted(
                                    names(samples.stream()
                                            .filter(sample -> sample.behaviour().equals(kind))
                                            .toList()),
                                    kind))
                    .collect(Collectors.joining("; ", "A difference in kind, which one run shows: ", "."));
        }
        if (fewest() < NEEDED) {
            return "Too few runs to compare, with %s of an option: %d runs of each would tell, unless their ranges overlap."
                    .formatted(fewest() == 0 ? "no decided run" : "only " + Quantities.count(fewest(), "run"), NEEDED);
        }
        List<Sample> ranked = samples.stream()
                .sorted(Comparator.comparingDouble(Sample::median))
                .toList();
        if (ranked.stream()
                .allMatch(sample -> sample.from() == sample.to()
                        && sample.to() == ranked.getFirst().to())) {
            return "No difference was measured.";
        }
        Sample best = ranked.getFirst();
        List<Sample> others = ranked.subList(1, ranked.size());
        List<Sample> worse =
                others.stream().filter(other -> other.from() > best.to()).toList();
        List<Sample> close =
                others.stream().filter(other -> !worse.contains(other)).toList();
        String clear =
                worse.isEmpty() ? "" : "Clearly better with %s than with %s. ".formatted(best.option(), names(worse));
        return (close.isEmpty()
                        ? clear
                        : "%sToo close to call between %s and %s: their intervals overlap. %s"
                                .formatted(clear, best.option(), names(close), more(best, close.getFirst())))
                .strip();
    }

    private String more(Sample best, Sample next) {
        double difference = next.median() - best.median();
        double runs =
                MEDIAN_INTERVAL * MEDIAN_INTERVAL * (best.variance() + next.variance()) / 2 / (difference * difference);
        if (difference == 0 || runs > WORTH_RUNNING || fewest() >= WORTH_RUNNING) {
            return "Even %d runs of each would hardly tell.".formatted(WORTH_RUNNING);
        }
        return "About %d runs of each would tell."
                .formatted(Math.max(Math.max(NARROWER_FROM, fewest() + 1), (int) Math.ceil(runs)));
    }

    private List<String> kinds() {
        return samples.stream()
                .map(Sample::behaviour)
                .filter(kind -> !kind.isEmpty())
                .distinct()
                .toList();
    }

    private int fewest() {
        return samples.stream()
                .mapToInt(sample -> sample.figures().size())
                .min()
                .orElse(0);
    }

    private static String names(List<Sample> some) {
        return some.stream().map(Sample::option).collect(Collectors.joining(", "));
    }
}
