package muster.workloads.trace;

import java.util.Optional;
import muster.engine.check.IncompleteRun;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;

/** No node ends by itself, or writes something that is no message of the protocol. */
public record ProgramRuns() implements WorkloadCheck {

    @Override
    public String id() {
        return "program-runs";
    }

    @Override
    public String allows() {
        return "no crash, and only messages on stdout";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        NodeTrace trace = new NodeTrace(evidence);

        Optional<NodeEvent.Failed> failed = trace.of(NodeEvent.Failed.class).findFirst();
        if (failed.isPresent()) {
            NodeEvent.Failed first = failed.get();
            return new Verdict.Broken(
                    "failed at " + Quantities.moment(evidence, first.atNanos()),
                    "%s. Next: %s.".formatted(first.what(), first.advice()),
                    first.log());
        }
        long starts = trace.of(NodeEvent.Started.class).count();
        return starts == 0
                ? new Verdict.Undecided("not measured", "No node started.")
                : IncompleteRun.judged(
                        evidence,
                        new Verdict.Holds(Quantities.count(starts, "start"), "No node crashed or broke the protocol."));
    }
}
