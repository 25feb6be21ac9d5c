package muster.engine.call;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.json.StoredNames;

/** Why a call was refused. The client of each store sets it from the store's own code, and the history keeps it. */
public enum RefusalCode {
    /** The call never reached a member, so it is safe to send again. */
    NOT_SENT,
    /** The key does not exist. */
    NOT_FOUND,
    /** The call's own condition was false. */
    PRECONDITION_FAILED,
    /** Another client was faster: a serialization failure, a deadlock, a key that exists. */
    CONFLICT,
    /** It waited too long for a lock. */
    LOCK_TIMEOUT,
    /** It would have broken a constraint of the data. */
    CONSTRAINT,
    OTHER;

    private static final Map<String, RefusalCode> BY_ID =
            Arrays.stream(values()).collect(Collectors.toMap(RefusalCode::id, code -> code));

    /** The texts of the releases whose histories have no codes. They must not follow today's texts. */
    private static final Map<RefusalCode, Pattern> EARLIER_TEXTS = new EnumMap<>(Map.of(
            NOT_SENT, Pattern.compile("^not sent"),
            NOT_FOUND, Pattern.compile("^error 20:"),
            PRECONDITION_FAILED, Pattern.compile("^(comparison failed|error 22:)"),
            CONFLICT, Pattern.compile("SQLSTATE 40"),
            LOCK_TIMEOUT, Pattern.compile("SQLSTATE 55P03"),
            CONSTRAINT, Pattern.compile("SQLSTATE 23")));

    /** Its word in a history. */
    public String id() {
        return StoredNames.kebab(name());
    }

    /** Returns the code with this word, and throws an {@link IllegalArgumentException} if none has it. */
    public static RefusalCode of(String id) {
        return Optional.ofNullable(BY_ID.get(id))
                .orElseThrow(() -> new IllegalArgumentException("unknown code: " + id));
    }

    /** Returns the code of a refusal that was recorded without one. */
    public static RefusalCode ofEarlierText(String why) {
        return EARLIER_TEXTS.entrySet().stream()
                .filter(text -> text.getValue().matcher(why).find())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(OTHER);
    }
}
