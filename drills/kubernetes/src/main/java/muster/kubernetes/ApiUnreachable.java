package muster.kubernetes;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedChannelException;

/** Explains why an API server did not respond. */
public final class ApiUnreachable {

    private ApiUnreachable() {}

    /** Returns one line, such as {@code the API server https://… refuses the connection}. */
    public static String describe(URI server, Throwable error) {
        Throwable root = error;
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof HttpTimeoutException) {
                // Its cause is a ConnectException too, though nothing has refused the connection.
                return "the API server %s does not answer in time".formatted(server);
            }
            root = cause;
        }
        String why = root instanceof ClosedChannelException || root instanceof ConnectException
                ? "refuses the connection"
                : "cannot be reached: " + Kubeconfig.firstLine(root);
        return "the API server %s %s".formatted(server, why);
    }
}
