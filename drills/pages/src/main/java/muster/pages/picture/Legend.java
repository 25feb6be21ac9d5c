package muster.pages.picture;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import muster.engine.history.OperationList;
import muster.engine.report.Findings.RolePeriod;

/** Explains the patterns and marks that the picture contains. */
final class Legend {

    private static final double ROW = 20;
    private static final double LETTER = 6.8;
    private static final double SWATCH = 22;
    private static final double SPACE = 14;

    private final PictureFrame injectionContext;
    private final boolean rolesOnly;

    /** One entry. It draws its sample into a box. */
    private record Item(String label, Swatch swatch) {}

    private interface Swatch {
        void draw(Svg svg, Box box);
    }

    Legend(PictureFrame injectionContext) {
        this(injectionContext, false);
    }

    private Legend(PictureFrame injectionContext, boolean rolesOnly) {
        this.injectionContext = injectionContext;
        this.rolesOnly = rolesOnly;
    }

    /** Returns the legend of a picture that has only the lanes. */
    static Legend ofRoles(PictureFrame frame) {
        return new Legend(frame, true);
    }

    /** Returns the legend's height for a picture of this width. */
    double height(double width) {
        return lines(width).size() * ROW;
    }

    void draw(Svg svg, double top, double width) {
        double y = top;
        for (List<Item> line : lines(width)) {
            double x = 0;
            for (Item item : line) {
                item.swatch().draw(svg, new Box(x, y + 3, SWATCH - 6, 12));
                svg.text(x + SWATCH, y + 13, "muted", item.label());
                x += width(item);
            }
            y += ROW;
        }
    }

    private List<List<Item>> lines(double width) {
        List<List<Item>> lines = new ArrayList<>();
        double used = width;
        for (Item item : items()) {
            if (lines.isEmpty() || used + width(item) > width) {
                lines.add(new ArrayList<>());
                used = 0;
            }
            lines.getLast().add(item);
            used += width(item);
        }
        return lines;
    }

    /** Draws a group of three small circles, because a single one is hard to see. Larger marks are drawn once. */
    private static void mark(Svg svg, Box box, LatencyPlot.Mark grade) {
        ScatterMarks dots = new ScatterMarks();
        boolean small = grade.shape() == ScatterMarks.Shape.CIRCLE;
        for (int i = small ? -1 : 0; i <= (small ? 1 : 0); i++) {
            dots.add(box.x() + box.width() / 2 + 5 * i, box.y() + box.height() / 2 - 3 * (i & 1));
        }
        svg.path(dots.path(grade.shape()), "dots " + grade.css());
    }

    private static double width(Item item) {
        return SWATCH + item.label().length() * LETTER + SPACE;
    }

    private List<Item> items() {
        List<Item> items = new ArrayList<>();
        Map<RolePattern, Set<String>> parts = new EnumMap<>(RolePattern.class);
        for (PictureFrame.Row row : injectionContext.rows()) {
            row.lane().stretches().stream()
                    .map(RolePeriod::state)
                    .map(RolePattern::of)
                    .forEach(part -> parts.computeIfAbsent(part, none -> new LinkedHashSet<>())
                            .add(part.label(row.terms())));
        }
        parts.forEach((part, labels) -> items.add(
                new Item(String.join(" or ", labels), (svg, box) -> part.draw(svg, injectionContext.id(), box))));
        if (rolesOnly) {
            return items;
        }
        Set<LatencyPlot.Mark> grades = EnumSet.noneOf(LatencyPlot.Mark.class);
        OperationList calls = injectionContext.calls();
        for (int index = 0; index < calls.size(); index++) {
            grades.add(LatencyPlot.Mark.of(calls, index));
        }
        for (LatencyPlot.Mark grade : grades) {
            items.add(new Item(grade.label(), (svg, box) -> mark(svg, box, grade)));
        }
        if (injectionContext.findings().fault() != null) {
            items.add(new Item(
                    "fault",
                    (svg, box) -> svg.rectangle(box.x(), box.y(), box.width(), box.height(), "class", "fault")));
        }
        return items;
    }
}
