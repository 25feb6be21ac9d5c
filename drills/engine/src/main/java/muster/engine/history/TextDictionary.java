package muster.engine.history;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * Encodes texts as ints. A letter and a number, such as {@code v17}, is what workloads write most; its code needs no further memory. Other
 * texts are stored once. If there are very many of them, as with the balances of a bank, they are read from their file again when needed.
 * Not thread-safe.
 */
final class TextDictionary {

    /** The code of null. */
    static final int NONE = 0;

    private static final int MOST_KEPT = 1 << 15;
    private static final int LONGEST_KEPT = 64;
    private static final int NUMBER_BITS = 26;
    private static final int NUMBER = (1 << NUMBER_BITS) - 1;

    /** The texts in memory. Their codes are odd; those of texts in the file are even. */
    private final List<String> kept = new ArrayList<>();

    private final Map<String, Integer> codes = new HashMap<>();
    private final @Nullable MemorySegment file;
    private final LongColumn places = new LongColumn();
    private int filed;
    private final Map<String, Integer> firstFiled = new HashMap<>();

    /**
     * @param file the file that contains the texts passed to {@link #code(byte[], int, int, long)}; null if that method is never called
     */
    TextDictionary(@Nullable MemorySegment file) {
        this.file = file;
    }

    /** Returns the code of a text. */
    int code(@Nullable String text) {
        if (text == null) {
            return NONE;
        }
        int brief = brief(text);
        return brief == NONE ? keep(text) : brief;
    }

    /**
     * Returns the code of a JSON string in a file, given without its quotes.
     *
     * @param place its offset in the file
     */
    int code(byte[] bytes, int from, int to, long place) {
        int brief = brief(bytes, from, to);
        if (brief != NONE) {
            return brief;
        }
        if (to - from <= LONGEST_KEPT) {
            String text = unescaped(bytes, from, to);
            Integer known = codes.get(text);
            if (known != null) {
                return known;
            }
            if (kept.size() < MOST_KEPT) {
                return keep(text);
            }
        }
        places.set(filed, place);
        filed++;
        return 2 * filed;
    }

    /** Returns the text of a code; null for {@link #NONE}. */
    @Nullable
    String text(int code) {
        if (code == NONE) {
            return null;
        }
        if (code < 0) {
            return (char) ('a' + (code >>> NUMBER_BITS & 31)) + Integer.toString(code & NUMBER);
        }
        return code % 2 == 1 ? kept.get(code / 2) : read(places.get(code / 2 - 1));
    }

    /** Returns a number that is the same for two codes exactly if their texts are equal. */
    int identity(int code) {
        if (!isInFile(code)) {
            return code;
        }
        return firstFiled.computeIfAbsent(Objects.requireNonNull(text(code)), text -> code);
    }

    /** True if two codes have equal texts, or both have none. */
    boolean same(int one, int other) {
        return one == other || (isInFile(one) && isInFile(other) && Objects.equals(text(one), text(other)));
    }

    private static boolean isInFile(int code) {
        return code > 0 && code % 2 == 0;
    }

    private int keep(String text) {
        return codes.computeIfAbsent(text, fresh -> {
            kept.add(fresh);
            return 2 * kept.size() - 1;
        });
    }

    private static int brief(String text) {
        if (text.length() > 9) {
            return NONE;
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return brief(bytes, 0, bytes.length);
    }

    /** Returns the code of a letter and a number in canonical form; {@link #NONE} for any other text. */
    private static int brief(byte[] bytes, int from, int to) {
        int digits = to - from - 1;
        if (digits < 1 || digits > 8 || bytes[from] < 'a' || bytes[from] > 'z') {
            return NONE;
        }
        if (bytes[from + 1] == '0' && digits > 1) {
            return NONE;
        }
        int number = 0;
        for (int i = from + 1; i < to; i++) {
            int digit = bytes[i] - '0';
            if (digit < 0 || digit > 9) {
                return NONE;
            }
            number = number * 10 + digit;
        }
        return numbered((char) bytes[from], number);
    }

    /** Returns the code of a lower-case letter and a number; {@link #NONE} if the number is too large. */
    static int numbered(char letter, long number) {
        return number < 0 || number > NUMBER ? NONE : Integer.MIN_VALUE | (letter - 'a') << NUMBER_BITS | (int) number;
    }

    private String read(long place) {
        MemorySegment source = Objects.requireNonNull(file);
        byte[] bytes = new byte[256];
        int length = 0;
        while (true) {
            int more = (int) Math.min(bytes.length - length, source.byteSize() - place - length);
            MemorySegment.copy(source, ValueLayout.JAVA_BYTE, place + length, bytes, length, more);
            for (int i = length; i < length + more; i++) {
                if (bytes[i] == '"' && !escaped(bytes, i)) {
                    return unescaped(bytes, 0, i);
                }
            }
            length += more;
            bytes = Arrays.copyOf(bytes, bytes.length * 2);
        }
    }

    /** True if an odd number of backslashes precedes the index. */
    private static boolean escaped(byte[] bytes, int at) {
        int before = at;
        while (before > 0 && bytes[before - 1] == '\\') {
            before--;
        }
        return (at - before) % 2 == 1;
    }

    /** Decodes a JSON string, given without its quotes. */
    static String unescaped(byte[] bytes, int from, int to) {
        int escape = from;
        while (escape < to && bytes[escape] != '\\') {
            escape++;
        }
        return escape == to
                ? new String(bytes, from, to - from, StandardCharsets.UTF_8)
                : Json.read(String.class, '"' + new String(bytes, from, to - from, StandardCharsets.UTF_8) + '"');
    }
}
