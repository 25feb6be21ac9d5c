package muster.cli.screen;

import java.util.List;
import muster.pages.view.Column;
import muster.pages.view.PageTable;
import muster.pages.view.Row;
import muster.study.comparison.ComparisonView;
import muster.study.comparison.StoreComparison;

/** Shows the comparison of two stores. */
public final class ComparisonScreen {

    private final Style style;

    /** @param style the style of the text */
    public ComparisonScreen(Style style) {
        this.style = style;
    }

    /**
     * Returns the text to print.
     *
     * @param comparison the comparison
     * @param page the path of the page with the details
     */
    public String show(StoreComparison comparison, String page) {
        StringBuilder screen = new StringBuilder();
        for (StoreComparison.Answer answer : comparison.answers()) {
            screen.append(style.strong(answer.question())).append('\n');
            Paragraph.wrap(answer.text(), Paragraph.COLUMNS)
                    .forEach(line -> screen.append(line).append('\n'));
            screen.append('\n');
        }
        screen.append(style.strong("Speed, and the time without an acknowledged write in each failure"))
                .append('\n');
        PageTable overview = ComparisonView.overview(comparison);
        TextTable table = new TextTable(false, false)
                .row(overview.columns().stream().skip(1).map(Column::title).toArray(String[]::new));
        for (Row row : overview.rows()) {
            table.row(row.cells().getFirst().text(), row.cells().getLast().text());
        }
        List<String> lines = table.lines();
        screen.append("  ").append(lines.getFirst()).append('\n');
        // Three columns do not fit into a terminal, so each failure has a line of its own.
        for (int i = 1; i < lines.size(); i++) {
            screen.append(
                    "  %s\n  %s\n".formatted(overview.rows().get(i - 1).head().text(), lines.get(i)));
        }
        screen.append('\n');
        comparison
                .missing()
                .forEach(command -> screen.append("  not measured   ")
                        .append(Paragraph.line(command))
                        .append('\n'));
        screen.append("  page           ").append(Paragraph.line(page)).append('\n');
        return screen.toString();
    }
}
