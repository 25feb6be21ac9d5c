package muster.workloads.node;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.RefusalCode;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.FaultPeriod;
import muster.engine.evidence.Evidence;
import muster.workloads.trace.ProgramRuns;

/** A node that runs acknowledges every request of one type, whatever the network does: Maelstrom's total availability. */
record AlwaysAnswers(String function) implements WorkloadCheck {
    private static final Set<String> STOPPING = Set.of("kill", "stop", "pause");

    @Override
    public String id() {
        return "always-answers";
    }

    @Override
    public String allows() {
        return "no request to a running node without %s_ok".formatted(function);
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        List<FaultPeriod> faults = FaultPeriod.of(evidence);
        List<Operation> calls = NodeWorkload.calls(evidence, function).stream()
                .filter(call -> !call.refused(RefusalCode.NOT_SENT) && call.doneNanos() != Long.MAX_VALUE)
                .filter(call -> during(faults, call)
                        .noneMatch(fault -> STOPPING.contains(fault.fault())
                                && fault.members().contains(call.endpoint())))
                .toList();
        List<Operation> failed =
                calls.stream().filter(call -> !call.outcome().acknowledged()).toList();
        String measured = "%s of %s answered"
                .formatted(Quantities.grouped(calls.size() - failed.size()), Quantities.grouped(calls.size()));
        if (failed.size() == calls.size()) {
            return NodeWorkload.noneAcknowledged(evidence, calls, function);
        }
        if (failed.isEmpty()) {
            long inFaults = calls.stream()
                    .filter(call -> during(faults, call).findAny().isPresent())
                    .count();
            return NodeWorkload.held(
                    evidence,
                    measured,
                    "Each running node answered every request, %s of them during a fault."
                            .formatted(Quantities.grouped(inFaults)));
        }
        if (new ProgramRuns().evaluate(evidence) instanceof Verdict.Broken) {
            return new Verdict.Undecided(measured, "The program failed.");
        }
        Operation first = failed.getFirst();
        return NodeWorkload.broken(
                measured,
                during(faults, first)
                        .findFirst()
                        .map(fault ->
                                "%s stopped serving during the %s. Answer from the node's own state, without waiting for another node."
                                        .formatted(first.endpoint(), fault.describe()))
                        .orElseGet(() ->
                                "%s did not serve a request, with no fault active. Send each reply to the src of its request, with that msg_id as in_reply_to."
                                        .formatted(first.endpoint())),
                first);
    }

    private static Stream<FaultPeriod> during(List<FaultPeriod> faults, Operation call) {
        return faults.stream().filter(fault -> fault.overlaps(call.sentNanos(), call.doneNanos()));
    }
}
