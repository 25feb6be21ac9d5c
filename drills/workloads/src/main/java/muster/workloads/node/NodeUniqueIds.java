package muster.workloads.node;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import muster.engine.call.Operation;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.WorkloadDefinition;

/** Maelstrom's {@code unique-ids}: every node gives out ids at any time, and no id is given out twice. An id is any JSON value. */
public record NodeUniqueIds() implements NodeWorkload {
    private static final String GENERATE = "generate";

    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "unique-ids", "Requests generate to a program's nodes.", MOST_CLIENTS, List.of(), _ -> new NodeUniqueIds());

    @Override
    public String kind() {
        return DEFINITION.kind();
    }

    @Override
    public Map<String, String> resultFields() {
        return Map.of(GENERATE, "id");
    }

    @Override
    public List<WorkloadCheck> ownChecks() {
        return List.of(new NoIdTwice(), new AlwaysAnswers(GENERATE));
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        NodeWorkload.runClients(context, caller -> caller.within(ANSWER_LIMIT).call(GENERATE));
    }

    /** No two replies have the same id. */
    record NoIdTwice() implements WorkloadCheck {
        @Override
        public String id() {
            return "unique-ids";
        }

        @Override
        public String allows() {
            return "no id twice";
        }

        @Override
        public Verdict evaluate(Evidence evidence) {
            List<Operation> answered = NodeWorkload.acknowledged(evidence, GENERATE);
            if (answered.isEmpty()) {
                return NodeWorkload.noneAcknowledged(evidence, GENERATE);
            }
            List<NodeEvent.Started> restarts = new NodeTrace(evidence).restarts();
            String measured = "%d of %d repeated"
                    .formatted(
                            answered.size()
                                    - answered.stream()
                                            .map(Operation::result)
                                            .distinct()
                                            .count(),
                            answered.size());
            Map<String, Operation> given = new HashMap<>();
            for (Operation call : answered) {
                if (call.result().isEmpty()) {
                    return NodeWorkload.broken(
                            "no id", "A reply has no id. Put it into the field \"id\" of generate_ok.", call);
                }
                Operation earlier = given.put(call.result().get(), call);
                if (earlier != null) {
                    return NodeWorkload.broken(measured, mistake(earlier, call, restarts), earlier, call);
                }
            }
            long later = answered.stream()
                    .filter(call -> restartedBetween(answered.getFirst(), call, restarts))
                    .count();
            if (answered.size() == 1 || (later == 0 && !restarts.isEmpty())) {
                return new Verdict.Undecided(
                        measured,
                        "No node gave out a further id%s.".formatted(restarts.isEmpty() ? "" : " after its restart"));
            }
            return NodeWorkload.held(
                    evidence,
                    measured,
                    "All %s differ; %s of them came after a restart."
                            .formatted(Quantities.count(answered.size(), "id"), Quantities.grouped(later)));
        }

        private static String mistake(Operation earlier, Operation call, List<NodeEvent.Started> restarts) {
            String id = NodeWorkload.brief(NodeWorkload.answer(call));
            if (restartedBetween(earlier, call, restarts)) {
                return ("%s gave out the id %s again after its restart. Until then all ids differed, which is all that Maelstrom tries."
                                + " Keep the counter in a file, or add the time of the start or a random number.")
                        .formatted(call.endpoint(), id);
            }
            return earlier.endpoint().equals(call.endpoint())
                    ? "%s gave out the id %s twice. Count under a lock: neither a clock nor a msg_id differs for every request."
                            .formatted(call.endpoint(), id)
                    : "%s and %s both gave out the id %s. Make the node's name a part of each id."
                            .formatted(earlier.endpoint(), call.endpoint(), id);
        }

        private static boolean restartedBetween(Operation earlier, Operation call, List<NodeEvent.Started> restarts) {
            return restarts.stream()
                    .anyMatch(start -> start.node().equals(call.endpoint())
                            && earlier.doneNanos() < start.atNanos()
                            && start.atNanos() < call.doneNanos());
        }
    }
}
