package muster.checker.read;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import muster.checker.history.EdnName;
import muster.checker.history.HistoryException;
import muster.checker.history.HistoryProblem;
import muster.checker.history.ValueTable;
import org.jspecify.annotations.Nullable;

/**
 * Parses EDN as Clojure prints it, or JSON, which differs only in its colons and its {@code null}. Values are null, longs, other numbers,
 * strings, {@link EdnName}s, lists, sets and maps. Tags are dropped, so a record is its map. Not thread-safe.
 */
final class EdnParser {
    static final int DEEPEST = 200;

    private static final int LONGEST_NUMBER = 100;
    private static final String SPACES = " \t\r\n\f,";
    private static final boolean[] SPACE = ByteCursor.stops(SPACES);
    private static final boolean[] EDN_WORD_END = ByteCursor.wordStops(SPACES + "()[]{}\";");
    private static final boolean[] JSON_WORD_END = ByteCursor.wordStops(SPACES + "()[]{}\";:");
    private static final boolean[] LINE_END = ByteCursor.stops("\r\n");
    private static final boolean[] STRING_END = ByteCursor.stops("\"\\\r\n");
    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d+(\\.\\d*)?([eE][+-]?\\d{1,4})?[NM]?");

    /** A short word or string that was seen before. Histories repeat a few of them in every line. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared, and never handed out.
    private record CachedToken(
            byte[] bytes, boolean quoted, @Nullable Object value) {}

    private final ByteCursor in;
    private final boolean json;
    private final @Nullable CachedToken[] cache;
    private int depth;
    /** True between the {@code #} of a set and its brace. */
    private boolean atSet;
    /** The comments and discarded values so far. */
    private int comments;

    /**
     * @param cacheSize a power of two
     */
    EdnParser(ByteCursor in, boolean json, int cacheSize) {
        this.in = in;
        this.json = json;
        cache = new CachedToken[cacheSize];
    }

    /** Parses a text with one value; null also if it has none. What follows the value is left in the cursor. */
    static @Nullable Object first(ByteCursor text, boolean json) {
        EdnParser parser = new EdnParser(text, json, 1);
        Object value = parser.skipSpace() == ByteCursor.END ? null : parser.value();
        parser.skipSpace();
        return value;
    }

    /** Skips white space and comments, and returns the next byte without consuming it. */
    int skipSpace() {
        while (true) {
            int next = in.peek();
            if (next == ';') {
                comments++;
                while (in.peek() != ByteCursor.END && in.peek() != '\n' && in.peek() != '\r') {
                    in.take();
                }
            } else if (next != ByteCursor.END && (SPACE[next] || (json && next == ':'))) {
                in.take();
            } else if (next < 0x80 || !in.skipWideSpace()) {
                return next;
            }
        }
    }

    /** Skips white space, tags and discarded values, and returns the next byte without consuming it; {@code #} only before a set. */
    private int skipToValue() {
        while (!atSet) {
            int next = skipSpace();
            if (next != '#') {
                return next;
            }
            in.take();
            int second = in.peek();
            if (second == '{') {
                atSet = true;
            } else if (second == '_') {
                in.take();
                comments++;
                value();
            } else if (second == '#' || second == '\'') {
                in.take();
            } else {
                in.length = 0;
                in.keepWord(EDN_WORD_END);
            }
        }
        return '#';
    }

    /**
     * Parses the maps of a file, whether they follow each other or stand in vectors or lists.
     *
     * @param field receives each entry of such a map
     * @param end is called after each map with its first line
     * @return the number of comments between the maps
     */
    int maps(BiConsumer<@Nullable Object, @Nullable Object> field, IntConsumer end) {
        int closer = ByteCursor.END;
        int openedAt = 0;
        int between = 0;
        while (true) {
            comments = 0;
            int next = skipToValue();
            between += comments;
            int line = in.line();
            if (next == '{') {
                entries(field);
                end.accept(line);
            } else if (next == closer) {
                if (in.take() == ByteCursor.END) {
                    return between;
                }
                closer = ByteCursor.END;
            } else if (next == ByteCursor.END) {
                throw HistoryProblem.NOT_CLOSED.at(openedAt, "list of operations");
            } else if (closer == ByteCursor.END && (next == '[' || next == '(')) {
                closer = in.take() == '[' ? ']' : ')';
                openedAt = line;
            } else {
                in.length = 0;
                in.keepUntil(LINE_END);
                throw HistoryProblem.STRAY_TEXT.at(line, quote(in.text()));
            }
        }
    }

    @Nullable
    Object value() {
        if (++depth > DEEPEST) {
            throw HistoryProblem.TOO_DEEP.at(in.line(), DEEPEST);
        }
        Object value = switch (skipToValue()) {
            case '[' -> elements(']', "vector");
            case '(' -> elements(')', "list");
            case '#' -> new HashSet<>(elements('}', "set"));
            case '{' -> map();
            case '"' -> string();
            case ']', ')', '}', ByteCursor.END -> throw unexpected("a value");
            default -> word();
        };
        depth--;
        return value;
    }

    private List<@Nullable Object> elements(int closer, String what) {
        int line = in.line();
        in.take();
        atSet = false;
        List<@Nullable Object> elements = new ArrayList<>();
        while (more(closer, what, line)) {
            elements.add(value());
        }
        return elements;
    }

