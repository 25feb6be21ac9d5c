package muster.engine.command;

import com.google.errorprone.annotations.CompileTimeConstant;
import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An instruction for the user: what to do or to type next. Text from other sources is quoted as one shell word, so a copied command cannot
 * run anything else. Immutable.
 */
public final class Suggestion implements Serializable {

    private static final long serialVersionUID = 1L;

    private final String text;

    Suggestion(String text) {
        this.text = text;
    }

    /** Creates a constant sentence or command. */
    public static Suggestion of(@CompileTimeConstant String text) {
        return new Suggestion(text);
    }

    /**
     * Creates a sentence or command with values.
     *
     * @param format as for {@link String#format}, without quotes around a value; they are added if necessary
     * @param first the first value. A {@link ShellCommand} or a {@link Suggestion} is inserted unchanged, a number as a number, anything
     *     else as one shell word
     * @param more further values, treated in the same way
     */
    @FormatMethod
    public static Suggestion of(@FormatString String format, Object first, Object... more) {
        Object[] arguments = Stream.concat(Stream.of(first), Stream.of(more))
                .map(Suggestion::shellText)
                .toArray();
        return new Suggestion(String.format(format, arguments));
    }

    /** Creates a comma-separated list of values. */
    public static Suggestion list(List<String> values) {
        return new Suggestion(values.stream().map(ShellCommand::quote).collect(Collectors.joining(", ")));
    }

    private static Object shellText(Object value) {
        return switch (value) {
            case ShellCommand command -> command.text();
            case Suggestion suggestion -> suggestion.text;
            case Number number -> number;
            default -> ShellCommand.quote(String.valueOf(value));
        };
    }

    /** Returns the text to display. */
    public String text() {
        return text;
    }

    /** The same as {@link #text()}. */
    @Override
    public String toString() {
        return text;
    }
}
