package muster.workloads.trace;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.engine.check.IncompleteRun;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.FaultPeriod;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;

/**
 * Each message between nodes has a clock, and a node's clock grows. Threads may write messages in another order than they stamped them, and
 * one event may go to several nodes, so only messages that lie some time apart are compared.
 */
public record ClockGrows() implements WorkloadCheck {

    /** How long a program may take from reading or stamping a message to acting on it. */
    static final long GRACE_NANOS = 500_000_000;

    @Override
    public String id() {
        return "clock-grows";
    }

    @Override
    public String allows() {
        return "a clock in each message, which grows";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        NodeTrace trace = new NodeTrace(evidence);

        List<NodeEvent.Sent> messages = trace.betweenNodes();
        if (messages.isEmpty()) {
            return IncompleteRun.why(evidence).isPresent()
                    ? new Verdict.Undecided("not measured", "No message was sent.")
                    : new Verdict.Broken(
                            "no message",
                            "The nodes sent each other no message. This drill has no clients: let each node send to the others on a timer.",
                            List.of());
        }
        List<FaultPeriod> faults = FaultPeriod.of(evidence);
        Map<String, Deque<NodeEvent.Sent>> recent = new HashMap<>();
        Map<String, NodeEvent.Sent> settled = new HashMap<>();
        long compared = 0;
        for (NodeEvent.Sent sent : messages) {
            Optional<LogicalTime> clock = LogicalTime.of(sent);
            if (clock.isEmpty()) {
                return new Verdict.Broken(
                        "no clock",
                        "%s sent a message of type \"%s\" without a clock. Put an integer, or a vector of them, into the field \"clock\" of each body."
                                .formatted(sent.node(), sent.type()),
                        List.of());
            }
            Deque<NodeEvent.Sent> own = recent.computeIfAbsent(sent.node(), _ -> new ArrayDeque<>());
            while (!own.isEmpty() && own.getFirst().atNanos() < sent.atNanos() - GRACE_NANOS) {
                settled.put(sent.node(), own.removeFirst());
            }
            own.add(sent);
            NodeEvent.Sent earlier = settled.get(sent.node());
            if (earlier == null || paused(faults, sent.node(), earlier.atNanos(), sent.atNanos())) {
                continue;
            }
            compared++;
            if (!clock.get().after(LogicalTime.of(earlier).orElseThrow())) {
                return new Verdict.Broken(
                        "%s after %s"
                                .formatted(
                                        clock.get().text(),
                                        LogicalTime.of(earlier).orElseThrow().text()),
                        "The clock of %s does not grow. Add 1 to it before each message that you send."
                                .formatted(sent.node()),
                        List.of(describe(evidence, earlier), describe(evidence, sent)));
            }
        }
        if (compared == 0) {
            return new Verdict.Undecided(
                    "not measured",
                    "No node sent two messages at least 0.5 s apart, so no clock could be compared. Send on a timer.");
        }
        return trace.complete(new Verdict.Holds(
                Quantities.count(messages.size(), "message"), "Each message has a clock, and each node's clock grew."));
    }

    /** True if a pause of the node lies between two times, so that it had less time than passed. */
    static boolean paused(List<FaultPeriod> faults, String node, long fromNanos, long toNanos) {
        return faults.stream()
                .anyMatch(fault -> fault.fault().equals("pause")
                        && fault.members().contains(node)
                        && fault.overlaps(fromNanos, toNanos - 1)
                        && fromNanos < fault.untilNanos());
    }

    static String describe(Evidence evidence, NodeEvent.Sent sent) {
        return "%s sends %s to %s with clock %s at %s"
                .formatted(
                        sent.node(),
                        sent.type(),
                        sent.to(),
                        LogicalTime.of(sent).map(LogicalTime::text).orElse("none"),
                        Quantities.moment(evidence, sent.atNanos()));
    }
}
