package muster.pages.view;

import java.util.ArrayList;
import java.util.List;

/**
 * A table.
 *
 * @param caption the caption; may be empty if the section's title is sufficient
 * @param columns the columns; at least one
 * @param rows the rows; may be empty
 */
public record PageTable(String caption, List<Column> columns, List<Row> rows) {

    /** Collects rows of plain texts. */
    public static final class Builder {
        private final String caption;
        private final List<Column> columns;
        private final List<Row> rows = new ArrayList<>();

        public Builder(String caption, Column... columns) {
            this.caption = caption;
            this.columns = List.of(columns);
        }

        /** Adds a row with one text for each column. */
        public Builder row(String... texts) {
            Cell[] cells = new Cell[texts.length];
            for (int i = 0; i < texts.length; i++) {
                cells[i] = cell(i, texts[i], "", columns.get(i).figure() ? "figure" : "");
            }
            return row(cells);
        }

        /** Adds a row with one cell for each column. */
        public Builder row(Cell... cells) {
            if (cells.length != columns.size()) {
                throw new IllegalArgumentException("%d cells for %d columns".formatted(cells.length, columns.size()));
            }
            List<Cell> all = List.of(cells);
            rows.add(new Row(all.getFirst(), all.subList(1, all.size())));
            return this;
        }

        /** Creates a cell for the column at this index. */
        public Cell cell(int column, String text, String note, String css) {
            return new Cell(columns.get(column).title(), text, note, css);
        }

        public PageTable build() {
            return new PageTable(caption, columns, List.copyOf(rows));
        }
    }
}
