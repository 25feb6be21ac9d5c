package muster.etcd;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.command.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * Maps errors to the outcomes of calls. A call counts as refused only if it certainly had no effect; otherwise its
 * outcome is unknown. The codes are those of etcd's {@code rpctypes/error.go}.
 */
final class EtcdOutcomes {

    private static final String TOO_MANY = "etcdserver: too many requests";

    /** Descriptions of gRPC that say less than their cause. */
    private static final Set<String> VAGUE = Set.of("io exception", "http2 exception");

    /** The internal details that gRPC appends to its message when a connection fails during the TLS handshake. */
    private static final Pattern PIPELINE_DETAILS = Pattern.compile("\\R?Channel Pipeline: \\[[^]]*]");

    private EtcdOutcomes() {}

    /** Returns the outcome of a call that failed with an error. */
    static Outcome of(Throwable error) {
        CallNotSent neverSent = find(CallNotSent.class, error);
        if (neverSent != null) {
            return Outcome.Refused.notSent(describe(neverSent));
        }
        StatusRuntimeException status = find(StatusRuntimeException.class, error);
        if (status == null) {
            return new Outcome.Unknown(describe(error));
        }
        return of(status.getStatus());
    }

    private static Outcome of(Status status) {
        String why = describe(status);
        return switch (status.getCode()) {
            case NOT_FOUND -> new Outcome.Refused(RefusalCode.NOT_FOUND, why);
            case ALREADY_EXISTS -> new Outcome.Refused(RefusalCode.CONFLICT, why);
            case INVALID_ARGUMENT,
                    PERMISSION_DENIED,
                    UNAUTHENTICATED,
                    FAILED_PRECONDITION,
                    OUT_OF_RANGE,
                    UNIMPLEMENTED -> new Outcome.Refused(why);
            // The code has several causes. For too many requests, etcd returns it before it proposes anything. For a
            // full database, etcd returns it before the proposal, but also after it has applied a call that was in
            // progress when the space ran out (quotaApplierV3 in its apply.go). gRPC itself returns it for a response
            // that is too long, after the call was applied.
            case RESOURCE_EXHAUSTED -> why.startsWith(TOO_MANY) ? new Outcome.Refused(why) : new Outcome.Unknown(why);
            case OK, CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, ABORTED, INTERNAL, UNAVAILABLE, DATA_LOSS ->
                new Outcome.Unknown(why);
        };
    }

    /** Describes an error in one line. */
    static String describe(Throwable error) {
        String message = error.getMessage();
        String text = message == null || message.isBlank()
                ? error.getClass().getSimpleName()
                : Objects.requireNonNull(message);
        return ForeignText.line(text);
    }

    /** Describes a status in one line, with the message of its cause if the status itself has none. */
    static String describe(Status status) {
        Throwable cause = status.getCause();
        String description = status.getDescription();
        if (cause != null && (description == null || VAGUE.contains(description))) {
            return describe(cause);
        }
        if (description == null) {
            return status.getCode().toString();
        }
        return ForeignText.line(PIPELINE_DETAILS.matcher(description).replaceAll(""));
    }

    /** Returns the first cause of this type; null if there is none. */
    static <T extends Throwable> @Nullable T find(Class<T> type, Throwable error) {
        Throwable at = error;
        for (int depth = 0; at != null && depth < 16; depth++) {
            if (type.isInstance(at)) {
                return type.cast(at);
            }
            at = at.getCause();
        }
        return null;
    }
}
