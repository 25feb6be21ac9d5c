package muster.telemetry.timeline;

import java.util.List;
import muster.engine.call.Interval;
import org.jspecify.annotations.Nullable;

/**
 * The events of a run from all sources, in one order.
 *
 * @param run the run's name
 * @param title the drill's title
 * @param zeroNanos the start of the fault, since the start of the run; displayed times are relative to it
 * @param events the events, in an order that is consistent with all known relations
 * @param missing describes each source that could not be read
 */
public record EventTimeline(String run, String title, long zeroNanos, List<Item> events, List<String> missing) {

    public EventTimeline {
        events = List.copyOf(events);
        missing = List.copyOf(missing);
    }

    /** The source of an event. */
    public enum Source {
        /** The run's journal. */
        JOURNAL,
        /** The status that a member reported. */
        STATUS,
        /** A client's call. */
        CLIENT,
        /** The server's log. */
        LOG
    }

    /**
     * One event.
     *
     * @param at the interval in which it happened, by Muster's monotonic clock, since the start of the run
     * @param source where it was observed
     * @param member the member that it concerns
     * @param text describes the event
     * @param clockOffset how many nanoseconds the clock that provided the time was ahead of Muster's; null if the time comes from Muster's
     *     clock or only from the order of events
     * @param concurrent true if it is unknown whether the event happened before or after the previous one in the list
     * @param after the indexes of the events that are known to precede it for reasons other than their times
     */
    public record Item(
            Interval at,
            Source source,
            String member,
            String text,
            @Nullable Interval clockOffset,
            boolean concurrent,
            List<Integer> after) {

        public Item {
            after = List.copyOf(after);
        }
    }
}
