package muster.pages.picture;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Collectors;
import muster.engine.workload.VariantResult;

/**
 * The goodput of each variant over time, one below the other on the same scales.
 *
 * @param results at least one result, each with its goodput
 * @param faultNanos how long the fault lasted; it began at 0
 */
public record GoodputPicture(List<VariantResult> results, long faultNanos) {
    private static final long SECOND = 1_000_000_000;
    private static final double LABEL = 20;
    private static final double PLOT = 44;
    private static final double LEFT = 28;

    /** Draws the picture as one {@code svg} element. The parameters are those of {@link Picture#draw}. */
    public String draw(int width, String id) {
        List<VariantResult.Goodput> all =
                results.stream().flatMap(result -> result.goodput().stream()).toList();
        LongSummaryStatistics seconds =
                all.stream().mapToLong(VariantResult.Goodput::second).summaryStatistics();
        long most = Math.max(
                1,
                all.stream()
                        .mapToLong(each -> Math.max(each.offered(), each.answered()))
                        .max()
                        .orElse(0));
        TimeAxis axis = new TimeAxis(seconds.getMin() * SECOND, (seconds.getMax() + 1) * SECOND, 0, LEFT, width - 16);
        double bottom = results.size() * (LABEL + PLOT);
        Svg svg = new Svg()
                .open(
                        "svg",
                        "class",
                        "picture",
                        "role",
                        "img",
                        "viewBox",
                        "0 0 %d %s".formatted(width, Svg.number(bottom + 22)),
                        "aria-labelledby",
                        id + "-title " + id + "-desc");
        svg.textElement("title", "Requests answered in time, for each second", "id", id + "-title");
        svg.textElement(
                "desc",
                results.stream().map(VariantResult::clause).collect(Collectors.joining("; ")),
                "id",
                id + "-desc");
        svg.rectangle(axis.x(0), 0, axis.x(faultNanos) - axis.x(0), bottom, "class", "fault");
        axis.ticks().forEach(tick -> axis.label(svg, tick, bottom + 16));
        double base = 0;
        for (VariantResult result : results) {
            svg.text(
                    LEFT,
                    base + LABEL - 4,
                    "name",
                    "%s (%s)".formatted(result.variant(), result.wrong() ? "wrong" : "right"));
            base += LABEL + PLOT;
            svg.text(LEFT - 5, base - PLOT + 9, "muted end", Long.toString(most));
            svg.path("M%s %sH%s".formatted(Svg.number(LEFT), Svg.number(base), Svg.number(axis.right())), "rule zero");
            StringBuilder offered = new StringBuilder();
            for (VariantResult.Goodput each : result.goodput()) {
                double x = axis.x(each.second() * SECOND);
                double next = axis.x((each.second() + 1) * SECOND);
                double height = PLOT * each.answered() / most;
                svg.rectangle(x, base - height, Math.max(0.5, next - x - 1), height, "class", "rate");
                offered.append("M%s %sH%s"
                        .formatted(Svg.number(x), Svg.number(base - PLOT * each.offered() / most), Svg.number(next)));
            }
            svg.path(offered.toString(), "stem");
        }
        return svg.close().toString();
    }
}
