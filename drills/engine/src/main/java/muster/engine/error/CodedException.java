package muster.engine.error;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An error that Muster expects and explains. It is shown as one line with the next command to type, without a stack trace. */
public abstract sealed class CodedException extends RuntimeException permits UserException, ClusterException {

    private static final long serialVersionUID = 1L;

    private final ErrorMessage error;

    CodedException(ErrorMessage error, @Nullable Throwable cause) {
        super(error.text(), cause);
        this.error = error;
    }

    /** The exit code of a command that ends with this error. */
    public abstract int exit();

    /** What to do next, such as the command to type. */
    public abstract String remedy();

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }

    /** The message with its arguments. */
    public ErrorMessage error() {
        return error;
    }
}
