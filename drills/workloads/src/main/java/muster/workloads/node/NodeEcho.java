package muster.workloads.node;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import muster.engine.call.Operation;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.evidence.Evidence;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.WorkloadDefinition;

/** Maelstrom's {@code echo}: each request has a text of its own, and gets that text back. */
public record NodeEcho() implements NodeWorkload {
    private static final String ECHO = "echo";

    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            ECHO, "Requests echo to a program's nodes.", MOST_CLIENTS, List.of(), _ -> new NodeEcho());

    @Override
    public String kind() {
        return ECHO;
    }

    @Override
    public List<String> fields(String function) {
        return List.of(ECHO);
    }

    @Override
    public Map<String, String> resultFields() {
        return Map.of(ECHO, ECHO);
    }

    @Override
    public List<WorkloadCheck> ownChecks() {
        return List.of(new OwnAnswer(), new AlwaysAnswers(ECHO));
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        AtomicLong next = new AtomicLong();
        NodeWorkload.runClients(
                context,
                caller -> caller.within(ANSWER_LIMIT)
                        .call(ECHO, "\"Request number %d\"".formatted(next.incrementAndGet())));
    }

    /** Each reply has the text of its own request. */
    record OwnAnswer() implements WorkloadCheck {
        @Override
        public String id() {
            return "own-answer";
        }

        @Override
        public String allows() {
            return "in each reply the text of its request";
        }

        @Override
        public Verdict evaluate(Evidence evidence) {
            List<Operation> answered = NodeWorkload.acknowledged(evidence, ECHO);
            if (answered.isEmpty()) {
                return NodeWorkload.noneAcknowledged(evidence, ECHO);
            }
            List<Operation> wrong = answered.stream()
                    .filter(call -> !NodeWorkload.answer(call).equals(call.argument()))
                    .toList();
            String measured = "%d of %d wrong".formatted(wrong.size(), answered.size());
            if (wrong.isEmpty()) {
                return NodeWorkload.held(
                        evidence,
                        measured,
                        "Each of %s got its own text back.".formatted(Quantities.count(answered.size(), "request")));
            }
            Operation first = wrong.getFirst();
            return NodeWorkload.calls(evidence, ECHO).stream()
                    .filter(other -> NodeWorkload.answer(first).equals(other.argument()))
                    .findFirst()
                    .map(other -> NodeWorkload.broken(
                            measured,
                            "A reply has the text of another request. Build each reply from its own request, and share no variable between them.",
                            other,
                            first))
                    .orElseGet(() -> NodeWorkload.broken(
                            measured,
                            "A reply lacks the text of its request. Copy the field \"echo\" into echo_ok unchanged.",
                            first));
        }
    }
}
