package muster.engine.check;

import java.util.List;

/**
 * The detailed figures of a check, as a table.
 *
 * @param columns the headings; the first column has text, the others numbers
 * @param rows the rows in order
 */
public record CheckFigures(List<String> columns, List<Row> rows) {

    public CheckFigures {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    /** A row with one cell per column. */
    public record Row(List<String> cells) {
        public Row {
            cells = List.copyOf(cells);
        }
    }

    /** Creates a row from its cells. */
    public static Row row(String... cells) {
        return new Row(List.of(cells));
    }
}
