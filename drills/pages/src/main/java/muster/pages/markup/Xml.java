package muster.pages.markup;

import muster.engine.command.ForeignText;

/** Escapes text for XML 1.0 and HTML, for use between tags and in quoted attributes. */
public final class Xml {

    private Xml() {}

    /**
     * Escapes markup. It also makes characters visible that XML 1.0 forbids (section 2.2: most control characters, lone surrogates),
     * because a single one makes the whole file unreadable. The same applies to characters that change the direction of text, because
     * commands must appear exactly as they have to be typed.
     */
    public static String escape(String text) {
        StringBuilder escaped = new StringBuilder(text.length() + 16);
        ForeignText.visible(text).codePoints().forEach(point -> {
            switch (point) {
                case '&' -> escaped.append("&amp;");
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                case '"' -> escaped.append("&quot;");
                case '\'' -> escaped.append("&#39;");
                default -> escaped.appendCodePoint(point);
            }
        });
        return escaped.toString();
    }
}
