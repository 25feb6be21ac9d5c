package muster.telemetry.trace;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import muster.engine.evidence.Evidence;

/** Converts drafts to OpenTelemetry spans in one trace. The spans contain no data about this process, its machine or its environment. */
final class SpanRecorder {

    private static final AttributeKey<String> RELATION = AttributeKey.stringKey("muster.link");

    private final List<SpanData> spans = new ArrayList<>();
    private final SpanIds ids;
    private final Tracer tracer;
    private final long zeroEpochNanos;

    SpanRecorder(Evidence evidence) {
        ids = new SpanIds(evidence.facts().run());
        zeroEpochNanos = epochNanos(evidence.wallTime(0));
        String version = evidence.facts().musterVersion();
        SdkTracerProvider provider = SdkTracerProvider.builder()
                .setIdGenerator(ids)
                .setSampler(Sampler.alwaysOn())
                .setResource(Resource.create(Attributes.of(
                        AttributeKey.stringKey("service.name"),
                        "muster",
                        AttributeKey.stringKey("service.version"),
                        version)))
                .addSpanProcessor(new Collector())
                .build();
        tracer = provider.tracerBuilder("muster")
                .setInstrumentationVersion(version)
                .build();
    }

    /** Records a span. Returns its context, which other spans need to refer to it. */
    SpanContext record(SpanDraft draft) {
        ids.next(draft.key());
        SpanContext parent = draft.parent();
        SpanBuilder builder = tracer.spanBuilder(draft.name())
                .setParent(parent == null ? Context.root() : Context.root().with(Span.wrap(parent)))
                .setSpanKind(draft.kind())
                .setStartTimestamp(zeroEpochNanos + draft.at().fromNanos(), TimeUnit.NANOSECONDS)
                .setAllAttributes(draft.attributes());
        draft.links().forEach(link -> builder.addLink(link.to(), Attributes.of(RELATION, link.why())));
        Span span = builder.startSpan();
        draft.moments()
                .forEach(moment ->
                        span.addEvent(moment.name(), zeroEpochNanos + moment.atNanos(), TimeUnit.NANOSECONDS));
        String error = draft.error();
        if (error != null) {
            span.setStatus(StatusCode.ERROR, error);
        }
        span.end(zeroEpochNanos + draft.at().toNanos(), TimeUnit.NANOSECONDS);
        return span.getSpanContext();
    }

    /** Returns all spans in the order in which they were recorded. */
    List<SpanData> spans() {
        return List.copyOf(spans);
    }

    private static long epochNanos(Instant instant) {
        return TimeUnit.SECONDS.toNanos(instant.getEpochSecond()) + instant.getNano();
    }

    private final class Collector implements SpanProcessor {

        @Override
        public void onStart(Context parent, ReadWriteSpan span) {}

        @Override
        public boolean isStartRequired() {
            return false;
        }

        @Override
        public void onEnd(ReadableSpan span) {
            spans.add(span.toSpanData());
        }

        @Override
        public boolean isEndRequired() {
            return true;
        }
    }
}
