package muster.pages.view;

/**
 * One column of a table.
 *
 * @param title the heading
 * @param figure true for numbers, which are aligned to the right and use digits of equal width
 */
public record Column(String title, boolean figure) {

    public static Column text(String title) {
        return new Column(title, false);
    }

    public static Column figures(String title) {
        return new Column(title, true);
    }
}
