package muster.checker.read;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.checker.history.EdnName;
import muster.checker.history.HistoryException;
import muster.checker.history.HistoryProblem;
import org.jspecify.annotations.Nullable;

/** The fields of one event after another. A field that is absent differs from one that is nil. Not thread-safe. */
final class EventFields {
    static final int PROCESS = 0;
    static final int TYPE = 1;
    static final int FUNCTION = 2;
    static final int KEY = 3;
    static final int VALUE = 4;
    static final int FINAL = 5;

    private static final List<String> NAMES = List.of("process", "type", "f", "key", "value", "final?");
    private static final int MOST_NAMED = 4;
    /** Without its key, a history reads as that of one object, and nothing else would show the mistake. */
    private static final Pattern LIKE_KEY = Pattern.compile(
            "(?i)k|.?key.?|k[a-z]y|ke.?|kye|eky|key[-_]?(id|name)|reg|register|obj|object|var|variable");

    private final boolean json;
    private final @Nullable Object[] values = new Object[NAMES.size()];
    /** The fields of this event that neither Muster reads nor Jepsen adds. */
    private final List<String> unread = new ArrayList<>();

    private final Set<String> everUnread = new LinkedHashSet<>();
    private List<String> lastWithoutKey = List.of();
    /** True if an unread field of this event has {@code [key nil]}. */
    private boolean unreadTuple;

    private int present;
    private @Nullable String repeated;

    EventFields(boolean json) {
        this.json = json;
    }

    /** Takes one entry of the map of an event. */
    void put(@Nullable Object key, @Nullable Object value) {
        String name = name(key);
        switch (name) {
            case "process" -> set(PROCESS, value);
            case "type" -> set(TYPE, value);
            case "f" -> set(FUNCTION, value);
            case "key" -> set(KEY, value);
            case "value" -> set(VALUE, value);
            case "final?" -> set(FINAL, value);
            case "index", "time", "node", "error", "exception" -> {}
            default -> {
                unread.add(name.isEmpty() ? EdnParser.quote(key) : name);
                unreadTuple |= value instanceof List<?> pair && pair.size() == 2 && pair.getLast() == null;
            }
        }
    }

    void set(int field, @Nullable Object value) {
        repeated = has(field) ? spelled(field) : repeated;
        present |= 1 << field;
        values[field] = value;
    }

    boolean has(int field) {
        return (present & (1 << field)) != 0;
    }

    @Nullable
    Object get(int field) {
        return values[field];
    }

    boolean hasUnread() {
        return !unread.isEmpty();
    }

    /**
     * @throws HistoryException if the event has a field twice
     */
    void requireDistinct(int line) {
        if (repeated != null) {
            throw HistoryProblem.FIELD_REPEATED.at(line, repeated);
        }
    }

    /**
     * @throws HistoryException if the field is absent or nil
     */
    Object require(int field, int line) {
        Object value = values[field];
        if (value == null) {
            throw missing(field, line);
        }
        return value;
    }

    /** Creates the error for an absent field, with those that may have been meant. */
    HistoryException missing(int field, int line) {
        return unread.isEmpty()
                ? HistoryProblem.FIELD_MISSING.at(line, spelled(field))
                : HistoryProblem.FIELD_MISNAMED.at(line, spelled(field), listed(unread));
    }

    /**
     * Notes the unread fields of a client's event.
     *
     * @throws HistoryException if one of them seems to be the key, or to hold it
     */
    void noteUnread(int line) {
        if (unread.isEmpty()) {
            return;
        }
        if (unreadTuple && !has(VALUE)) {
            throw missing(VALUE, line);
        }
        if (!has(KEY) && !unread.equals(lastWithoutKey)) {
            for (String name : unread) {
                if (LIKE_KEY.matcher(name).matches()) {
                    throw HistoryProblem.FIELD_MISNAMED.at(line, spelled(KEY), spelled(name));
                }
            }
            lastWithoutKey = List.copyOf(unread);
        }
        if (everUnread.size() <= MOST_NAMED) {
            everUnread.addAll(unread);
        }
    }

    /** A sentence about the fields that were noted; null if there are none. */
    @Nullable
    String unreadNote() {
        return everUnread.isEmpty()
                ? null
                : "Fields that were not read: %s. Only a field named %s separates keys."
                        .formatted(listed(List.copyOf(everUnread)), spelled(KEY));
    }

    /** Forgets the event. */
    void clear() {
        Arrays.fill(values, null);
        unread.clear();
        unreadTuple = false;
        present = 0;
        repeated = null;
    }

    private String listed(List<String> names) {
        return names.stream()
                        .limit(MOST_NAMED)
                        .map(name -> name.length() > 20 ? name.substring(0, 17) + "..." : name)
                        .map(this::spelled)
                        .collect(Collectors.joining(", "))
                + (names.size() > MOST_NAMED ? " and more" : "");
    }

    private String spelled(int field) {
        return spelled(NAMES.get(field));
    }

    private String spelled(String name) {
        return EdnParser.quote(json ? name : new EdnName(name, true));
    }

    /** The letters of a keyword, a symbol or a string; empty for any other value. */
    static String name(@Nullable Object value) {
        return value instanceof EdnName name
                ? name.name()
                : value instanceof String string ? (string.startsWith(":") ? string.substring(1) : string) : "";
    }
}
