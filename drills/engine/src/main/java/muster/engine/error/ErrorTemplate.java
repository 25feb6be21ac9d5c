package muster.engine.error;

import java.io.Serializable;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The code and the text of an error. Each module has one enum of them, such as {@link EngineError}. */
public interface ErrorTemplate extends Serializable {

    /** A parameter in a text, such as <code>{node}</code>. */
    Pattern PARAMETER = Pattern.compile("\\{([a-zA-Z]+)}");

    /**
     * Lower case with hyphens, such as {@code no-lab}. Scripts rely on it, so it stays when the wording changes. Errors with the same cause
     * share one code.
     */
    String code();

    /** One sentence for people, with the names of its parameters in braces. */
    String text();

    /** Returns the names of the parameters, in the order in which they first appear in the text. */
    default List<String> parameters() {
        return PARAMETER
                .matcher(text())
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    /**
     * Creates the message.
     *
     * @param values one for each of {@link #parameters()}; null appears as "null", an exception as its reason
     * @throws IllegalArgumentException if there are more or fewer values
     */
    default ErrorMessage with(@Nullable Object... values) {
        List<String> names = parameters();
        if (names.size() != values.length) {
            throw new IllegalArgumentException("%s needs %s, but got %d values".formatted(this, names, values.length));
        }
        Map<String, String> arguments = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            arguments.put(
                    names.get(i),
                    values[i] instanceof Throwable error
                            ? reason(error, arguments.values())
                            : String.valueOf(values[i]));
        }
        return new ErrorMessage(this, arguments);
    }

    /** Names the file of a failed file operation, unless the message has named it already. */
    private static String reason(Throwable error, Collection<String> named) {
        return FileErrors.of(error)
                .map(failure -> (named.contains(failure.getFile()) ? "" : failure.getFile() + ": ")
                        + FileErrors.reason(failure))
                .orElseGet(() -> Objects.requireNonNullElseGet(error.getMessage(), error::toString));
    }

    /** Converts the name of a constant to a code: {@code NO_LAB} to {@code no-lab}. */
    static String codeOf(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
