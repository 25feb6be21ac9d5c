package muster.telemetry.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import muster.engine.call.Interval;
import muster.telemetry.timeline.EventTimeline.Item;
import muster.telemetry.timeline.EventTimeline.Source;

/**
 * Sorts events. A cause precedes its effects. Events without a causal relation are sorted by their end according to Muster's clock. If an
 * event's time comes from a server's clock, it is limited to what the causal order allows. If the two contradict each other, the server's
 * clock was wrong.
 */
final class EventOrder {

    private static final Comparator<EventNode> BY_TIME = Comparator.comparingLong(
                    (EventNode event) -> event.at().toNanos())
            .thenComparingLong(event -> event.at().fromNanos());

    private final List<EventNode> events;

    private EventOrder(List<EventNode> events) {
        this.events = events;
    }

    static List<Item> of(List<EventNode> events) {
        EventOrder order = new EventOrder(events);
        order.narrow();
        return items(order.sorted());
    }

    /** Computes the possible interval of each event from the causal order, and limits the times from servers' clocks to it. */
    private void narrow() {
        Interval run = run();
        List<EventNode> order = sorted();
        Map<EventNode, Long> earliest = new HashMap<>();
        for (EventNode event : order) {
            long own =
                    event.source() == Source.LOG ? run.fromNanos() : event.at().fromNanos();
            earliest.put(
                    event,
                    event.causes().stream()
                            .mapToLong(cause -> earliest.getOrDefault(cause, own))
                            .reduce(own, Math::max));
        }
        Map<EventNode, Long> latest = new HashMap<>();
        for (EventNode event : order.reversed()) {
            long own = event.source() == Source.LOG ? run.toNanos() : event.at().toNanos();
            long to = Math.min(own, latest.getOrDefault(event, own));
            latest.put(event, to);
            event.causes().forEach(cause -> latest.merge(cause, to, Math::min));
        }
        for (EventNode event : order) {
            if (event.source() == Source.LOG) {
                long from = event.causes().stream()
                        .mapToLong(cause -> cause.at().fromNanos())
                        .reduce(earliest.getOrDefault(event, run.fromNanos()), Math::max);
                hold(event, new Interval(from, Math.max(from, latest.getOrDefault(event, run.toNanos()))));
            }
        }
    }

    /**
     * Limits an event's time to the possible interval. If they do not overlap, a server's clock was wrong, and the event gets the possible
     * interval.
     */
    private static void hold(EventNode event, Interval possible) {
        long from = Math.max(event.at().fromNanos(), possible.fromNanos());
        long to = Math.min(event.at().toNanos(), possible.toNanos());
        if (from <= to) {
            event.narrow(new Interval(from, to));
        } else {
            event.replaceTime(possible);
        }
    }

    private Interval run() {
        long from =
                events.stream().mapToLong(event -> event.at().fromNanos()).min().orElse(0);
        return new Interval(
                from,
                events.stream().mapToLong(event -> event.at().toNanos()).max().orElse(from));
    }

    private List<EventNode> sorted() {
        Set<EventNode> left = new LinkedHashSet<>(events);
        List<EventNode> sorted = new ArrayList<>();
        while (!left.isEmpty()) {
            EventNode next = left.stream()
                    .filter(event -> event.causes().stream().noneMatch(left::contains))
                    .min(BY_TIME)
                    .orElseThrow();
            left.remove(next);
            sorted.add(next);
        }
        return sorted;
    }

    private static List<Item> items(List<EventNode> order) {
        Map<EventNode, Integer> places = new HashMap<>();
        List<Item> items = new ArrayList<>();
        for (EventNode event : order) {
            EventNode above = items.isEmpty() ? event : order.get(items.size() - 1);
            boolean overlaps = above.at().toNanos() > event.at().fromNanos()
                    && event.at().toNanos() > above.at().fromNanos();
            items.add(new Item(
                    event.at(),
                    event.source(),
                    event.member(),
                    event.text(),
                    event.clockOffset(),
                    above != event && overlaps && !event.follows(above),
                    event.causes().stream()
                            .map(cause -> places.getOrDefault(cause, 0))
                            .sorted()
                            .toList()));
            places.put(event, items.size() - 1);
        }
        return items;
    }
}
