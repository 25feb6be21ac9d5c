package muster.pages.picture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import muster.checker.verdict.ClientTimeline;
import muster.checker.verdict.ClientTimeline.OperationBar;
import muster.checker.verdict.ShownOperation;

/**
 * Draws the operations of a history as bars, one row for each process. The horizontal axis keeps the order of events, and is stretched so
 * that each label fits into its bar.
 */
public final class ClientTimelinePicture {
    private static final double CHARACTER = 7;
    private static final double STEP = 12;
    private static final double PITCH = 44;
    private static final double HEIGHT = 36;
    private static final int LONGEST_LABEL = 36;
    /** The page may shrink the picture to this share of its width, and then scrolls it. */
    private static final double SMALLEST_SCALE = 0.7;

    private final ClientTimeline timeline;
    private final List<List<OperationBar>> rows = new ArrayList<>();
    private final double[] x;

    public ClientTimelinePicture(ClientTimeline timeline) {
        this.timeline = timeline;
        timeline.bars().forEach(this::addToRow);
        rows.sort(Comparator.comparing(
                ClientTimelinePicture::name,
                Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())));
        x = new double[timeline.columns() + 1];
        x[0] = rows.stream().mapToInt(row -> name(row).length()).max().orElse(0) * CHARACTER + STEP;
        for (int column = 1; column < x.length; column++) {
            x[column] = x[column - 1] + STEP;
            for (OperationBar bar : timeline.bars()) {
                if (bar.to() == column) {
                    double text =
                            Math.max(label(bar).length(), place(bar.operation()).length()) * CHARACTER;
                    x[column] = Math.max(x[column], x[bar.from()] + text + STEP);
                }
            }
        }
    }

    /** A process gets another row if it goes on while the outcome of an operation is unknown. */
    private void addToRow(OperationBar bar) {
        for (List<OperationBar> row : rows) {
            if (row.getLast().operation().process().equals(bar.operation().process())
                    && row.getLast().to() < bar.from()) {
                row.add(bar);
                return;
            }
        }
        rows.add(new ArrayList<>(List.of(bar)));
    }

    private static String name(List<OperationBar> row) {
        return "process " + row.getFirst().operation().process();
    }

    private static String label(OperationBar bar) {
        return shortened(bar.operation().operation(), LONGEST_LABEL);
    }

    /** A longer text loses its middle. */
    static String shortened(String text, int longest) {
        return text.codePointCount(0, text.length()) <= longest
                ? text
                : text.substring(0, text.offsetByCodePoints(0, 12)) + "…"
                        + text.substring(text.offsetByCodePoints(text.length(), 13 - longest));
    }

    private static String place(ShownOperation operation) {
        return operation.unit() + " " + Objects.requireNonNullElse(operation.event(), operation.line())
                + (operation.outcome().equals("ok") ? "" : ", " + operation.outcome());
    }

    /** Draws the picture as one {@code svg} element. */
    public String draw() {
        double width = x[x.length - 1] + STEP;
        Svg svg = new Svg();
        svg.open(
                "svg",
                "class",
                "picture",
                "role",
                "img",
                "aria-label",
                "The operations of each process, in the order of the file",
                "viewBox",
                "0 0 %s %s".formatted(Svg.number(width), Svg.number(rows.size() * PITCH)),
                "style",
                "max-width: %spx; min-width: %spx".formatted(Svg.number(width), Svg.number(width * SMALLEST_SCALE)));
        for (OperationBar bar : timeline.bars()) {
            for (int column : bar.witness() ? List.of(bar.from(), bar.to()) : List.<Integer>of()) {
                svg.path("M%s 0V%s".formatted(Svg.number(x[column]), Svg.number(rows.size() * PITCH)), "guide");
            }
        }
        double y = (PITCH - HEIGHT) / 2;
        for (List<OperationBar> row : rows) {
            svg.text(0, y + 22, "muted", name(row));
            for (OperationBar bar : row) {
                draw(svg, bar, y);
            }
            y += PITCH;
        }
        return svg.close().toString();
    }

    private void draw(Svg svg, OperationBar bar, double y) {
        ShownOperation operation = bar.operation();
        double left = x[bar.from()];
        svg.open("g", "class", "operation is-" + operation.outcome() + (bar.witness() ? " witness" : ""));
        svg.textElement("title", "%s: %s".formatted(place(operation), operation.operation()));
        svg.rectangle(left, y, x[bar.to()] - left, HEIGHT, "rx", "3");
        svg.text(left + STEP / 2, y + 15, "label", label(bar));
        svg.text(left + STEP / 2, y + 30, "muted", place(operation));
        if (bar.to() == timeline.columns()) {
            svg.path(
                    "M%s %sl6 8l-6 8".formatted(Svg.number(x[bar.to()] + 2), Svg.number(y + HEIGHT / 2 - 8)),
                    "open-end");
        }
        svg.close();
    }
}
