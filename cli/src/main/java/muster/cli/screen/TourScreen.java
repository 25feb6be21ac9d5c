package muster.cli.screen;

/** Shows the results of the tour. */
public final class TourScreen {

    private static final int COLUMN = 12;

    private final Style style;

    /** @param style the style of the text */
    public TourScreen(Style style) {
        this.style = style;
    }

    /**
     * Returns the result of one drill.
     *
     * @param number its number
     * @param title its title
     * @param result what it measured
     * @param lesson what it teaches
     */
    public String stop(String number, String title, String result, String lesson) {
        return "%n%s%n%s%n%s%n%n"
                .formatted(
                        style.strong("%s: %s".formatted(number, Paragraph.line(title))),
                        Paragraph.labelled("  measured", COLUMN, result),
                        Paragraph.labelled("  learned", COLUMN, lesson));
    }

    /** Returns what to do next. */
    public String end() {
        return """
                  muster report       every figure of the last drill
                  muster drills       more failures
                  muster exam         do all of this yourself
                """;
    }
}
