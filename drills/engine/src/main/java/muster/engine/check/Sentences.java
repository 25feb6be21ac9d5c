package muster.engine.check;

/** Keeps a headline short enough to be read at a glance. */
public final class Sentences {
    /** The most words of a headline. A number and its unit count as two. */
    public static final int HEADLINE_WORDS = 20;

    private Sentences() {}

    /** Returns the first sentence of a text. */
    public static String first(String text) {
        return text.split("(?<=[.?!])\\s+", 2)[0];
    }

    /** True if the first sentence of a text can be a headline. */
    public static boolean beginsWithHeadline(String text) {
        return first(text).split("\\s+", -1).length <= HEADLINE_WORDS;
    }

    public static String capital(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