    /** True if a collection has another value; otherwise consumes its end. */
    private boolean more(int closer, String what, int line) {
        int next = skipToValue();
        if (next == ByteCursor.END) {
            throw HistoryProblem.NOT_CLOSED.at(line, what);
        }
        if (next == closer) {
            in.take();
            return false;
        }
        if (next == ']' || next == ')' || next == '}') {
            throw unexpected("the %c that ends the %s of line %d".formatted(closer, what, line));
        }
        return true;
    }

    private Map<@Nullable Object, @Nullable Object> map() {
        Map<@Nullable Object, @Nullable Object> map = new HashMap<>();
        entries((key, value) -> {
            if (map.containsKey(key)) {
                throw HistoryProblem.FIELD_REPEATED.at(in.line(), quote(key));
            }
            map.put(key, value);
        });
        return map;
    }

    private void entries(BiConsumer<@Nullable Object, @Nullable Object> entry) {
        int line = in.line();
        in.take();
        while (more('}', "map", line)) {
            Object key = value();
            if (depth == 0 && key instanceof Map) {
                throw HistoryProblem.NOT_CLOSED.at(line, "map");
            }
            if (!more('}', "map", line)) {
                throw HistoryProblem.SYNTAX.at(in.line(), "a value for " + quote(key), "}");
            }
            entry.accept(key, value());
        }
    }

    private @Nullable Object string() {
        int line = in.line();
        in.take();
        in.length = 0;
        StringBuilder escaped = null;
        while (true) {
            in.keepUntil(STRING_END);
            int next = in.take();
            if (next == '"') {
                return escaped == null
                        ? cached(true)
                        : escaped.append(in.text()).toString();
            }
            if (next == ByteCursor.END || (json && next != '\\')) {
                throw HistoryProblem.NOT_CLOSED.at(line, "string");
            }
            if (next == '\\') {
                escaped = (escaped == null ? new StringBuilder() : escaped)
                        .append(in.text())
                        .append(escape());
                in.length = 0;
                if (escaped.length() > ByteCursor.LONGEST_TOKEN) {
                    throw HistoryProblem.TOO_LONG.at(line, ByteCursor.LONGEST_TOKEN);
                }
            } else if (next == '\n' || in.peek() != '\n') {
                in.keep('\n');
            }
        }
    }

    private char escape() {
        int letter = in.take();
        if (letter != 'u') {
            int known = "ntrbf".indexOf(letter);
            return known < 0 ? (char) letter : "\n\t\r\b\f".charAt(known);
        }
        int code = 0;
        for (int i = 0; i < 4; i++) {
            if (!HexFormat.isHexDigit(in.peek())) {
                throw unexpected("four hexadecimal digits after \\u");
            }
            code = code * 16 + HexFormat.fromHexDigit(in.take());
        }
        return (char) code;
    }

    private @Nullable Object word() {
        in.length = 0;
        if (in.peek() == '\\') {
            // A character, which may be one that ends other words.
            in.keep(in.take());
            in.keep(in.take());
        }
        in.keepWord(json ? JSON_WORD_END : EDN_WORD_END);
        byte[] token = in.token;
        int first = token[0] == '-' && in.length > 1 ? 1 : 0;
        long number = 0;
        int at = first;
        for (; at < in.length && token[at] >= '0' && token[at] <= '9'; at++) {
            number = number * 10 + token[at] - '0';
        }
        if (at == in.length && at - first <= 18) {
            return first == 0 ? number : -number;
        }
        return cached(false);
    }

    private @Nullable Object cached(boolean quoted) {
        if (in.length > 16) {
            return quoted ? in.text() : wordValue(in.text());
        }
        int hash = 0;
        for (int i = 0; i < in.length; i++) {
            hash = hash * 31 + in.token[i];
        }
        int slot = (hash ^ (hash >>> 11)) & (cache.length - 1);
        CachedToken known = cache[slot];
        if (known == null
                || known.quoted() != quoted
                || !Arrays.equals(known.bytes(), 0, known.bytes().length, in.token, 0, in.length)) {
            known = new CachedToken(
                    Arrays.copyOf(in.token, in.length), quoted, quoted ? in.text() : wordValue(in.text()));
            cache[slot] = known;
        }
        return known.value();
    }

    private @Nullable Object wordValue(String word) {
        if (word.equals("nil") || word.equals("null")) {
            return null;
        }
        if (word.charAt(0) == ':') {
            return new EdnName(word.substring(1), true);
        }
        if (word.length() <= LONGEST_NUMBER && NUMBER.matcher(word).matches()) {
            // Writers of JSON make 1.0 of 1.
            BigDecimal number = new BigDecimal(word.replace("N", "").replace("M", "")).stripTrailingZeros();
            return number.scale() <= 0 && number.toBigInteger().bitLength() < 64 ? (Object) number.longValue() : number;
        }
        if (json && !List.of("true", "false", "NaN", "Infinity", "-Infinity").contains(word)) {
            throw HistoryProblem.SYNTAX.at(in.line(), "a JSON value", quote(new EdnName(word, false)));
        }
        return new EdnName(word, false);
    }

    private HistoryException unexpected(String expected) {
        int line = in.line();
        if (in.peek() == ByteCursor.END) {
            return HistoryProblem.SYNTAX.at(line, expected, "the end");
        }
        in.length = 0;
        in.keep(in.take());
        if (in.token[0] < 0 || !EDN_WORD_END[in.token[0]]) {
            in.keepWord(EDN_WORD_END);
        }
        return HistoryProblem.SYNTAX.at(line, expected, quote(in.text()));
    }

    /** A parsed value for a message: short, and on one line. */
    static String quote(@Nullable Object value) {
        ValueTable values = new ValueTable();
        return values.text(values.code(value));
    }
}
