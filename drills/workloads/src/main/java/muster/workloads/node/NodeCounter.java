package muster.workloads.node;

import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.CheckFigures;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.WorkloadDefinition;

/**
 * Maelstrom's {@code g-counter} and {@code pn-counter}: clients add small numbers, and in the end every node must have their sum.
 *
 * @param negative true if they subtract too
 */
public record NodeCounter(boolean negative) implements NodeWorkload {
    public static final WorkloadDefinition GROW_ONLY = new WorkloadDefinition(
            "g-counter",
            "Requests add and read of a counter to a program's nodes.",
            MOST_CLIENTS,
            List.of(),
            _ -> new NodeCounter(false));
    public static final WorkloadDefinition SIGNED = new WorkloadDefinition(
            "pn-counter",
            "As g-counter, also with negative numbers.",
            MOST_CLIENTS,
            List.of(),
            _ -> new NodeCounter(true));

    @Override
    public String kind() {
        return (negative ? SIGNED : GROW_ONLY).kind();
    }

    @Override
    public List<String> fields(String function) {
        return function.equals("add") ? List.of("delta") : List.of();
    }

    @Override
    public Set<String> writes() {
        return Set.of("add");
    }

    @Override
    public List<WorkloadCheck> ownChecks() {
        return List.of(new SumReached());
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        NodeWorkload.runClients(context, caller -> {
            if (ThreadLocalRandom.current().nextBoolean()) {
                caller.call("read");
            } else {
                caller.call("add", ThreadLocalRandom.current().nextInt(negative ? -5 : 0, 5));
            }
        });
        // No other node has been asked since this addition, so none is up to date by chance.
        context.connect(0, context.members().getFirst()).call("add", 1);
        NodeConvergence.readFinally(context);
    }

    /** Returns the sum of the acknowledged additions, plus that of each subset of those with an unknown outcome. */
    static NavigableSet<Long> sums(Collection<Operation> additions) {
        NavigableSet<Long> sums = new TreeSet<>(Set.of(additions.stream()
                .filter(add -> add.outcome().acknowledged())
                .mapToLong(NodeCounter::delta)
                .sum()));
        additions.stream()
                .filter(add -> add.outcome() instanceof Outcome.Unknown)
                .forEach(add ->
                        sums.addAll(sums.stream().map(sum -> sum + delta(add)).toList()));
        return sums;
    }

    private static long delta(Operation add) {
        return Long.parseLong(Objects.requireNonNull(add.argument()));
    }

    private static Optional<Long> number(Operation read) {
        return read.result().filter(value -> value.matches("-?\\d{1,18}")).map(Long::valueOf);
    }

    private static boolean isOneOf(Set<Long> sums, Operation read) {
        return number(read).filter(sums::contains).isPresent();
    }

    /** The last read of each node is a possible sum. */
    record SumReached() implements WorkloadCheck {
        @Override
        public String id() {
            return "sum-reached";
        }

        @Override
        public String allows() {
            return "the sum on each node, %d s after the last request".formatted(NodeConvergence.QUIET.toSeconds());
        }

        @Override
        public Verdict evaluate(Evidence evidence) {
            return NodeConvergence.obstacle(evidence, "add").orElseGet(() -> judge(evidence));
        }

        @Override
        public Optional<CheckFigures> counts(Evidence evidence) {
            return Optional.of(NodeConvergence.figures(evidence, List.of()));
        }

        private static Verdict judge(Evidence evidence) {
            List<Operation> additions = NodeWorkload.calls(evidence, "add");
            NavigableSet<Long> sums = sums(additions);
            String expected =
                    sums.size() == 1 ? sums.first().toString() : "%d to %d".formatted(sums.first(), sums.last());
            Collection<Operation> reads = NodeConvergence.finalReads(evidence).values();
            List<Operation> wrong =
                    reads.stream().filter(read -> !isOneOf(sums, read)).toList();
            if (!wrong.isEmpty()) {
                return new Verdict.Broken(
                        "%d of %d nodes differ".formatted(wrong.size(), reads.size()),
                        "The sum is %s, but %s. %s"
                                .formatted(
                                        expected, describe(wrong.getFirst()), advice(evidence, additions, sums, wrong)),
                        wrong.stream().map(SumReached::describe).toList());
            }
            if (additions.stream().noneMatch(add -> add.outcome().acknowledged() && delta(add) != 0)) {
                return new Verdict.Undecided(
                        expected, "No acknowledged addition changed the sum, so none could be missed.");
            }
            return NodeConvergence.agreed(
                    evidence,
                    "%s on each node".formatted(expected),
                    "Every node had the sum of %s in its last read."
                            .formatted(Quantities.count(additions.size(), "addition")));
        }

        private static String describe(Operation read) {
            return "%s reads %s"
                    .formatted(
                            read.endpoint(),
                            read.result()
                                    .filter(value -> value.matches("-?[\\d.]{1,20}"))
                                    .orElse("no number in \"value\""));
        }

        private static String advice(
                Evidence evidence, List<Operation> additions, NavigableSet<Long> sums, List<Operation> wrong) {
            Optional<Long> value = number(wrong.getFirst());
            if (value.isEmpty()) {
                return "Put the sum as an integer into the field \"value\" of read_ok.";
            }
            boolean growing = additions.stream().allMatch(add -> delta(add) >= 0);
            if (growing && value.get() > sums.last()) {
                return "Some addition counted twice, or although it was refused: a message or a request that is repeated must count once.";
            }
            NodeTrace trace = new NodeTrace(evidence);
            return NodeConvergence.serviceMistake(trace, wrong)
                    .orElseGet(
                            () -> trace.lostInFaults() > 0
                                    ? "The faults lost %s. Resend what a fault lost, and merge so that a message that comes twice counts once."
                                            .formatted(Quantities.count(trace.lostInFaults(), "message"))
                                    : "No message was lost: see that each addition is stored before add_ok, and that a read counts all of them.");
        }
    }
}
