package muster.pages.view;

/**
 * One cell of a table.
 *
 * @param label the column's title, shown next to the cell if the table is too wide for the screen
 * @param text the text
 * @param note a smaller text below; may be empty
 * @param css the CSS classes, such as {@code figure} or {@code verdict holds}; may be empty
 * @param link the relative address to which the text links; may be empty
 */
public record Cell(String label, String text, String note, String css, String link) {

    /** Creates a cell without a link. */
    public Cell(String label, String text, String note, String css) {
        this(label, text, note, css, "");
    }
}
