package muster.telemetry.timeline;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import muster.engine.call.Interval;
import muster.telemetry.timeline.EventTimeline.Source;
import org.jspecify.annotations.Nullable;

/** An event during the computation of the order. Nodes are compared by identity. */
final class EventNode {

    private final Source source;
    private final String member;
    private final String text;
    private final Set<EventNode> causes = new LinkedHashSet<>();
    private @Nullable Interval clockOffset;
    private Interval at;

    /**
     * @param source where the event was observed
     * @param member the member that it concerns
     * @param text describes the event
     * @param at the interval in which it happened
     * @param clockOffset the offset of the clock that provided the time; null for Muster's own monotonic clock
     */
    EventNode(Source source, String member, String text, Interval at, @Nullable Interval clockOffset) {
        this.source = source;
        this.member = member;
        this.text = text;
        this.at = at;
        this.clockOffset = clockOffset;
    }

    Source source() {
        return source;
    }

    String member() {
        return member;
    }

    String text() {
        return text;
    }

    @Nullable
    Interval clockOffset() {
        return clockOffset;
    }

    Interval at() {
        return at;
    }

    /** Narrows the interval in which the event happened. */
    void narrow(Interval narrower) {
        at = narrower;
    }

    /** Replaces the event's time, because the clock that provided it was wrong. */
    void replaceTime(Interval possible) {
        at = possible;
        clockOffset = null;
    }

    Set<EventNode> causes() {
        return causes;
    }

    /** True if the other event is known to have happened before this one. */
    boolean follows(EventNode other) {
        Set<EventNode> seen = new HashSet<>();
        Deque<EventNode> open = new ArrayDeque<>(causes);
        while (!open.isEmpty()) {
            EventNode cause = open.remove();
            if (cause == other) {
                return true;
            }
            if (seen.add(cause)) {
                open.addAll(cause.causes);
            }
        }
        return false;
    }

    /** Records that this event happened after {@code cause}. Ignores null, and any cause that contradicts the known order. */
    void after(@Nullable EventNode cause) {
        if (cause != null && cause != this && !cause.follows(this)) {
            causes.add(cause);
        }
    }
}
