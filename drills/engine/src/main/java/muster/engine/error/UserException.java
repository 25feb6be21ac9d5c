package muster.engine.error;

import com.google.errorprone.annotations.CompileTimeConstant;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import org.jspecify.annotations.Nullable;

/**
 * An error that the user must resolve: a mistyped argument, a missing program, a file that cannot be written.
 */
public final class UserException extends CodedException {

    private static final long serialVersionUID = 1L;

    /** Shells add this to the number of the signal that ended a program. */
    private static final int SIGNALS = 128;

    private final Suggestion remedy;

    private final int exit;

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
        this(message, Suggestion.of(remedy), cause, Exit.COULD_NOT_START);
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
        this(message, remedy, cause, Exit.COULD_NOT_START);
    }

    private UserException(ErrorMessage message, Suggestion remedy, @Nullable Throwable cause, int exit) {
        super(message, cause);
        this.remedy = remedy;
        this.exit = exit;
    }

    /** Creates the error for invalid input: exit code 64 instead of 3. */
    public static UserException usage(ErrorMessage message, @CompileTimeConstant String remedy) {
        return new UserException(message, Suggestion.of(remedy), null, Exit.USAGE);
    }

    /** Creates the error for invalid input: exit code 64 instead of 3. */
    public static UserException usage(ErrorMessage message, Suggestion remedy) {
        return new UserException(message, remedy, null, Exit.USAGE);
    }

    /**
     * Creates the error for a fault that is not recovered: exit code 4, which takes precedence over all others.
     *
     * @param cause shown with {@code --debug}
     */
    public static UserException unrecovered(ErrorMessage message, Suggestion remedy, @Nullable Throwable cause) {
        return new UserException(message, remedy, cause, Exit.UNRECOVERED);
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

    /** Creates the error for a drill that was not run because it could not have been decided: exit code 2. */
    public static UserException undecided(ErrorMessage message, @CompileTimeConstant String remedy) {
        return new UserException(message, Suggestion.of(remedy), null, Exit.UNDECIDED);
    }

    /**
     * Creates the error for a signal that arrived before anything was changed.
     *
     * @param exit the signal's exit code
     * @param cause shown with {@code --debug}
     */
    public static UserException interrupted(
            ErrorMessage message, Suggestion remedy, int exit, @Nullable Throwable cause) {
        return new UserException(message, remedy, cause, exit);
    }

    @Override
    public int exit() {
        return exit;
    }

    /** True if a signal prevented the start. */
    public boolean signalled() {
        return exit > SIGNALS;
    }

    @Override
    public String remedy() {
        return ForeignText.visible(remedy.text());
    }

    /** Returns the remedy as an object that can become part of another one. */
    public Suggestion suggestion() {
        return remedy;
    }

    /** True if the input was invalid (exit code 64); false if it was valid but could not be processed (exit code 3). */
    public boolean usage() {
        return exit == Exit.USAGE;
    }

    /** Returns the same error with another remedy. */
    public UserException withRemedy(Suggestion other) {
        return new UserException(error(), other, this, exit);
    }
}
