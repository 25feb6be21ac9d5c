package muster.kubernetes.api;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.command.ForeignText;
import muster.kubernetes.ApiRequests;
import org.jspecify.annotations.Nullable;

/**
 * Maps errors to the outcomes of calls. A call counts as refused only if it certainly had no effect; otherwise its
 * outcome is unknown. The reasons are those of Kubernetes' {@code apimachinery/pkg/api/errors}.
 */
final class ApiOutcomes {

    static final int NOT_FOUND = 404;
    static final int CONFLICT = 409;

    private static final int DEPTH = 16;

    private ApiOutcomes() {}

    /** Returns the outcome of a call that received no response. */
    static Outcome of(Throwable error) {
        Throwable lost = neverSent(error);
        return lost == null ? new Outcome.Unknown(describe(error)) : Outcome.Refused.notSent(unreachable(lost));
    }

    /** Returns the outcome of a call that received an error response. */
    static Outcome of(ApiRequests.Reply reply) {
        String why = "HTTP %d: %s".formatted(reply.status(), ApiResponse.message(reply.text()));
        return switch (reply.status()) {
            // The server returns these errors before it stores anything: invalid request, missing credentials or
            // permission, missing object, conflict with the current object, object too large or invalid, too many
            // requests (also from API priority and fairness).
            case 400, 401, 403, 405, 406, 410, 413, 415, 422, 429 -> new Outcome.Refused(why);
            case NOT_FOUND -> new Outcome.Refused(RefusalCode.NOT_FOUND, why);
            case CONFLICT -> new Outcome.Refused(RefusalCode.CONFLICT, why);
            // A timeout or a leader change of etcd is reported as 500, a timeout of the request as 504. A server that
            // shuts down or is not ready returns 503. So does a failed webhook, after which the effect of the call is
            // unknown.
            default -> new Outcome.Unknown(why);
        };
    }

    /**
     * Returns the error that proves that no connection was made; null if one was made, or if it is unknown. A
     * timeout proves nothing: the JDK's client also reports "HTTP connect timed out" for a request that was sent,
     * if its connection was closed before the timeout.
     */
    static @Nullable Throwable neverSent(Throwable error) {
        Throwable at = error;
        for (int depth = 0; at != null && depth < DEPTH && !(at instanceof HttpTimeoutException); depth++) {
            if (at instanceof ConnectException
                    || at instanceof NoRouteToHostException
                    || at instanceof UnknownHostException) {
                return at;
            }
            at = at.getCause();
        }
        return null;
    }

    /** Returns whether the address refused the connection, which means that no process listens there. */
    static boolean closed(Throwable error) {
        Throwable lost = neverSent(error);
        return lost != null && unreachable(lost).equals("connection refused");
    }

    /** Returns whether there was no response in time. */
    static boolean timedOut(Throwable error) {
        for (Throwable at = error; at != null; at = at.getCause()) {
            if (at instanceof HttpTimeoutException) {
                return true;
            }
        }
        return false;
    }

    /** Describes an error in one line. */
    static String describe(Throwable error) {
        Throwable lost = neverSent(error);
        if (lost != null) {
            return unreachable(lost);
        }
        Throwable root = error;
        for (int depth = 0; root.getCause() != null && depth < DEPTH; depth++) {
            if (root instanceof HttpConnectTimeoutException) {
                return "no connection or no answer in time";
            }
            root = root.getCause();
        }
        String message = root.getMessage();
        return message == null || message.isBlank() ? root.getClass().getSimpleName() : ForeignText.line(message);
    }

    /**
     * The JDK's client reports a refused connection without a message, as a channel that was closed before it was
     * connected.
     */
    private static String unreachable(Throwable lost) {
        for (Throwable at = lost; at != null; at = at.getCause()) {
            String message = at.getMessage();
            if (message != null && !message.isBlank() && !message.contains("Connection refused")) {
                return message.lines().findFirst().orElse("").strip();
            }
        }
        return "connection refused";
    }
}
