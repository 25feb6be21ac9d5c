package muster.telemetry.metrics;

import java.util.List;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;

/** The values of the labels for calls. There are only a few, regardless of the drill. */
final class CallLabels {

    private static final String ACKNOWLEDGED = "acknowledged";
    private static final String ACKNOWLEDGED_LOCALLY = "acknowledged_locally";
    private static final String REFUSED = "refused";
    private static final String UNKNOWN = "unknown";

    /** All values of the label {@code outcome}. */
    static final List<String> OUTCOMES = List.of(ACKNOWLEDGED, ACKNOWLEDGED_LOCALLY, REFUSED, UNKNOWN);

    private CallLabels() {}

    static String kind(Operation.Kind kind) {
        if (kind == Operation.Kind.FUNCTION) {
            return "function";
        }
        if (kind.mutates()) {
            return "write";
        }
        return kind.local() ? "local_read" : "read";
    }

    static String outcome(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Acked _ -> ACKNOWLEDGED;
            case Outcome.AckedLocally _ -> ACKNOWLEDGED_LOCALLY;
            case Outcome.Refused _ -> REFUSED;
            case Outcome.Unknown _ -> UNKNOWN;
        };
    }
}
