package muster.pages.markup;

import java.util.regex.Pattern;

/** Counts the words of a person's text. */
public final class WordCount {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}.,'\\x{2019}/_-]*");

    private WordCount() {}

    public static long of(String text) {
        return WORD.matcher(text).results().count();
    }

    /** Counts without headings and comments, which a template may have brought. */
    public static long ofProse(String markdown) {
        return of(markdown.replaceAll("(?m)^#.*|<!--[^<>]*+>", ""));
    }
}
