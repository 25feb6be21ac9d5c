package muster.study.history;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import muster.engine.drill.Observation;

/**
 * The runs of one drill on one site.
 *
 * @param drill the drill's name
 * @param title the drill's title in the newest run
 * @param site the site
 * @param runs the runs, newest first; at least one
 * @param trends the trend of each figure that a run measured; empty for observations, because their faults differ
 */
public record DrillHistory(String drill, String title, String site, List<PastRun> runs, List<Trend> trends) {

    /** @param runs newest first, at least one */
    static DrillHistory of(List<PastRun> runs) {
        PastRun newest = runs.getFirst();
        return new DrillHistory(newest.drill(), newest.title(), newest.site(), runs, trends(runs));
    }

    /** Returns the newest run. */
    public PastRun newest() {
        return runs.getFirst();
    }

    /** Returns the trends of the figures that became worse. */
    public List<Trend> regressions() {
        return trends.stream().filter(Trend::regressed).toList();
    }

    /** True for runs without injected faults. These are not compared, because the faults that they observe differ. */
    public boolean observed() {
        return Observation.named(drill).isPresent();
    }

    /** Summarizes the trends, for example as {@code regression: write outage} or {@code not enough runs (2 of 6)}. */
    public String summary() {
        if (trends.isEmpty()) {
            return "not compared";
        }
        if (!regressions().isEmpty()) {
            return "regression: "
                    + regressions().stream()
                            .map(trend -> trend.indicator().title())
                            .collect(Collectors.joining(", "));
        }
        int most = trends.stream().mapToInt(Trend::runs).max().orElse(0);
        return most < Trend.NEEDED ? "not enough runs (%d of %d)".formatted(most, Trend.NEEDED) : "no regression found";
    }

    /** Returns the runs whose figures can be compared: complete runs under the same conditions as the newest complete one. */
    static List<PastRun> comparable(List<PastRun> runs) {
        List<PastRun> complete =
                runs.stream().filter(run -> run.excluded() == null).toList();
        return complete.stream()
                .filter(run -> run.conditions().equals(complete.getFirst().conditions()))
                .toList();
    }

    /** True if a run measured the figure. Diverged writes must also have occurred, because most stores cannot diverge. */
    static boolean wasMeasured(Indicator indicator, List<PastRun> runs) {
        long least = indicator == Indicator.DIVERGED_WRITES ? 1 : 0;
        return runs.stream()
                .flatMap(run -> run.measurement(indicator).stream())
                .anyMatch(measurement -> measurement.least() >= least);
    }

    private static List<Trend> trends(List<PastRun> runs) {
        if (Observation.named(runs.getFirst().drill()).isPresent()) {
            return List.of();
        }
        List<PastRun> compared = comparable(runs);
        return Arrays.stream(Indicator.values())
                .filter(indicator -> wasMeasured(indicator, runs))
                .map(indicator -> Trend.of(
                        indicator,
                        compared.stream()
                                .flatMap(run -> run.measurement(indicator).stream())
                                .filter(measurement -> measurement.figure().decided())
                                .toList()))
                .toList();
    }
}
