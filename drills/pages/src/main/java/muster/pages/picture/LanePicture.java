package muster.pages.picture;

import java.util.List;
import muster.engine.member.Terminology;
import muster.engine.report.Findings.RolePeriod;

/** Draws a lane for each member, with its role over time. */
final class LanePicture {

    private static final double BAR = 22;
    private static final double PITCH = 28;
    private static final double LETTER = 6.8;
    private static final double BOLD_LETTER = 9.2;

    private final PictureFrame injectionContext;
    private final double top;

    LanePicture(PictureFrame injectionContext, double top) {
        this.injectionContext = injectionContext;
        this.top = top;
    }

    /** Returns the maximum width of the names. */
    static double nameWidth(List<PictureFrame.Row> rows) {
        return rows.stream().mapToInt(row -> row.name().length()).max().orElse(0) * BOLD_LETTER + 8;
    }

    /** Returns the height of the lanes. */
    static double height(int members) {
        return Math.max(1, members) * PITCH;
    }

    void draw(Svg svg) {
        List<PictureFrame.Row> rows = injectionContext.rows();
        if (rows.isEmpty()) {
            svg.text(injectionContext.axis().left(), top + 16, "muted", "No member was polled.");
        }
        double y = top;
        for (PictureFrame.Row row : rows) {
            svg.textElement(
                    "text",
                    shortened(row.name()),
                    "x",
                    Svg.number(injectionContext.axis().left() - 8),
                    "y",
                    Svg.number(y + 16),
                    "class",
                    "name end");
            svg.leaf(
                    "line",
                    "x1",
                    Svg.number(injectionContext.axis().left()),
                    "x2",
                    Svg.number(injectionContext.axis().right()),
                    "y1",
                    Svg.number(y + BAR / 2),
                    "y2",
                    Svg.number(y + BAR / 2),
                    "class",
                    "rule");
            for (RolePeriod period : row.lane().stretches()) {
                bar(svg, period, row.terms(), y);
            }
            y += PITCH;
        }
    }

    private void bar(Svg svg, RolePeriod period, Terminology terms, double y) {
        if (period.toNanos() < injectionContext.axis().fromNanos()
                || period.fromNanos() > injectionContext.axis().toNanos()) {
            return;
        }
        double x = injectionContext.axis().x(period.fromNanos());
        double width = Math.max(1, injectionContext.axis().x(period.toNanos()) - x);
        RolePattern pattern = RolePattern.of(period.state());
        pattern.draw(svg, injectionContext.id(), new Box(x, y, width, BAR));
        String plain = pattern.label(terms);
        String label = period.term() > 0 && pattern == RolePattern.LEADER
                ? "%s, %s %d".formatted(plain, terms.term(), period.term())
                : plain;
        String fitting = label.length() * LETTER + 10 <= width ? label : plain;
        if (fitting.length() * LETTER + 10 <= width) {
            svg.text(x + 6, y + 15.5, "part " + pattern.css(), fitting);
        }
    }

    /** Shortens a name at its beginning, because names such as {@code worker-1} and {@code worker-2} differ at the end. */
    private String shortened(String name) {
        int most = (int) ((injectionContext.axis().left() - 8) / BOLD_LETTER);
        return name.length() <= most ? name : "…" + name.substring(name.length() - Math.max(1, most - 1));
    }
}
