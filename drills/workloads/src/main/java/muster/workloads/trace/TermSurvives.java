package muster.workloads.trace;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;

/** A node that starts again sends no lower term than it did before. Undecided if no such node sent a term. */
public record TermSurvives() implements WorkloadCheck {

    @Override
    public String id() {
        return "term-survives";
    }

    @Override
    public String allows() {
        return "no term goes back at a restart";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        NodeTrace trace = new NodeTrace(evidence);

        Map<String, Long> highest = new HashMap<>();
        Map<String, Long> beforeRestart = new HashMap<>();
        int seen = 0;
        for (NodeEvent event : trace.events()) {
            if (event instanceof NodeEvent.Started && highest.containsKey(event.node())) {
                beforeRestart.put(event.node(), highest.get(event.node()));
            } else if (event instanceof NodeEvent.Sent sent && sent.term() != null) {
                highest.merge(sent.node(), sent.term(), Math::max);
                Long before = beforeRestart.remove(sent.node());
                if (before != null && sent.term() < before) {
                    return new Verdict.Broken(
                            "term %d after %d".formatted(sent.term(), before),
                            "%s%s forgot its term and its vote at a restart. Write both to a file in the working directory before you send them."
                                    .formatted(
                                            trace.keepsNothingOnDisk() ? "The program keeps nothing on disk: " : "",
                                            sent.node()),
                            List.of("%s sent term %d before its restart, and term %d at %s"
                                    .formatted(
                                            sent.node(),
                                            before,
                                            sent.term(),
                                            Quantities.moment(evidence, sent.atNanos()))));
                }
                // No term is lower than 0.
                seen += before == null || before <= 0 ? 0 : 1;
            }
        }
        if (seen == 0) {
            return new Verdict.Undecided("not measured", "No node sent a term both before and after a restart.");
        }
        long asked = lateRequests(trace);
        return trace.complete(new Verdict.Holds(
                Quantities.count(seen, "restart") + (asked == 0 ? "; votes not tested" : ""),
                "Each node went on with its term after a restart. "
                        + (asked == 0
                                ? "Votes were not tested: no node had a rival in the term of its last vote."
                                : "To test the votes, %s arrived after it."
                                        .formatted(Quantities.count(asked, "earlier vote request")))));
    }

    /** A second vote is for {@link OneLeaderPerTerm} to find, which it can only if a node was asked for one. */
    private static long lateRequests(NodeTrace trace) {
        Map<NodeTrace.MessageId, NodeEvent.Sent> sent = trace.sent();
        List<NodeEvent.Started> restarts = trace.restarts();
        return trace.of(NodeEvent.Received.class)
                .filter(received -> restarts.stream()
                        .anyMatch(restart -> restart.node().equals(received.node())
                                && received.sentNanos() < restart.atNanos()
                                && restart.atNanos() < received.atNanos()))
                .map(received -> sent.get(NodeTrace.MessageId.of(received)))
                .filter(request -> request != null && request.meaning() == NodeEvent.Meaning.ASKS_VOTE)
                .count();
    }
}
