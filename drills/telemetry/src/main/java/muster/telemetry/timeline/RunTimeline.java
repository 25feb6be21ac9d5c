package muster.telemetry.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import muster.engine.call.Interval;
import muster.engine.check.Quantities;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.ServerLog;
import muster.engine.history.OperationList;
import muster.telemetry.timeline.EventTimeline.Source;
import org.jspecify.annotations.Nullable;

/** Merges all information about a run into one timeline. The same evidence always produces the same timeline. */
public final class RunTimeline {

    private final Evidence evidence;
    private final LeaderEvents leaders = new LeaderEvents();
    private final List<EventNode> events = new ArrayList<>();

    private RunTimeline(Evidence evidence) {
        this.evidence = evidence;
    }

    /** Returns the timeline of a run. */
    public static EventTimeline of(Evidence evidence, List<ServerLog> logs) {
        RunTimeline timeline = new RunTimeline(evidence);
        // Read the logs first, because they show a new leader before any client can observe it.
        timeline.events.addAll(LogEvents.of(evidence, logs, timeline.leaders));
        timeline.events.addAll(StatusEvents.of(evidence, timeline.leaders));
        timeline.outages();
        timeline.journal();
        return new EventTimeline(
                evidence.facts().run(),
                evidence.facts().title(),
                evidence.disturbance().map(Interval::fromNanos).orElse(0L),
                EventOrder.of(timeline.events),
                missing(logs));
    }

    private static List<String> missing(List<ServerLog> logs) {
        if (logs.isEmpty()) {
            return List.of("no server log was kept with this run");
        }
        return logs.stream()
                .filter(log -> log.error() != null)
                .map(log -> "the log of %s could not be read: %s".formatted(log.member(), log.error()))
                .toList();
    }

    private void journal() {
        EventNode last = null;
        for (JournalEvent journalEvent : JournalEvent.of(evidence)) {
            EventNode event =
                    new EventNode(Source.JOURNAL, journalEvent.source(), journalEvent.text(), journalEvent.at(), null);
            if (journalEvent.promotes()) {
                promoted(event);
            }
            if (journalEvent.own()) {
                event.after(last);
                last = event;
            }
            events.add(event);
        }
    }

    private void promoted(EventNode order) {
        events.stream()
                .filter(event -> event.source() == Source.LOG && event.member().equals(order.member()))
                .filter(event -> event.text().equals("received promote request"))
                .forEach(event -> event.after(order));
    }

    private void outages() {
        OperationList calls = evidence.calls();
        OperationList writes = calls.where(index -> calls.mutates(index) && calls.acknowledged(index));
        for (OutageInterval outage : OutageInterval.of(evidence)) {
            Interval at = outage.at();
            EventNode last = acknowledged(writes, at.fromNanos(), "last acknowledged write before an outage");
            EventNode next = acknowledged(
                    writes,
                    at.toNanos(),
                    "first acknowledged write after %s".formatted(Quantities.length(at.widthNanos())));
            if (next != null) {
                next.after(last);
            }
        }
    }

    private @Nullable EventNode acknowledged(OperationList writes, long lastResponseNanos, String what) {
        int index = IntStream.range(0, writes.size())
                .filter(each -> writes.returnNanos(each) == lastResponseNanos)
                .findFirst()
                .orElse(-1);
        if (index < 0) {
            return null;
        }
        EventNode event = new EventNode(
                Source.CLIENT,
                writes.server(index),
                what,
                new Interval(writes.sentNanos(index), lastResponseNanos),
                null);
        event.after(leaders.of(writes.epoch(index)));
        events.add(event);
        return event;
    }
}
