package muster.pages.picture;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import muster.checker.txn.Anomaly;
import muster.checker.txn.DependencyKind;
import muster.checker.verdict.IsolationResult;

/** Draws a cycle of transactions from top to bottom, with an arrow for each dependency and one that leads back. It fits a phone. */
public final class CyclePicture {
    private static final double WIDTH = 350;
    private static final double LEFT = 30;
    private static final double ARROW = 60;
    private static final double LINE = 17;
    private static final double GAP = 44;
    private static final int LONGEST_LINE = 44;

    private CyclePicture() {}

    /** Draws an anomaly as one {@code svg} element; nothing if it is no cycle. */
    public static String draw(IsolationResult.ShownAnomaly anomaly) {
        if (anomaly.cycle().isEmpty()) {
            return "";
        }
        double height = anomaly.cycle().stream()
                .mapToDouble(edge -> height(steps(anomaly, edge)) + GAP)
                .sum();
        Svg svg = new Svg()
                .open(
                        "svg",
                        "class",
                        "picture",
                        "role",
                        "img",
                        "aria-label",
                        "The cycle " + anomaly.name(),
                        "viewBox",
                        "0 0 %s %s".formatted(Svg.number(WIDTH), Svg.number(height)),
                        "style",
                        "max-width: %spx".formatted(Svg.number(WIDTH * 1.15)));
        double y = 1;
        for (Anomaly.CycleEdge edge : anomaly.cycle()) {
            List<String> steps = steps(anomaly, edge);
            svg.rectangle(LEFT, y, WIDTH - LEFT - 1, height(steps), "rx", "4", "class", "bar follower");
            svg.text(LEFT + 10, y + LINE, "name", edge.from());
            for (int i = 0; i < steps.size(); i++) {
                svg.text(LEFT + 10, y + (i + 2) * LINE, "label", shortened(steps.get(i)));
            }
            y += height(steps);
            String start = "M%s %s".formatted(Svg.number(ARROW), Svg.number(y));
            svg.path(
                    start
                            + (edge.equals(anomaly.cycle().getLast())
                                    ? "v%sH6V%sH%sm-8 -5l8 5l-8 5"
                                            .formatted(Svg.number(GAP - 8), Svg.number(LINE), Svg.number(LEFT - 2))
                                    : "v%sm-5 -8l5 8l5 -8".formatted(Svg.number(GAP - 2))),
                    "curve");
            svg.text(ARROW + 12, y + GAP / 2 + 3, "muted", shortened(label(edge)));
            y += GAP;
        }
        return svg.close().toString();
    }

    private static List<String> steps(IsolationResult.ShownAnomaly anomaly, Anomaly.CycleEdge edge) {
        return anomaly.witness().stream()
                .filter(transaction -> transaction.name().equals(edge.from()))
                .flatMap(transaction -> Stream.of(transaction.operation().split(", ")))
                .toList();
    }

    private static double height(List<String> steps) {
        return (steps.size() + 1.5) * LINE;
    }

    private static String label(Anomaly.CycleEdge edge) {
        return switch (DependencyKind.valueOf(edge.dependency().toUpperCase(Locale.ROOT))) {
            case WW -> "ww: wrote key %s before %s".formatted(edge.key(), edge.to());
            case WR -> "wr: was read by %s on key %s".formatted(edge.to(), edge.key());
            case RW -> "rw: missed %s on key %s".formatted(edge.to(), edge.key());
            case REALTIME -> "ended before %s began".formatted(edge.to());
        };
    }

    private static String shortened(String text) {
        return ClientTimelinePicture.shortened(text, LONGEST_LINE);
    }
}
