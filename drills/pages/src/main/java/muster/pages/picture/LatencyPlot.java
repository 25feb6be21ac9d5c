package muster.pages.picture;

import java.util.EnumMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;
import muster.engine.history.OperationList;

/** Draws a mark for each call. The horizontal position is the time at which the call was due, and the vertical position is its latency. */
final class LatencyPlot {

    private final PictureFrame injectionContext;
    private final Box box;

    /** The outcome of a call, and how it is drawn. */
    enum Mark {
        READ("acknowledged read", "acked read", ScatterMarks.Shape.CIRCLE),
        WRITE("acknowledged write", "acked write", ScatterMarks.Shape.CIRCLE),
        REFUSED("refused", "refused", ScatterMarks.Shape.CROSS),
        UNKNOWN("unknown", "unknown", ScatterMarks.Shape.TRIANGLE);

        private final String label;
        private final String css;
        private final ScatterMarks.Shape shape;

        Mark(String label, String css, ScatterMarks.Shape shape) {
            this.label = label;
            this.css = css;
            this.shape = shape;
        }

        static Mark of(OperationList calls, int index) {
            if (calls.answered(index)) {
                return calls.mutates(index) ? WRITE : READ;
            }
            return calls.denied(index) ? REFUSED : UNKNOWN;
        }

        String label() {
            return label;
        }

        String css() {
            return css;
        }

        ScatterMarks.Shape shape() {
            return shape;
        }
    }

    LatencyPlot(PictureFrame injectionContext, Box box) {
        this.injectionContext = injectionContext;
        this.box = box;
    }

    void draw(Svg svg) {
        OperationList calls = injectionContext.calls();
        if (calls.isEmpty()) {
            svg.text(box.x(), box.y() + 16, "muted", "No calls were sent.");
            return;
        }
        LongSummaryStatistics latencies = IntStream.range(0, calls.size())
                .mapToLong(index -> injectionContext.latencyNanos(calls, index))
                .summaryStatistics();
        LatencyAxis axis = LatencyAxis.over(latencies.getMin(), latencies.getMax(), box.y(), box.bottom());
        for (long tick : axis.ticks()) {
            String y = Svg.number(axis.y(tick));
            svg.leaf(
                    "line",
                    "x1",
                    Svg.number(box.x()),
                    "x2",
                    Svg.number(box.right()),
                    "y1",
                    y,
                    "y2",
                    y,
                    "class",
                    "rule");
            svg.text(box.x() - 8, axis.y(tick) + 4, "muted end", LatencyAxis.label(tick));
        }
        Map<Mark, ScatterMarks> dots = new EnumMap<>(Mark.class);
        for (int index = 0; index < calls.size(); index++) {
            dots.computeIfAbsent(Mark.of(calls, index), grade -> new ScatterMarks())
                    .add(
                            injectionContext.axis().x(calls.dueNanos(index)),
                            axis.y(injectionContext.latencyNanos(calls, index)));
        }
        dots.forEach((grade, marked) -> svg.path(marked.path(grade.shape()), "dots " + grade.css()));
    }
}
