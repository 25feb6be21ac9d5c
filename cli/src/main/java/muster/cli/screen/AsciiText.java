package muster.cli.screen;

import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.util.Map;
import java.util.stream.Collectors;

/** ASCII replacements for the symbols that Muster prints, for terminals whose character set lacks them. */
final class AsciiText {

    private static final Map<Character, String> SYMBOLS = Map.ofEntries(
            Map.entry('✓', "ok"),
            Map.entry('✗', "no"),
            Map.entry('✕', "x"),
            Map.entry('…', "..."),
            Map.entry('±', "+-"),
            Map.entry('–', "-"),
            Map.entry('—', "-"),
            Map.entry('→', "->"),
            Map.entry('×', "x"),
            Map.entry('·', "|"),
            Map.entry('\u00a0', " "));

    private static final AsciiText ALL = new AsciiText(SYMBOLS);

    private final Map<Character, String> missing;

    private AsciiText(Map<Character, String> missing) {
        this.missing = missing;
    }

    /** Returns the replacements for a character set. They cover only the symbols that it lacks. */
    static AsciiText in(Charset charset) {
        CharsetEncoder encoder = charset.newEncoder();
        return new AsciiText(SYMBOLS.entrySet().stream()
                .filter(symbol -> !encoder.canEncode(symbol.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** Returns the maximum width of a text in any character set. */
    static int width(String text) {
        return ALL.replace(text).length();
    }

    /** Replaces the missing symbols in a text. */
    String replace(String text) {
        if (missing.isEmpty()) {
            return text;
        }
        StringBuilder replaced = new StringBuilder(text.length());
        text.chars().forEach(symbol -> {
            String ascii = missing.get((char) symbol);
            if (ascii == null) {
                replaced.append((char) symbol);
            } else {
                replaced.append(ascii);
            }
        });
        return replaced.toString();
    }
}
