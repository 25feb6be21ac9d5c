package muster.checker.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import muster.checker.search.LongIntMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives each value of a history a code, so that equal values have equal codes. Small natural numbers take no memory, and a collection takes
 * four bytes for each element. Not thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // Ordinals pack constants into columns, and never leave the process.
public final class ValueTable {
    /** The code of nil. */
    public static final int NIL = 0;

    private static final int LONGEST_TEXT = 60;

    /** The kind of a value. */
    public enum Shape {
        SCALAR,
        VECTOR,
        SET,
        MAP
    }

    private static final Shape[] SHAPES = Shape.values();

    /** Scalars, and collections as the ordinal of their shape followed by the codes of their elements. */
    private final List<Object> values = new ArrayList<>();

    private final Map<Object, Integer> scalars = new HashMap<>();
    private final LongIntMap collections = new LongIntMap(16);

    /** Returns the code of null, of a scalar that compares by value, or of a list, set or map of such values. Integers must be longs. */
    public int code(@Nullable Object value) {
        // Nearly all values are of these two kinds, and a switch on types costs several times as much.
        if (value == null) {
            return NIL;
        }
        if (value instanceof Long number && number >= 0 && number < 1 << 30) {
            return number.intValue() * 2 + 1;
        }
        return switch (value) {
            case Set<?> set -> collection(Shape.SET, set);
            case List<?> list -> collection(Shape.VECTOR, list);
            case Map<?, ?> map -> map(map);
            default -> scalars.computeIfAbsent(value, this::append);
        };
    }

    /** Returns the code of the vector of these codes. */
    public int vector(int... elements) {
        int[] cells = new int[elements.length + 1];
        cells[0] = Shape.VECTOR.ordinal();
        System.arraycopy(elements, 0, cells, 1, elements.length);
        return intern(cells);
    }

    private int collection(Shape shape, Collection<?> elements) {
        int[] cells = new int[elements.size() + 1];
        cells[0] = shape.ordinal();
        int next = 1;
        for (Object element : elements) {
            cells[next++] = code(element);
        }
        if (shape == Shape.SET) {
            Arrays.sort(cells, 1, cells.length);
        }
        return intern(cells);
    }

    private int map(Map<?, ?> map) {
        long[] entries = map.entrySet().stream()
                .mapToLong(entry -> (long) code(entry.getKey()) << 32 | code(entry.getValue()))
                .sorted()
                .toArray();
        int[] cells = new int[entries.length * 2 + 1];
        cells[0] = Shape.MAP.ordinal();
        for (int i = 0; i < entries.length; i++) {
            cells[2 * i + 1] = (int) (entries[i] >>> 32);
            cells[2 * i + 2] = (int) entries[i];
        }
        return intern(cells);
    }

    private int intern(int[] cells) {
        long hash = 0;
        for (int cell : cells) {
            hash = (hash + cell) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 31;
        }
        for (; collections.get(hash) != LongIntMap.NONE; hash++) {
            if (Arrays.equals(cells(collections.get(hash)), cells)) {
                return collections.get(hash);
            }
        }
        int code = append(cells);
        collections.put(hash, code);
        return code;
    }

    private int append(Object value) {
        values.add(value);
        return values.size() * 2;
    }

    private int[] cells(int code) {
        return (int[]) values.get(code / 2 - 1);
    }

    private @Nullable Object stored(int code) {
        return code == NIL || code % 2 == 1 ? null : values.get(code / 2 - 1);
    }

    /** The kind of a value; nil is a scalar. */
    public Shape shape(int code) {
        return stored(code) instanceof int[] cells ? SHAPES[cells[0]] : Shape.SCALAR;
    }

    /** The number of elements of a collection. A map has its keys and values in turn. */
    public int size(int code) {
        return cells(code).length - 1;
    }

    /** The code of an element of a collection. */
    public int element(int code, int index) {
        return cells(code)[index + 1];
    }

    /** The codes of all elements of a collection; none for nil. */
    public IntStream elements(int code) {
        return code == NIL ? IntStream.empty() : Arrays.stream(cells(code), 1, cells(code).length);
    }

    /** True for a vector with this many elements. */
    public boolean isVector(int code, int size) {
        return shape(code) == Shape.VECTOR && size(code) == size;
    }

    /** The value if it is an integer. */
    public OptionalLong integer(int code) {
        if (code % 2 == 1) {
            return OptionalLong.of(code / 2);
        }
        return stored(code) instanceof Long number ? OptionalLong.of(number) : OptionalLong.empty();
    }

    /** The value if it is a string; otherwise null. */
    public @Nullable String string(int code) {
        return stored(code) instanceof String string ? string : null;
    }

    /** A value as the name of something, so that {@code :a} in EDN equals {@code "a"} in JSON, and 1 equals the JSON key {@code "1"}. */
    public String name(int code) {
        return switch (stored(code)) {
            case String string -> string;
            case EdnName name -> name.name();
            case null, default -> written(code, Integer.MAX_VALUE);
        };
    }

    /** A value as EDN for people, on one line. A long one loses its middle. */
    public String text(int code) {
        String text = written(code, LONGEST_TEXT);
        return text.length() <= LONGEST_TEXT
                ? text
                : text.substring(0, text.offsetByCodePoints(0, LONGEST_TEXT / 2 - 3)) + " ... "
                        + text.substring(text.offsetByCodePoints(text.length(), 3 - LONGEST_TEXT / 2));
    }

    private String written(int code, int mostElements) {
        Object value = stored(code);
        if (value == null) {
            return code == NIL ? "nil" : Integer.toString(code / 2);
        }
        if (!(value instanceof int[] cells)) {
            String plain = value.toString().replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
            return value instanceof String ? '"' + plain + '"' : plain;
        }
        Shape shape = SHAPES[cells[0]];
        StringBuilder text = new StringBuilder(shape == Shape.VECTOR ? "[" : shape == Shape.SET ? "#{" : "{");
        for (int i = 1; i < cells.length; i++) {
            if (i <= mostElements || cells.length - i <= mostElements) {
                text.append(i == 1 ? "" : shape == Shape.MAP && i % 2 == 1 ? ", " : " ");
                text.append(written(cells[i], mostElements));
            }
        }
        return text.append(shape == Shape.VECTOR ? ']' : '}').toString();
    }
}
