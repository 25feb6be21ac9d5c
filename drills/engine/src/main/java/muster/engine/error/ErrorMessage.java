package muster.engine.error;

import java.io.Serializable;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import muster.engine.command.ForeignText;

/**
 * The message of one error, created by {@link ErrorTemplate#with}. Tests compare its code and its arguments, and scripts get them with
 * {@code -o json}. Control characters in its arguments are escaped.
 *
 * @param arguments the names, numbers and reasons in the text, by the names of their parameters
 */
public record ErrorMessage(ErrorTemplate template, Map<String, String> arguments) implements Serializable {

    public ErrorMessage {
        Map<String, String> visible = new LinkedHashMap<>(arguments);
        visible.replaceAll((_, value) -> ForeignText.visible(value));
        arguments = Collections.unmodifiableMap(visible);
    }

    /** Returns the sentence for people. */
    public String text() {
        return ErrorTemplate.PARAMETER
                .matcher(template.text())
                .replaceAll(found -> Matcher.quoteReplacement(String.valueOf(arguments.get(found.group(1)))));
    }
}
