package muster.telemetry.trace;

import io.opentelemetry.api.trace.SpanContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import muster.engine.call.Interval;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.TraceContext;
import muster.engine.evidence.Evidence;
import muster.engine.member.StoreKind;

/** Creates the spans for a sample of the calls. The calls to each member have a common parent span. */
final class CallSpans {

    private final SpanRecorder recorder;
    private final long endNanos;

    /**
     * @param recorder records the spans
     * @param endNanos the end of the run, which is also the end of calls without a known outcome
     */
    CallSpans(SpanRecorder recorder, long endNanos) {
        this.recorder = recorder;
        this.endNanos = endNanos;
    }

    void record(Evidence evidence, int limit, SpanContext drill) {
        OperationSample sample = OperationSample.of(evidence, limit);
        String store = evidence.facts().store();
        Map<String, SpanContext> members = new TreeMap<>();
        ranges(sample.calls())
                .forEach((member, range) -> members.put(
                        member,
                        recorder.record(new SpanDraft(
                                        TraceContext.callsKey(store, member),
                                        "calls to %s %s".formatted(store, member),
                                        range)
                                .under(drill)
                                .with("muster.member", member)
                                .with("muster.store", store)
                                .with("muster.calls.sampled", sample.calls().size())
                                .with("muster.calls.notable", sample.notable())
                                .with("muster.calls.total", evidence.ops().size()))));
        Map<Long, SpanContext> recorded = new HashMap<>();
        for (Operation op : sample.calls()) {
            SpanContext member = members.getOrDefault(op.endpoint(), drill);
            SpanDraft draft =
                    call(store, op).under(recorded.getOrDefault(Objects.requireNonNullElse(op.parent(), -1L), member));
            SpanContext write = recorded.get(sample.missed().getOrDefault(op.id(), -1L));
            if (write != null) {
                draft.link(write, "stale read missed this write");
            }
            recorded.put(op.id(), recorder.record(draft));
        }
    }

    private SpanDraft call(String store, Operation op) {
        String kind = op.name().replace('-', ' ');
        SpanDraft draft = new SpanDraft(
                        "call %s %d".formatted(store, op.id()),
                        "%s %s".formatted(kind, op.key()),
                        new Interval(op.sentNanos(), end(op)))
                .call()
                .with("db.system.name", StoreKind.of(store) == StoreKind.POSTGRES ? "postgresql" : store)
                .with("db.operation.name", kind)
                .with("muster.operation", op.id())
                .with("muster.client", op.client())
                .with("muster.member", op.endpoint());
        return switch (op.outcome()) {
            case Outcome.Acked acked -> stamped(draft, acked.stamp()).with("muster.outcome", "acknowledged");
            case Outcome.AckedLocally acked ->
                stamped(draft, acked.stamp())
                        .with("muster.outcome", "acknowledged_locally")
                        .with("muster.warning", acked.warning());
            case Outcome.Refused refused ->
                draft.with("muster.outcome", "refused").failed(refused.why());
            case Outcome.Unknown unknown ->
                draft.with("muster.outcome", "unknown").failed(unknown.why());
        };
    }

    private static SpanDraft stamped(SpanDraft draft, LogPosition position) {
        return draft.with("muster.server", position.member())
                .with("muster.term", position.epoch())
                .with("muster.position", position.position());
    }

    private Map<String, Interval> ranges(List<Operation> calls) {
        Map<String, Interval> ranges = new TreeMap<>();
        for (Operation op : calls) {
            ranges.merge(
                    op.endpoint(),
                    new Interval(op.sentNanos(), end(op)),
                    (one, other) -> new Interval(
                            Math.min(one.fromNanos(), other.fromNanos()), Math.max(one.toNanos(), other.toNanos())));
        }
        return ranges;
    }

    private long end(Operation op) {
        return op.doneNanos() == Long.MAX_VALUE ? Math.max(op.sentNanos(), endNanos) : op.doneNanos();
    }
}
