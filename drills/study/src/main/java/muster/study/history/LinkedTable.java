package muster.study.history;

import java.util.ArrayList;
import java.util.List;

/**
 * A table whose cells can be links.
 *
 * @param title the table's title
 * @param columns the titles of the columns
 * @param rows the rows; may be empty
 */
record LinkedTable(String title, List<String> columns, List<Line> rows) {

    /** One row. Its first cell is its heading. */
    record Line(Entry head, List<Entry> cells) {}

    /**
     * One cell.
     *
     * @param label the column's title, which narrow screens show next to the cell
     * @param text the text
     * @param href the target of the text's link; may be empty
     * @param note a smaller text below; may be empty
     * @param css the CSS classes; may be empty
     * @param links more links after the text
     */
    record Entry(String label, String text, String href, String note, String css, List<Entry> links) {

        static Entry text(String text) {
            return styled(text, "");
        }

        static Entry styled(String text, String css) {
            return new Entry("", text, "", "", css, List.of());
        }

        static Entry link(String text, String href) {
            return new Entry("", text, href, "", "", List.of());
        }

        static Entry links(List<Entry> links) {
            return new Entry("", "", "", "", "", links);
        }

        Entry withNote(String more) {
            return new Entry(label, text, href, more, css, links);
        }

        Entry labelled(String column) {
            return new Entry(column, text, href, note, css, links);
        }
    }

    /** Collects rows. */
    static final class Builder {
        private final String title;
        private final List<String> columns;
        private final List<Line> rows = new ArrayList<>();

        Builder(String title, String... columns) {
            this(title, List.of(columns));
        }

        Builder(String title, List<String> columns) {
            this.title = title;
            this.columns = List.copyOf(columns);
        }

        /** Adds a row, which must have one cell for each column. */
        void row(List<Entry> cells) {
            if (cells.size() != columns.size()) {
                throw new IllegalArgumentException("%d cells for %d columns".formatted(cells.size(), columns.size()));
            }
            List<Entry> labelled = new ArrayList<>();
            for (int i = 0; i < cells.size(); i++) {
                labelled.add(cells.get(i).labelled(columns.get(i)));
            }
            rows.add(new Line(labelled.getFirst(), List.copyOf(labelled.subList(1, labelled.size()))));
        }

        LinkedTable build() {
            return new LinkedTable(title, columns, List.copyOf(rows));
        }
    }
}
