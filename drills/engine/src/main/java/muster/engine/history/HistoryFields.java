package muster.engine.history;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;
import muster.engine.call.Operation;
import muster.engine.json.StoredNames;
import muster.engine.storage.ChecksummedLines;

/**
 * Parses the fields of one line of a history in place. The line is a flat JSON object of integers and texts, in any order. Not thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // Ordinals index the arrays of this class and are never stored.
final class HistoryFields {

    /** The field names that a line may have. */
    @SuppressWarnings("ImmutableEnumChecker") // The bytes of a name are never modified.
    enum FieldName {
        SEND,
        DONE,
        LATE,
        FOUND,
        CLIENT,
        PROCESS,
        KIND,
        FUNCTION,
        PARENT,
        KEY,
        ARGUMENT,
        EXPECTED,
        ENDPOINT,
        DUE,
        AT,
        OUTCOME,
        VALUE,
        MEMBER,
        EPOCH,
        POSITION,
        COPIES,
        CODE,
        WHY;

        private final byte[] name = name().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII);
    }

    private static final FieldName[] WORDS = FieldName.values();
    private static final FieldName[][] BY_LENGTH = IntStream.rangeClosed(0, 8)
            .mapToObj(length -> Arrays.stream(WORDS)
                    .filter(word -> word.name.length == length)
                    .toArray(FieldName[]::new))
            .toArray(FieldName[][]::new);

    private static final Operation.Kind[] KINDS = Operation.Kind.values();
    private static final byte[][] KIND_NAMES = Arrays.stream(KINDS)
            .map(kind -> StoredNames.of(kind).getBytes(StandardCharsets.US_ASCII))
            .toArray(byte[][]::new);

    /** A number with this many digits never overflows a long. */
    private static final int MOST_DIGITS = 18;

    private final TextDictionary texts;
    private final long[] numbers = new long[WORDS.length];

    /** The start of each field's text. A field with a number has 0 here and -1 as its end. */
    private final int[] begins = new int[WORDS.length];

    private final int[] ends = new int[WORDS.length];

    /** The number of the last line that had the field. */
    private final int[] seen = new int[WORDS.length];

    /** The last text of each field that has few different values. */
    private final String[] names = new String[WORDS.length];

    private final byte[][] nameBytes = new byte[WORDS.length][0];
    private byte[] bytes = new byte[0];
    private long place;
    private int line;
    private int at;
    private int to;

    HistoryFields(TextDictionary texts) {
        this.texts = texts;
        Arrays.fill(names, "");
    }

    /**
     * @throws IllegalArgumentException if the line is not an object of numbers and texts, or has an unknown field
     */
    void read(ChecksummedLines lines) {
        bytes = lines.bytes();
        place = lines.place(0);
        at = lines.from();
        to = lines.to();
        line++;
        expect('{');
        while (true) {
            int word = id();
            expect(':');
            if (at < to && bytes[at] == '"') {
                at++;
                begins[word] = at;
                ends[word] = textEnd();
                at = ends[word] + 1;
            } else {
                ends[word] = -1;
                numbers[word] = number();
            }
            seen[word] = line;
            if (at == to) {
                return;
            }
            expect(',');
        }
    }

    boolean has(FieldName word) {
        return seen[word.ordinal()] == line;
    }

    /**
     * @throws IllegalArgumentException if the line has no such number
     */
    long number(FieldName word) {
        if (!has(word) || ends[word.ordinal()] >= 0) {
            throw missing(word);
        }
        return numbers[word.ordinal()];
    }

    /** The code of a text; {@link TextDictionary#NONE} if the line has no such field. */
    int optional(FieldName word) {
        return has(word) ? text(word) : TextDictionary.NONE;
    }

    /**
     * The code of a text.
     *
     * @throws IllegalArgumentException if the line has no such text
     */
    int text(FieldName word) {
        int begin = begin(word);
        return texts.code(bytes, begin, ends[word.ordinal()], place + begin);
    }

    /**
     * Returns a text that has few different values, and reuses the object of the previous line if it is equal.
     *
     * @throws IllegalArgumentException if the line has no such text
     */
    String name(FieldName word) {
        int begin = begin(word);
        int number = word.ordinal();
        byte[] last = nameBytes[number];
        if (last.length == 0 || !Arrays.equals(bytes, begin, ends[number], last, 0, last.length)) {
            nameBytes[number] = Arrays.copyOfRange(bytes, begin, ends[number]);
            names[number] = TextDictionary.unescaped(bytes, begin, ends[number]);
        }
        return names[number];
    }

    /**
     * @throws IllegalArgumentException if the line has no kind
     */
    Operation.Kind kind() {
        int begin = begin(FieldName.KIND);
        int end = ends[FieldName.KIND.ordinal()];
        for (int i = 0; i < KINDS.length; i++) {
            if (Arrays.equals(bytes, begin, end, KIND_NAMES[i], 0, KIND_NAMES[i].length)) {
                return KINDS[i];
            }
        }
        throw new IllegalArgumentException("unknown kind of call: " + TextDictionary.unescaped(bytes, begin, end));
    }

    private int begin(FieldName word) {
        if (!has(word) || ends[word.ordinal()] < 0) {
            throw missing(word);
        }
        return begins[word.ordinal()];
    }

    private static IllegalArgumentException missing(FieldName word) {
        return new IllegalArgumentException(
                "%s is missing".formatted(word.name().toLowerCase(Locale.ROOT)));
    }

    private int id() {
        expect('"');
        int begin = at;
        int end = textEnd();
        at = end + 1;
        for (FieldName word : end - begin < BY_LENGTH.length ? BY_LENGTH[end - begin] : WORDS) {
            if (word.name[0] == bytes[begin] && Arrays.equals(bytes, begin, end, word.name, 0, word.name.length)) {
                return word.ordinal();
            }
        }
        throw new IllegalArgumentException("unknown field " + TextDictionary.unescaped(bytes, begin, end));
    }

    private int textEnd() {
        for (int i = at; i < to; i++) {
            if (bytes[i] == '\\') {
                i++;
            } else if (bytes[i] == '"') {
                return i;
            }
        }
        throw new IllegalArgumentException("an unterminated string");
    }

    private long number() {
        int begin = at;
        at += at < to && bytes[at] == '-' ? 1 : 0;
        int first = at;
        long value = 0;
        while (at < to && bytes[at] >= '0' && bytes[at] <= '9') {
            value = value * 10 + bytes[at] - '0';
            at++;
        }
        if (at == first) {
            throw new IllegalArgumentException("a number is missing");
        }
        if (at - first > MOST_DIGITS) {
            return Long.parseLong(new String(bytes, begin, at - begin, StandardCharsets.US_ASCII));
        }
        return first == begin ? value : -value;
    }

    private void expect(char wanted) {
        if (at >= to || bytes[at] != wanted) {
            throw new IllegalArgumentException("%s is missing".formatted(wanted));
        }
        at++;
    }
}
