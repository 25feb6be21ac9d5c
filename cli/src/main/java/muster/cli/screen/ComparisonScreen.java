package muster.cli.screen;

import muster.engine.check.Quantities;
import muster.engine.command.Suggestion;
import muster.pages.view.Row;
import muster.study.comparison.ComparisonView;
import muster.study.comparison.StoreComparison;

/** Shows the comparison of two stores. */
public final class ComparisonScreen {

    private static final int COLUMN = 17;

    private final Style style;

    /** @param style the style of the text */
    public ComparisonScreen(Style style) {
        this.style = style;
    }

    /**
     * Returns the text to print.
     *
     * @param comparison the comparison
     * @param missing the number of runs that it lacks
     * @param next the command that makes them
     * @param page the path of the page with the details
     * @param markdown the path of the page in which the reader writes a conclusion
     */
    public String show(StoreComparison comparison, int missing, Suggestion next, String page, String markdown) {
        StringBuilder screen = new StringBuilder();
        for (StoreComparison.Answer answer : comparison.answers()) {
            screen.append(style.strong(answer.question())).append('\n');
            for (String paragraph : answer.paragraphs()) {
                screen.append(Paragraph.labelled("", 2, paragraph)).append("\n\n");
            }
        }
        screen.append(style.strong("Speed, and the time without an acknowledged write in each failure"))
                .append('\n');
        // Three columns do not fit into a terminal, so each store has a line of its own.
        for (Row row : ComparisonView.overview(comparison).rows()) {
            screen.append("  ").append(row.head().text()).append('\n');
            row.cells()
                    .forEach(cell -> screen.append(Paragraph.labelled("    " + cell.label(), COLUMN, cell.text()))
                            .append('\n'));
        }
        screen.append('\n');

        if (missing > 0) {
            screen.append("  not measured   %s missing or undecided\n".formatted(Quantities.count(missing, "run")))
                    .append("  next           %s\n".formatted(Paragraph.line(next.text())));
        }
        screen.append("  page           ").append(Paragraph.line(page)).append('\n');
        screen.append("  conclude in    ").append(Paragraph.line(markdown)).append('\n');
        return screen.toString();
    }
}
