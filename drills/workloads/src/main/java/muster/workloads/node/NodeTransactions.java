package muster.workloads.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import muster.checker.history.HistoryException;
import muster.checker.model.ModelKind;
import muster.checker.txn.AnomalyKind;
import muster.checker.txn.ConsistencyLevel;
import muster.checker.verdict.IsolationResult;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.evidence.Evidence;
import muster.engine.shape.Choice;
import muster.engine.shape.Field;
import muster.engine.shape.Keyword;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.WorkloadDefinition;
import muster.workloads.txn.JudgedTransactions;
import muster.workloads.txn.TransactionSource;

/**
 * Maelstrom's {@code txn-rw-register} and {@code txn-list-append}: random transactions, judged at one level.
 *
 * @param total true if every running node must commit every transaction
 */
public record NodeTransactions(ModelKind model, ConsistencyLevel consistency, boolean total) implements NodeWorkload {
    private static final String TXN = "txn";
    private static final int KEYS = 5;
    private static final Field<ConsistencyLevel> CONSISTENCY = new Field<>(
            "consistency",
            "The level that the transactions must keep (default: strict-serializable).",
            new Choice<>(
                    "level",
                    Stream.of(ConsistencyLevel.values())
                            .<Keyword<ConsistencyLevel>>map(level -> new Keyword.WithoutValue<>(
                                    level.id(), "As in muster check --consistency %s.".formatted(level.id()), level))
                            .toList()),
            Optional.of(ConsistencyLevel.STRICT_SERIALIZABLE));
    private static final Field<Boolean> AVAILABILITY = new Field<>(
            "availability",
            "Which transactions must commit (default: any).",
            new Choice<>(
                    "availability",
                    List.of(
                            new Keyword.WithoutValue<>("any", "A node may abort a transaction, or not answer.", false),
                            new Keyword.WithoutValue<>(
                                    "total",
                                    "A running node commits every transaction, also while it is cut off.",
                                    true))),
            Optional.of(false));

    public static final WorkloadDefinition REGISTERS = definition(ModelKind.RW_REGISTER);
    public static final WorkloadDefinition LISTS = definition(ModelKind.LIST_APPEND);

    private static WorkloadDefinition definition(ModelKind model) {
        return new WorkloadDefinition(
                "txn-" + model.id(),
                "Requests txn of the model %s to a program's nodes.".formatted(model.id()),
                MOST_CLIENTS,
                List.of(CONSISTENCY, AVAILABILITY),
                values -> new NodeTransactions(model, values.get(CONSISTENCY), values.get(AVAILABILITY)));
    }

    @Override
    public String kind() {
        return "txn-" + model.id();
    }

    @Override
    public Optional<Integer> usualNodes() {
        return Optional.of(2);
    }

    @Override
    public List<String> fields(String function) {
        return List.of(TXN);
    }

    @Override
    public Map<String, String> resultFields() {
        return Map.of(TXN, TXN);
    }

    @Override
    public List<WorkloadCheck> ownChecks() {
        WorkloadCheck level = new KeepsLevel(model, consistency);
        return total ? List.of(level, new AlwaysAnswers(TXN)) : List.of(level);
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        TransactionSource source = new TransactionSource(model, KEYS);
        NodeWorkload.runClients(
                context, caller -> caller.within(ANSWER_LIMIT).call(TXN, TransactionSource.json(source.next())));
    }

    /** The history has no anomaly that the level forbids. */
    record KeepsLevel(ModelKind model, ConsistencyLevel level) implements WorkloadCheck {
        @Override
        public String id() {
            return "consistency";
        }

        @Override
        public String allows() {
            return level.id();
        }

        @Override
        public Verdict evaluate(Evidence evidence) {
            List<Operation> calls = NodeWorkload.calls(evidence, TXN);
            int committed = NodeWorkload.acknowledged(evidence, TXN).size();
            if (committed == 0) {
                return NodeWorkload.noneAcknowledged(evidence, TXN);
            }
            JudgedTransactions judged;
            try {
                judged = JudgedTransactions.of(
                        calls.stream().map(this::withNullForZero).toList(), model, level);
            } catch (HistoryException e) {
                return NodeWorkload.broken(
                        "a malformed reply",
                        "A txn_ok does not fit its request. Repeat all steps in the field \"txn\", in order, with the reads filled in.",
                        calls.stream().filter(call -> call.id() == e.line()).toArray(Operation[]::new));
            }
            String measured =
                    "%s of %s committed".formatted(Quantities.grouped(committed), Quantities.grouped(calls.size()));
            String sentence = judged.verdict().sentence();
            String levels = String.join(" ", judged.isolation().summary());
            return switch (judged.verdict().verdict()) {
                case HOLDS -> NodeWorkload.held(evidence, measured, sentence + " " + levels);
                case UNDECIDED -> new Verdict.Undecided(measured, sentence);
                case BROKEN -> {
                    IsolationResult.ShownAnomaly anomaly =
                            judged.isolation().violation().orElseThrow();
                    Stream<String> steps = anomaly.witness().stream()
                            .map(shown -> "%s on %s: %s"
                                    .formatted(shown.name(), judged.call(shown).endpoint(), shown.operation()));
                    yield new Verdict.Broken(
                            anomaly.name(),
                            String.join(" ", sentence, cure(AnomalyKind.named(anomaly.name())), levels),
                            Stream.concat(steps, anomaly.explanation().stream()).toList());
                }
            };
        }

        /** Go's maps return 0 for an absent key, and Maelstrom lets that pass. No transaction writes 0. */
        private Operation withNullForZero(Operation call) {
            return model == ModelKind.RW_REGISTER
                            && call.outcome() instanceof Outcome.Acked acked
                            && acked.value() != null
                    ? call.ended(
                            call.doneNanos(), new Outcome.Acked(acked.value().replace(",0]", ",null]"), acked.stamp()))
                    : call;
        }

        private static String cure(AnomalyKind kind) {
            return switch (kind) {
                case GARBAGE_READ -> "Return null for a key that has no value.";
                case DUPLICATE_ELEMENTS -> "Apply a transaction once, however often it is sent or tried.";
                case G0, INCOMPATIBLE_ORDER -> "Apply whole transactions in one order on every node.";
                case G1A, G1B, G1C ->
                    "Keep a transaction's writes to itself, and publish them together when it commits.";
                case FUTURE_READ, INTERNAL ->
                    "Run the steps in order on one snapshot, and copy each value that is read.";
                case LOST_UPDATE ->
                    "Commit only if no other transaction, on any node, has written those keys since the snapshot.";
                case G_SINGLE, G_NONADJACENT -> "Read from one snapshot, in an order of commits that all nodes share.";
                case G2_ITEM -> "At the commit, check the keys that were only read too.";
                case G0_REALTIME, G1C_REALTIME, G_SINGLE_REALTIME, G_NONADJACENT_REALTIME, G2_ITEM_REALTIME ->
                    "Catch up with all commits before each transaction, also one that only reads.";
            };
        }
    }
}
