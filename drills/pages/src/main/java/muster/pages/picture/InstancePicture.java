package muster.pages.picture;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.workload.VariantResult.InstanceCall;

/**
 * A timeline of one instance of an anomaly. Each operation is a bar from its start until its client stopped waiting, below its description.
 *
 * @param calls at least one operation, in the order of their start
 */
public record InstancePicture(List<InstanceCall> calls) {
    private static final double LINE = 15;
    private static final double BAR = 18;
    private static final double MARGIN = 16;
    private static final double LETTER = 6.4;

    /** Draws the picture as one {@code svg} element. The parameters are those of {@link Picture#draw}. */
    public String draw(int width, String id) {
        long from = calls.getFirst().fromNanos();
        long to = calls.stream().mapToLong(InstanceCall::toNanos).max().orElseThrow();
        long margin = Math.max(1_000_000, (to - from) / 50);
        TimeAxis axis = new TimeAxis(from - margin, to + margin, 0, MARGIN, width - MARGIN);
        int letters = (int) ((width - 2 * MARGIN) / LETTER);
        double bottom = calls.stream()
                .mapToDouble(call -> lines(call, letters).size() * LINE + BAR)
                .sum();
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
        svg.textElement("title", "One instance, in seconds from the start of the fault", "id", id + "-title");
        svg.textElement(
                "desc",
                calls.stream().map(InstancePicture::describe).collect(Collectors.joining("; ")),
                "id",
                id + "-desc");
        for (TimeAxis.Tick tick : axis.ticks()) {
            String x = Svg.number(axis.x(tick.atNanos()));
            svg.leaf("line", "x1", x, "x2", x, "y1", "0", "y2", Svg.number(bottom), "class", "rule");
            axis.label(svg, tick, bottom + 16);
        }
        double y = 0;
        for (InstanceCall call : calls) {
            double x = axis.x(call.fromNanos());
            List<String> lines = lines(call, letters);
            boolean fits = lines.stream().allMatch(line -> x + line.length() * LETTER < axis.right());
            for (String line : lines) {
                y += LINE;
                svg.text(fits ? x : axis.right(), y - 2, fits ? "" : "end", line);
            }
            svg.rectangle(x, y + 2, Math.max(3, axis.x(call.toNanos()) - x), 9, "class", "call " + call.outcome());
            y += BAR;
        }
        return svg.close().toString();
    }

    private static String describe(InstanceCall call) {
        return call.actor() + " " + call.text();
    }

    private static List<String> lines(InstanceCall call, int letters) {
        return Pattern.compile("\\S.{0,%d}(?= |$)|\\S+".formatted(letters - 1))
                .matcher(describe(call))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
