package muster.telemetry.trace;

import io.opentelemetry.sdk.trace.IdGenerator;
import muster.engine.call.TraceContext;

/** Gives OpenTelemetry the IDs that {@link TraceContext} derives from a run, so that the same evidence always has the same IDs. */
final class SpanIds implements IdGenerator {

    private final TraceContext trace;
    private String key = "";

    SpanIds(String run) {
        this.trace = new TraceContext(run);
    }

    /** @param key the key of the next span, which is unique within the run */
    void next(String key) {
        this.key = key;
    }

    @Override
    public String generateTraceId() {
        return trace.traceId();
    }

    @Override
    public String generateSpanId() {
        return trace.spanId(key);
    }
}
