package muster.workloads.trace;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import muster.engine.check.CheckFigures;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.FaultPeriod;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;
import org.jspecify.annotations.Nullable;

/**
 * Lamport's clock condition across nodes: what a node sends after it has received a message has a later clock than that message. A reply
 * certainly follows its request. Any other message counts as later only after some time, because the relay cannot see when the program
 * has handled its input.
 */
public record HappensBefore() implements WorkloadCheck {

    private static final int EXAMPLES = 8;

    private record Asked(String from, String to, @Nullable Long id) {}

    private record Delivery(NodeEvent.Sent message, long atNanos) {}

    @Override
    public String id() {
        return "happens-before";
    }

    @Override
    public String allows() {
        return "a later clock than each message received";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        NodeTrace trace = new NodeTrace(evidence);

        Map<NodeTrace.MessageId, NodeEvent.Sent> messages = trace.sent();
        List<FaultPeriod> faults = FaultPeriod.of(evidence);
        Map<Asked, NodeEvent.Sent> requests = new HashMap<>();
        Map<String, Deque<Delivery>> unchecked = new HashMap<>();
        long checked = 0;
        long overtaken = 0;
        Map<Asked, Long> newest = new HashMap<>();
        for (NodeEvent event : trace.events()) {
            Deque<Delivery> own = unchecked.computeIfAbsent(event.node(), _ -> new ArrayDeque<>());
            if (event instanceof NodeEvent.Received received) {
                NodeEvent.Sent message = messages.get(NodeTrace.MessageId.of(received));
                if (message != null && message.clock() != null) {
                    own.add(new Delivery(message, event.atNanos()));
                    // An id may be used again, so the oldest request with it is the one that certainly came first.
                    requests.putIfAbsent(new Asked(message.node(), message.to(), message.id()), message);
                    overtaken +=
                            newest.merge(new Asked(message.node(), message.to(), null), message.atNanos(), Math::max)
                                            > message.atNanos()
                                    ? 1
                                    : 0;
                }
            } else if (event instanceof NodeEvent.Sent sent && sent.clock() != null) {
                List<NodeEvent.Sent> causes = new ArrayList<>();
                Optional.ofNullable(sent.replyTo())
                        .map(id -> requests.get(new Asked(sent.to(), sent.node(), id)))
                        .ifPresent(causes::add);
                while (!own.isEmpty() && own.getFirst().atNanos() < sent.atNanos() - ClockGrows.GRACE_NANOS) {
                    Delivery delivery = own.removeFirst();
                    if (!ClockGrows.paused(faults, sent.node(), delivery.atNanos(), sent.atNanos())) {
                        causes.add(delivery.message());
                    }
                }
                for (NodeEvent.Sent cause : causes) {
                    if (!LogicalTime.of(sent)
                            .orElseThrow()
                            .after(LogicalTime.of(cause).orElseThrow())) {
                        return broken(evidence, cause, sent);
                    }
                }
                checked += causes.size();
            }
        }
        return checked == 0
                ? new Verdict.Undecided("not measured", "No node sent a clock after it had received one.")
                : trace.complete(new Verdict.Holds(
                        Quantities.count(checked, "pair"),
                        "Each node's clock was later than all that it had received, although %s overtaken by a later one. %s concurrent with the message before."
                                .formatted(
                                        overtaken == 1
                                                ? "1 message was"
                                                : Quantities.grouped(overtaken) + " messages were",
                                        Quantities.grouped(concurrent(trace).size()) + " were")));
    }

    private static Verdict broken(Evidence evidence, NodeEvent.Sent cause, NodeEvent.Sent sent) {
        LogicalTime received = LogicalTime.of(cause).orElseThrow();
        LogicalTime own = LogicalTime.of(sent).orElseThrow();
        return new Verdict.Broken(
                "%s after %s".formatted(own.text(), received.text()),
                "%s %s: it received %s, and later sent %s. At each message that arrives, take the maximum of both clocks, and add 1."
                        .formatted(
                                sent.node(),
                                own.covers(received)
                                        ? "does not advance past the clocks that it receives"
                                        : "ignores the clocks that it receives",
                                received.text(),
                                own.text()),
                List.of(ClockGrows.describe(evidence, cause), ClockGrows.describe(evidence, sent)));
    }

    @Override
    public Optional<CheckFigures> counts(Evidence evidence) {
        List<List<NodeEvent.Sent>> pairs = concurrent(new NodeTrace(evidence));
        int step = Math.max(1, pairs.size() / EXAMPLES);
        List<CheckFigures.Row> rows = IntStream.iterate(0, index -> index < pairs.size(), index -> index + step)
                .limit(EXAMPLES)
                .mapToObj(index -> row(
                        evidence, pairs.get(index).getFirst(), pairs.get(index).getLast()))
                .toList();
        return rows.isEmpty()
                ? Optional.empty()
                : Optional.of(new CheckFigures(List.of("Concurrent sends", "Clocks", "The clocks say"), rows));
    }

    private static CheckFigures.Row row(Evidence evidence, NodeEvent.Sent first, NodeEvent.Sent second) {
        LogicalTime one = LogicalTime.of(first).orElseThrow();
        LogicalTime other = LogicalTime.of(second).orElseThrow();
        return new CheckFigures.Row(List.of(
                "%s at %s, %s at %s"
                        .formatted(
                                first.node(),
                                Quantities.moment(evidence, first.atNanos()),
                                second.node(),
                                Quantities.moment(evidence, second.atNanos())),
                "%s, %s".formatted(one.text(), other.text()),
                other.after(one)
                        ? first.node() + " first"
                        : one.after(other) ? second.node() + " first" : "neither first"));
    }

    /** Returns the pairs of consecutive sends that no chain of messages connects, by vector clocks that Muster keeps itself. */
    private static List<List<NodeEvent.Sent>> concurrent(NodeTrace trace) {
        LogicalTime zero = new LogicalTime(Map.of());
        Map<String, LogicalTime> now = new HashMap<>();
        Map<NodeTrace.MessageId, LogicalTime> inFlight = new HashMap<>();
        List<List<NodeEvent.Sent>> pairs = new ArrayList<>();
        NodeEvent.Sent previous = null;
        LogicalTime previousTime = zero;
        for (NodeEvent event : trace.events()) {
            if (event instanceof NodeEvent.Received received) {
                now.merge(
                        event.node(),
                        Objects.requireNonNullElse(inFlight.remove(NodeTrace.MessageId.of(received)), zero),
                        LogicalTime::merge);
            } else if (event instanceof NodeEvent.Sent sent && sent.clock() != null) {
                LogicalTime time = now.getOrDefault(sent.node(), zero).tick(sent.node());
                now.put(sent.node(), time);
                inFlight.put(NodeTrace.MessageId.of(sent), time);
                if (previous != null && !time.after(previousTime)) {
                    pairs.add(List.of(previous, sent));
                }
                previous = sent;
                previousTime = time;
            }
        }
        return pairs;
    }
}
