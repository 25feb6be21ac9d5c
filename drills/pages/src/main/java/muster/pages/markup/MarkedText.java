package muster.pages.markup;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of a Markdown page between two markers, which are HTML comments. They separate the text of a person from the text that Muster
 * rewrites each time.
 */
public enum MarkedText {
    /** A part that Muster writes. The rest of the page belongs to a person. */
    GENERATED("<!-- muster: begin[^\n]*-->\n", "<!-- muster: end -->"),

    /** A list of pages that Muster writes. The rest of the page belongs to a person. */
    INDEX("<!-- index -->\n", "<!-- end of index -->"),

    /** A part that a person writes. The rest of the page belongs to Muster. */
    NOTES("<!-- notes: [a-z]+ -->\n", "<!-- end of notes -->");

    private final String end;
    private final Pattern parts;

    /** @param begin a regular expression for the first marker; parts of one page with different first markers are independent */
    MarkedText(String begin, String end) {
        this.end = end;
        this.parts = Pattern.compile("(?s)(%s)(.*?)(%s)".formatted(begin, end));
    }

    /** Returns the text of each part that is not blank, by its first marker. */
    public Map<String, String> in(String page) {
        Map<String, String> texts = new LinkedHashMap<>();
        Matcher part = parts.matcher(page);
        while (part.find()) {
            if (!part.group(2).isBlank()) {
                texts.merge(part.group(1), part.group(2), String::concat);
            }
        }
        return texts;
    }

    /** True if the page has both markers of such a part. */
    public boolean isIn(String page) {
        return parts.matcher(page).find();
    }

    /** Returns the page with another text in each part; {@code text} gets the part's first marker. */
    public String replace(String page, UnaryOperator<String> text) {
        return parts.matcher(page)
                .replaceAll(
                        part -> Matcher.quoteReplacement(part.group(1) + text.apply(part.group(1)) + part.group(3)));
    }

    /** Returns a new page with the texts of the old one. Texts of parts that the new page lacks are added at its end, so that none is lost. */
    public String keep(String old, String fresh) {
        Map<String, String> texts = in(old);
        StringBuilder page = new StringBuilder(replace(fresh, marker -> {
            String text = texts.remove(marker);
            return text == null ? "" : text;
        }));
        texts.forEach((marker, text) ->
                page.append('\n').append(marker).append(text).append(end).append('\n'));
        return page.toString();
    }
}
