package muster.pages.picture;

import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * A picture of one figure over several runs, with the oldest on the left. Each run has a bar for its interval and a dot in the middle. One
 * line shows the median of the earlier runs, and another one that of the newest runs.
 *
 * @param title the picture's title
 * @param description describes the picture for screen readers
 * @param points the runs, oldest first
 * @param label formats a value for the axis
 */
public record TrendPicture(String title, String description, List<Point> points, LongFunction<String> label) {

    private static final double WIDTH = 344;
    private static final double HEIGHT = 148;
    private static final Box BOX = new Box(56, 10, 276, 110);
    private static final int MOST_TICKS = 3;
    private static final long WIDEST_SPACING = 60;

    /** The shortest step of {@link TimeAxis}. Whole numbers are multiplied by it, so that their steps are at least 1. */
    private static final long FINEST = 1_000_000;

    /** The group to which a run belongs. */
    public enum Group {
        EARLIER,
        NEWEST,
        /** The run is not compared with the others. */
        EXCLUDED
    }

    /**
     * One run.
     *
     * @param day the run's date, for the axis
     * @param group the group to which it belongs
     * @param least the lower end of its interval
     * @param most the upper end; equal to the lower end if there is none
     * @param open true if there is no upper end
     */
    public record Point(String day, Group group, long least, long most, boolean open) {

        long middle() {
            return least + (most - least) / 2;
        }
    }

    /**
     * Draws the picture as an SVG element.
     *
     * @param id an ID that is unique within the page
     */
    public String draw(String id) {
        Svg svg = new Svg();
        svg.open(
                "svg",
                "xmlns",
                "http://www.w3.org/2000/svg",
                "viewBox",
                "0 0 %s %s".formatted(Svg.number(WIDTH), Svg.number(HEIGHT)),
                "class",
                "picture",
                "role",
                "img",
                "aria-labelledby",
                "%s-title %s-desc".formatted(id, id));
        svg.textElement("title", title, "id", id + "-title");
        svg.textElement("desc", description, "id", id + "-desc");
        long highest = points.stream().mapToLong(Point::most).max().orElse(0);
        long step = step(highest);
        long top = Math.max(step, Math.ceilDiv(highest, step) * step);
        for (long value = 0; value <= top; value += step) {
            double y = y(value, top);
            line(svg, new Box(BOX.x(), y, BOX.width(), 0), value == 0 ? "rule zero" : "rule");
            svg.text(BOX.x() - 8, y + 4, "muted end", label.apply(value));
        }
        median(svg, Group.EARLIER, top);
        median(svg, Group.NEWEST, top);
        for (int i = 0; i < points.size(); i++) {
            point(svg, points.get(i), x(i), top);
        }
        days(svg);
        return svg.close().toString();
    }

    private void days(Svg svg) {
        String first = points.getFirst().day();
        String last = points.getLast().day();
        svg.text(BOX.x(), HEIGHT - 8, "muted", first);
        if (!first.equals(last)) {
            svg.text(BOX.right(), HEIGHT - 8, "muted end", last);
        }
    }

    private static void point(Svg svg, Point point, double x, long top) {
        String css = point.group().name().toLowerCase(java.util.Locale.ROOT);
        double upper = point.open() ? BOX.y() : y(point.most(), top);
        double lower = y(point.least(), top);
        line(svg, new Box(x, upper, 0, lower - upper), "interval " + css);
        svg.leaf(
                "circle",
                "cx",
                Svg.number(x),
                "cy",
                Svg.number(y(point.middle(), top)),
                "r",
                "3.5",
                "class",
                "run " + css);
    }

    /** Draws a line at the median of a group, over the width of its points. */
    private void median(Svg svg, Group group, long top) {
        List<Integer> places = java.util.stream.IntStream.range(0, points.size())
                .filter(index -> points.get(index).group() == group)
                .boxed()
                .toList();
        if (places.size() < 2) {
            return;
        }
        long[] middles = places.stream()
                .map(points::get)
                .sorted(Comparator.comparingLong(Point::middle))
                .mapToLong(Point::middle)
                .toArray();
        long median = LongStream.of(middles[(middles.length - 1) / 2], middles[middles.length / 2])
                        .sum()
                / 2;
        double from = x(places.getFirst()) - 5;
        double to = x(places.getLast()) + 5;
        line(
                svg,
                new Box(from, y(median, top), to - from, 0),
                "median " + group.name().toLowerCase(java.util.Locale.ROOT));
    }

    private static void line(Svg svg, Box box, String css) {
        svg.leaf(
                "line",
                "x1",
                Svg.number(box.x()),
                "x2",
                Svg.number(box.right()),
                "y1",
                Svg.number(box.y()),
                "y2",
                Svg.number(box.bottom()),
                "class",
                css);
    }

    /** Returns a point's horizontal position. A few points start at the left; many use the whole width. */
    private double x(int index) {
        double spacing = Math.min(WIDEST_SPACING, (BOX.width() - 20) / Math.max(1, points.size() - 1));
        return BOX.x() + 10 + index * spacing;
    }

    private static double y(long value, long top) {
        return BOX.bottom() - BOX.height() * value / top;
    }

    private static long step(long highest) {
        return highest < FINEST
                ? Math.max(1, TimeAxis.step(Math.ceilDiv(highest * FINEST, MOST_TICKS)) / FINEST)
                : TimeAxis.step(Math.ceilDiv(highest, MOST_TICKS));
    }
}
