package muster.pages.picture;

import java.util.List;
import muster.engine.report.Figure;
import org.jspecify.annotations.Nullable;

/**
 * Draws write outages as bars on one time axis. The picture has its own colours, so it can be a file of its own as well as part of a page.
 *
 * @param title names the picture for screen readers
 * @param groups the outages, by failure
 */
public record OutagePicture(String title, List<Group> groups) {

    private static final double WIDTH = 760;
    private static final double LEFT = 96;
    private static final double RIGHT = 480;
    private static final double ROW = 22;
    private static final double BAR = 14;
    private static final double HEADING = 28;
    private static final double FOOT = 64;
    private static final long SECOND = 1_000_000_000;

    private static final String STYLE = """
            .outages { --paper: #fff; --ink: #1a1e23; --muted: #555e68; --line: #dde1e6; --own: #0b5394; --wait: #b4cfe8; }
            @media (prefers-color-scheme: dark) {
              .outages { --paper: #14171b; --ink: #e7eaee; --muted: #a2abb5; --line: #2e343b; --own: #8ec5f6; --wait: #2f5375; }
            }
            .outages text { font: 13px system-ui, sans-serif; fill: var(--ink); }
            .outages .name { font-weight: 600; }
            .outages .name, .outages .amount { paint-order: stroke; stroke: var(--paper); stroke-width: 4px; }
            .outages .muted { fill: var(--muted); } .outages .middle { text-anchor: middle; }
            .outages .paper { fill: var(--paper); } .outages .rule { stroke: var(--line); }
            .outages .own { fill: var(--own); } .outages .wait { fill: var(--wait); }
            .outages .bound { fill: none; stroke: var(--muted); stroke-dasharray: 3 2; }
            """;

    /** The outages of one failure. */
    public record Group(String title, List<Bar> bars) {}

    /**
     * One outage.
     *
     * @param store the name in front of the bar
     * @param outage its length; null if it was not measured
     * @param waitNanos how much of it the drill waited before it acted
     * @param label the text behind the bar
     */
    public record Bar(String store, @Nullable Figure outage, long waitNanos, String label) {}

    /** Returns the SVG element. */
    public String draw() {
        long longest = groups.stream()
                .flatMap(group -> group.bars().stream())
                .mapToLong(bar -> bar.outage() == null ? 0 : end(bar.outage()))
                .max()
                .orElse(0);
        TimeAxis axis = new TimeAxis(0, Math.max(SECOND, longest), 0, LEFT, RIGHT);
        double bottom = groups.stream()
                        .mapToDouble(group -> HEADING + group.bars().size() * ROW)
                        .sum()
                + 8;
        Svg svg = new Svg();
        svg.open(
                        "svg",
                        "xmlns",
                        "http://www.w3.org/2000/svg",
                        "class",
                        "outages",
                        "role",
                        "img",
                        "width",
                        Svg.number(WIDTH),
                        "viewBox",
                        "0 0 %s %s".formatted(Svg.number(WIDTH), Svg.number(bottom + FOOT)),
                        "style",
                        "max-width: 100%; height: auto")
                .textElement("title", title)
                .textElement("style", STYLE)
                .rectangle(0, 0, WIDTH, bottom + FOOT, "class", "paper");
        for (TimeAxis.Tick tick : axis.ticks()) {
            double x = axis.x(tick.atNanos());
            svg.path("M%s %sV%s".formatted(Svg.number(x), Svg.number(HEADING), Svg.number(bottom)), "rule")
                    .text(x, bottom + 16, "muted middle", tick.label());
        }
        double y = 0;
        for (Group group : groups) {
            svg.text(4, y + HEADING - 6, "name", group.title());
            y += HEADING;
            for (Bar bar : group.bars()) {
                draw(svg, axis, bar, y + (ROW - BAR) / 2);
                y += ROW;
            }
        }
        legend(svg, bottom + 36);
        return svg.close().toString();
    }

    private static void draw(Svg svg, TimeAxis axis, Bar bar, double y) {
        svg.text(12, y + BAR - 2, "muted", bar.store());
        Figure outage = bar.outage();
        double end = outage == null ? LEFT : axis.x(end(outage));
        if (outage != null) {
            double certain = axis.x(outage.decided() ? outage.value().orElse(outage.least()) : 0);
            double waited = Math.min(certain, axis.x(bar.waitNanos()));
            svg.rectangle(LEFT, y, waited - LEFT, BAR, "class", "wait")
                    .rectangle(waited, y, certain - waited, BAR, "class", "own");
            if (end > certain) {
                svg.rectangle(certain, y, end - certain, BAR, "class", "bound");
            }
        }
        svg.text(end + 6, y + BAR - 2, outage == null ? "amount muted" : "amount", bar.label());
    }

    private static long end(Figure outage) {
        return outage.value().orElse(outage.most() == null ? outage.least() : outage.upper());
    }

    private static void legend(Svg svg, double y) {
        double x = 4;
        for (List<String> entry : List.of(
                List.of("own", "the store's own time"),
                List.of("wait", "the drill holds the fault"),
                List.of("bound", "uncertain: only a bound is known"))) {
            svg.rectangle(x, y, BAR, BAR, "class", entry.getFirst())
                    .text(x + BAR + 6, y + BAR - 2, "muted", entry.getLast());
            x += BAR + 30 + 6.6 * entry.getLast().length();
        }
    }
}
