package muster.engine.history;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.util.Optional;
import muster.engine.command.ErrorMessage;
import muster.engine.command.Suggestion;
import org.jspecify.annotations.Nullable;

/**
 * An error that the user must resolve: a mistyped argument, a missing program, a file that cannot be written. It is shown as one line with
 * the next command to type, without a stack trace.
 */
public final class UserException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String code;

    private final Suggestion remedy;

    private final Kind kind;

    private final transient Event.@Nullable Interrupted interruption;

    private enum Kind {
        BLOCKED,
        USAGE,
        UNRECOVERED
    }

    /**
     * @param message what is wrong, and where
     * @param remedy what to do next, such as the command to type
     */
    public UserException(ErrorMessage message, @CompileTimeConstant String remedy) {
        this(message, remedy, null);
    }

    /**
     * @param message what is wrong, and where
     * @param remedy what to do next, such as the command to type
     * @param cause shown with {@code --debug}
     */
    public UserException(ErrorMessage message, @CompileTimeConstant String remedy, @Nullable Throwable cause) {
        this(message, Suggestion.of(remedy), cause, Kind.BLOCKED, null);
    }

    /**
     * @param message what is wrong, and where
     * @param remedy what to do next, such as the command to type
     */
    public UserException(ErrorMessage message, Suggestion remedy) {
        this(message, remedy, null);
    }

    /**
     * @param message what is wrong, and where
     * @param remedy what to do next, such as the command to type
     * @param cause shown with {@code --debug}
     */
    public UserException(ErrorMessage message, Suggestion remedy, @Nullable Throwable cause) {
        this(message, remedy, cause, Kind.BLOCKED, null);
    }

    private UserException(
            ErrorMessage message,
            Suggestion remedy,
            @Nullable Throwable cause,
            Kind kind,
            Event.@Nullable Interrupted interruption) {
        super(ForeignText.visible(message.text()), cause);
        this.code = message.code();
        this.remedy = remedy;
        this.kind = kind;
        this.interruption = interruption;
    }

    /** Creates the error for invalid input: exit code 64 instead of 3. */
    public static UserException usage(ErrorMessage message, @CompileTimeConstant String remedy) {
        return new UserException(message, Suggestion.of(remedy), null, Kind.USAGE, null);
    }

    /** Creates the error for invalid input: exit code 64 instead of 3. */
    public static UserException usage(ErrorMessage message, Suggestion remedy) {
        return new UserException(message, remedy, null, Kind.USAGE, null);
    }

    /**
     * Creates the error for a fault that is not recovered: exit code 4, which takes precedence over all others.
     *
     * @param cause shown with {@code --debug}
     */
    public static UserException unrecovered(ErrorMessage message, Suggestion remedy, @Nullable Throwable cause) {
        return new UserException(message, remedy, cause, Kind.UNRECOVERED, null);
    }

    /**
     * Creates the error for a fault that is not recovered: exit code 4, which takes precedence over all others.
     *
     * @param cause shown with {@code --debug}
     */
    public static UserException unrecovered(
            ErrorMessage message, @CompileTimeConstant String remedy, @Nullable Throwable cause) {
        return unrecovered(message, Suggestion.of(remedy), cause);
    }

    /**
     * Creates the error for a signal that arrived before anything was changed; the exit code is the signal's.
     *
     * @param cause shown with {@code --debug}
     */
    public static UserException interrupted(
            ErrorMessage message, Suggestion remedy, Event.Interrupted interruption, @Nullable Throwable cause) {
        return new UserException(message, remedy, cause, Kind.BLOCKED, interruption);
    }

    /**
     * Creates the error for a signal that arrived before anything was changed; the exit code is the signal's.
     *
     * @param cause shown with {@code --debug}
     */
    public static UserException interrupted(
            ErrorMessage message,
            @CompileTimeConstant String remedy,
            Event.Interrupted interruption,
            @Nullable Throwable cause) {
        return interrupted(message, Suggestion.of(remedy), interruption, cause);
    }

    /** The signal that prevented the start; empty if the cause was another. */
    public Optional<Event.Interrupted> interruption() {
        return Optional.ofNullable(interruption);
    }

    /** The code of the message: {@link ErrorMessage#code()}. */
    public String code() {
        return code;
    }

    /** What to do next, such as the command to type. */
    public String remedy() {
        return ForeignText.visible(remedy.text());
    }

    /** Returns the remedy as an object that can become part of another one. */
    public Suggestion suggestion() {
        return remedy;
    }

    /** True if the input was invalid (exit code 64); false if it was valid but could not be processed (exit code 3). */
    public boolean usage() {
        return kind == Kind.USAGE;
    }

    /** True if a fault is not recovered (exit code 4). */
    public boolean unrecovered() {
        return kind == Kind.UNRECOVERED;
    }

    /** Returns the same error with another remedy. */
    public UserException withRemedy(Suggestion other) {
        return new UserException(new ErrorMessage(code, String.valueOf(getMessage())), other, this, kind, interruption);
    }
}
