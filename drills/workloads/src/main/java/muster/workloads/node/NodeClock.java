package muster.workloads.node;

import java.util.List;
import java.util.Optional;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.evidence.Evidence;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.WorkloadDefinition;
import muster.workloads.trace.ClockGrows;
import muster.workloads.trace.HappensBefore;

/** No clients: the nodes send each other messages of their own, each with a logical clock. */
public record NodeClock() implements NodeWorkload {
    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "clock",
            "No requests: a program's nodes stamp their messages with a logical clock.",
            1,
            List.of(),
            _ -> new NodeClock());

    @Override
    public String kind() {
        return DEFINITION.kind();
    }

    @Override
    public List<WorkloadCheck> ownChecks() {
        return List.of(new ClockGrows(), new HappensBefore());
    }

    @Override
    public Optional<String> headline(Evidence evidence) {
        return NodeWorkload.super
                .headline(evidence)
                .or(() -> Optional.of(new HappensBefore().evaluate(evidence))
                        .filter(verdict -> verdict instanceof Verdict.Holds
                                && new ClockGrows().evaluate(evidence) instanceof Verdict.Holds)
                        .map(Verdict::why));
    }

    @Override
    public boolean hasClients() {
        return false;
    }

    @Override
    public void run(ProgramContext context) {}
}
