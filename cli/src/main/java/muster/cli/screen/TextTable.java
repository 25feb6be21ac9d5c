package muster.cli.screen;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.command.ForeignText;

/** Formats a table. Each column is as wide as its widest cell. The table is indented by two spaces, and columns are two spaces apart. */
public final class TextTable {

    private final List<List<String>> rows = new ArrayList<>();
    private final boolean[] right;

    /** @param right for each column, true to align it to the right */
    public TextTable(boolean... right) {
        this.right = right.clone();
    }

    /** Adds a row. Line breaks in cells are replaced. */
    public TextTable row(String... cells) {
        rows.add(Stream.of(cells).map(ForeignText::line).toList());
        return this;
    }

    /** Returns one line for each row. */
    public List<String> lines() {
        int[] widths = new int[right.length];
        for (List<String> row : rows) {
            for (int i = 0; i < row.size() && row.size() > 1; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private String line(List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder(" ");
        for (int i = 0; i < row.size(); i++) {
            String padding = " ".repeat(Math.max(0, widths[i] - row.get(i).length()));
            line.append(i == 0 ? " " : "  ");
            line.append(right[i] ? padding + row.get(i) : row.get(i) + padding);
        }
        return line.toString().stripTrailing();
    }
}
