package muster.pages.picture;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import muster.engine.check.Quantities;
import muster.engine.check.node.FaultPeriod;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.NodeEvent;
import muster.engine.report.Report;
import org.jspecify.annotations.Nullable;

/** Lamport's space-time diagram of the messages around one fault: a line for each node, and an arrow for each message. */
public record SpaceTimePicture(NodeTrace trace, NodeTrace.Excerpt excerpt) {
    /** More arrows cannot be told apart. Those of an election are drawn first. */
    private static final int MOST_MESSAGES = 400;

    private static final int MOST_CLOCKS = 60;
    private static final int MOST_FAULTS = 10;
    private static final double TOP = 44;
    private static final double LEFT = 36;

    /** Returns a picture for each of the first faults. */
    public static List<SpaceTimePicture> of(Report report) {
        NodeTrace trace = new NodeTrace(report.evidence());
        return trace.excerpts().stream()
                .limit(MOST_FAULTS)
                .map(excerpt -> new SpaceTimePicture(trace, excerpt))
                .toList();
    }

    /** Draws it as one {@code svg} element. */
    public String draw(int width, String id) {
        List<String> nodes = trace.nodes();
        FaultPeriod fault = excerpt.fault();
        TimeAxis axis =
                new TimeAxis(excerpt.time().fromNanos(), excerpt.time().toNanos(), fault.fromNanos(), LEFT, width - 24);
        List<NodeEvent.Sent> all = trace.betweenNodes().stream()
                .filter(sent -> axis.shows(sent.atNanos()))
                .toList();
        List<NodeEvent.Sent> shown = all.stream()
                .sorted(Comparator.comparing(sent -> !css(sent).equals("vote")))
                .limit(MOST_MESSAGES)
                .toList();
        String title = "%s: %s%s"
                .formatted(
                        fault.describe(),
                        shown.size() < all.size() ? shown.size() + " of " : "",
                        Quantities.count(all.size(), "message"));
        double bottom = y(nodes.getLast()) + 16;
        Svg svg = new Svg()
                .open(
                        "svg",
                        "class",
                        "picture",
                        "role",
                        "img",
                        "viewBox",
                        "0 0 %d %s".formatted(width, Svg.number(bottom + 30)),
                        "aria-labelledby",
                        id);
        svg.textElement("title", title, "id", id).text(0, 14, "name", title);
        for (TimeAxis.Tick tick : axis.ticks()) {
            double x = axis.x(tick.atNanos());
            svg.path(line(x, TOP - 16, x, bottom), tick.atNanos() == fault.fromNanos() ? "rule zero" : "rule")
                    .text(x, bottom + 14, "muted middle", tick.label());
        }
        for (String node : nodes) {
            if (fault.members().contains(node)) {
                svg.rectangle(
                        axis.x(fault.fromNanos()),
                        y(node) - 8,
                        axis.x(fault.endNanos()) - axis.x(fault.fromNanos()),
                        16,
                        "class",
                        "struck");
            }
            svg.path(line(LEFT, y(node), axis.right(), y(node)), "stem").text(0, y(node) + 4, "name", node);
        }
        Map<NodeTrace.MessageId, NodeEvent.Received> deliveries = trace.deliveries();
        shown.reversed().forEach(sent -> message(svg, axis, sent, deliveries.get(NodeTrace.MessageId.of(sent))));
        clocks(svg, axis, shown);
        trace.claims().stream()
                .filter(claim -> axis.shows(claim.atNanos()))
                .forEach(claim -> svg.text(
                        axis.x(claim.atNanos()) - 6,
                        y(claim.node()) - 7,
                        "panel name end",
                        "leads in term " + claim.term()));
        return svg.close().toString();
    }

    /** Labels the sends with their integer clocks, where there is room. */
    private void clocks(Svg svg, TimeAxis axis, List<NodeEvent.Sent> shown) {
        Map<String, Double> free = new HashMap<>();
        for (NodeEvent.Sent sent : shown) {
            Long clock = sent.clock() == null ? null : sent.clock().get("");
            double x = axis.x(sent.atNanos());
            if (clock != null && x >= free.getOrDefault(sent.node(), 0.0)) {
                svg.text(x, y(sent.node()) - 6, "panel middle", clock.toString());
                free.put(sent.node(), x + Math.max(8 * clock.toString().length() + 6, axis.right() / MOST_CLOCKS));
            }
        }
    }

    private void message(Svg svg, TimeAxis axis, NodeEvent.Sent sent, NodeEvent.@Nullable Received received) {
        double x = axis.x(sent.atNanos());
        double from = y(sent.node());
        double to = y(sent.to());
        svg.open("g", "class", "message " + (received == null ? "lost" : css(sent)));
        svg.textElement(
                "title",
                "%s → %s: %s%s%s"
                        .formatted(
                                sent.node(),
                                sent.to(),
                                sent.type(),
                                sent.term() == null ? "" : ", term " + sent.term(),
                                received == null ? ", lost" : ""));
        if (received == null) {
            double end = to - Math.signum(to - from) * 11;
            svg.path(
                    line(x, from, x + 3, end) + line(x, end - 3, x + 6, end + 3) + line(x, end + 3, x + 6, end - 3),
                    "");
        } else {
            // An arrival after the right edge ends there, on the way.
            double part = axis.shows(received.atNanos())
                    ? 1
                    : (double) (axis.toNanos() - sent.atNanos()) / (received.atNanos() - sent.atNanos());
            svg.path(line(x, from, axis.x(received.atNanos()), from + (to - from) * part), "");
            if (part >= 1) {
                svg.leaf("circle", "cx", Svg.number(axis.x(received.atNanos())), "cy", Svg.number(to), "r", "2");
            }
        }
        svg.close();
    }

    private static String css(NodeEvent.Sent sent) {
        return switch (sent.meaning()) {
            case null -> "plain";
            case LEADS -> "leads";
            case ASKS_VOTE, GRANTS_VOTE -> "vote";
        };
    }

    private double y(String node) {
        List<String> nodes = trace.nodes();
        return TOP + nodes.indexOf(node) * (nodes.size() > 9 ? 22 : 40);
    }

    private static String line(double x1, double y1, double x2, double y2) {
        return "M%s %sL%s %s".formatted(Svg.number(x1), Svg.number(y1), Svg.number(x2), Svg.number(y2));
    }
}
