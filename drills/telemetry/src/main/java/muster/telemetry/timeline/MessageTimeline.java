package muster.telemetry.timeline;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.check.node.FaultPeriod;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;

/** The messages between a program's nodes around each fault, as a timeline in which each arrival follows its sending. */
public final class MessageTimeline {
    /** ShiViz becomes unusable with more. */
    private static final int MOST_MESSAGES = 2_000;

    private MessageTimeline() {}

    public static EventTimeline of(Evidence evidence) {
        NodeTrace trace = new NodeTrace(evidence);
        List<NodeTrace.Excerpt> excerpts = trace.excerpts();
        List<NodeEvent.Sent> between = trace.betweenNodes();
        Set<NodeEvent.Sent> chosen = (excerpts.isEmpty()
                        ? Stream.of(new Interval(Long.MIN_VALUE, Long.MAX_VALUE))
                        : excerpts.stream().map(NodeTrace.Excerpt::time))
                .flatMap(time -> between.stream()
                        .filter(sent -> sent.atNanos() >= time.fromNanos() && sent.atNanos() <= time.toNanos())
                        .limit(MOST_MESSAGES / Math.max(1, excerpts.size())))
                .collect(Collectors.toSet());
        Map<NodeTrace.MessageId, NodeEvent.Sent> messages = trace.sent();
        Set<NodeTrace.MessageId> delivered = trace.deliveries().keySet();
        Map<NodeTrace.MessageId, Integer> places = new HashMap<>();
        Deque<FaultPeriod> faults = new ArrayDeque<>(FaultPeriod.of(evidence));
        List<EventTimeline.Item> items = new ArrayList<>();
        for (NodeEvent event : trace.events()) {
            while (!faults.isEmpty() && faults.getFirst().fromNanos() <= event.atNanos()) {
                FaultPeriod fault = faults.removeFirst();
                fault.members()
                        .forEach(node -> items.add(item(
                                fault.fromNanos(),
                                EventTimeline.Source.JOURNAL,
                                node,
                                "fault: " + fault.fault(),
                                List.of())));
            }
            if (event instanceof NodeEvent.Sent sent && chosen.contains(sent)) {
                places.put(NodeTrace.MessageId.of(sent), items.size());
                String lost = delivered.contains(NodeTrace.MessageId.of(sent)) ? "" : " (lost)";
                items.add(item(
                        sent.atNanos(),
                        EventTimeline.Source.LOG,
                        sent.node(),
                        "sends %s to %s%s".formatted(describe(sent), sent.to(), lost),
                        List.of()));
            } else if (event instanceof NodeEvent.Received received) {
                Integer place = places.get(NodeTrace.MessageId.of(received));
                NodeEvent.Sent sent = messages.get(NodeTrace.MessageId.of(received));
                if (place != null && sent != null) {
                    items.add(item(
                            received.atNanos(),
                            EventTimeline.Source.LOG,
                            received.node(),
                            "receives %s from %s".formatted(describe(sent), sent.node()),
                            List.of(place)));
                }
            }
        }
        return new EventTimeline(
                evidence.facts().run(),
                evidence.facts().title(),
                evidence.faultWindow().map(Interval::fromNanos).orElse(0L),
                items,
                List.of());
    }

    private static String describe(NodeEvent.Sent sent) {
        Long clock = sent.clock() == null ? null : sent.clock().get("");
        return (sent.type().isEmpty() ? "a message" : sent.type())
                + (sent.term() == null ? "" : " term=" + sent.term())
                + (clock == null ? "" : " clock=" + clock);
    }

    private static EventTimeline.Item item(
            long atNanos, EventTimeline.Source source, String node, String text, List<Integer> after) {
        return new EventTimeline.Item(new Interval(atNanos, atNanos), source, node, text, null, false, after);
    }
}
