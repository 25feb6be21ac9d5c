package muster.engine.command;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Sanitizes text from servers, clusters and files. Terminals execute some characters, and other characters change the reading order of a
 * line. This class replaces them by the escape that JSON uses, a backslash, a u and four digits, so that JSON keeps its meaning.
 */
public final class ForeignText {

    private static final Pattern LINE_END = Pattern.compile("\\R");

    private ForeignText() {}

    /** Escapes those characters, except line ends and tabs. */
    public static String visible(String text) {
        int at = 0;
        while (at < text.length() && !hidden(text.codePointAt(at))) {
            at += Character.charCount(text.codePointAt(at));
        }
        if (at == text.length()) {
            return text;
        }
        StringBuilder visible = new StringBuilder(text.length() + 16).append(text, 0, at);
        text.substring(at).codePoints().forEach(point -> {
            if (hidden(point)) {
                for (char unit : Character.toChars(point)) {
                    visible.append("\\u%04X".formatted((int) unit));
                }
            } else {
                visible.appendCodePoint(point);
            }
        });
        return visible.toString();
    }

    /** Escapes those characters and joins the lines, so that the text cannot imitate a line of Muster's own output. */
    public static String line(String text) {
        // Every call and every status sample passes through here.
        if (isPrintableAscii(text)) {
            return text.strip();
        }
        return visible(LINE_END.splitAsStream(text)
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("; "))
                .replace('\t', ' '));
    }

    private static boolean isPrintableAscii(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) < ' ' || text.charAt(at) > '~') {
                return false;
            }
        }
        return true;
    }

    private static boolean hidden(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL -> point != '\n' && point != '\t';
            // Persian and Indic scripts need the zero-width joiners within words.
            case Character.FORMAT -> point != 0x200C && point != 0x200D;
            case Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE -> true;
            default -> (point & 0xFFFE) == 0xFFFE || (point >= 0xFDD0 && point <= 0xFDEF);
        };
    }
}
