package muster.telemetry.trace;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import java.util.ArrayList;
import java.util.List;
import muster.engine.call.Interval;
import muster.engine.command.ForeignText;
import muster.engine.evidence.Passwords;
import org.jspecify.annotations.Nullable;

/**
 * The data of a span before it is recorded. This class removes line breaks and passwords from all texts, so that no password is ever
 * written or sent.
 */
final class SpanDraft {

    /** An event within a span. */
    record SpanEvent(long atNanos, String name) {}

    /** A reference to another span. */
    record Link(SpanContext to, String why) {}

    private final String key;
    private final String name;
    private final Interval at;
    private final AttributesBuilder attributes = Attributes.builder();
    private final List<SpanEvent> moments = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private SpanKind kind = SpanKind.INTERNAL;
    private @Nullable SpanContext parent;
    private @Nullable String error;

    /**
     * @param key a key that is unique within the run; it determines the span's ID
     * @param name the span's name
     * @param at the interval of the span
     */
    SpanDraft(String key, String name, Interval at) {
        this.key = key;
        this.name = clean(name);
        this.at = at;
    }

    SpanDraft under(SpanContext span) {
        parent = span;
        return this;
    }

    /** Marks the span as a client's call. */
    SpanDraft call() {
        kind = SpanKind.CLIENT;
        return this;
    }

    SpanDraft with(String attribute, @Nullable String value) {
        if (value != null) {
            attributes.put(AttributeKey.stringKey(attribute), clean(value));
        }
        return this;
    }

    SpanDraft with(String attribute, long value) {
        attributes.put(AttributeKey.longKey(attribute), value);
        return this;
    }

    SpanDraft moment(long atNanos, String text) {
        moments.add(new SpanEvent(atNanos, clean(text)));
        return this;
    }

    SpanDraft link(SpanContext to, String why) {
        links.add(new Link(to, why));
        return this;
    }

    /** Marks the span as failed. */
    SpanDraft failed(String why) {
        error = clean(why);
        return this;
    }

    String key() {
        return key;
    }

    String name() {
        return name;
    }

    Interval at() {
        return at;
    }

    SpanKind kind() {
        return kind;
    }

    @Nullable
    SpanContext parent() {
        return parent;
    }

    @Nullable
    String error() {
        return error;
    }

    Attributes attributes() {
        return attributes.build();
    }

    List<SpanEvent> moments() {
        return moments;
    }

    List<Link> links() {
        return links;
    }

    private static String clean(String text) {
        return Passwords.hide(ForeignText.line(text));
    }
}
