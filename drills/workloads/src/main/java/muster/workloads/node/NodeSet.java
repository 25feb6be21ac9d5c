package muster.workloads.node;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.CheckFigures;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.FaultPeriod;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.json.Json;
import muster.engine.workload.Caller;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.WorkloadDefinition;

/**
 * Maelstrom's {@code broadcast} and {@code g-set}: clients add integers, each once, and in the end every node must have all of them.
 *
 * @param broadcast true for the requests of broadcast
 */
public record NodeSet(boolean broadcast) implements NodeWorkload {
    public static final WorkloadDefinition BROADCAST = new WorkloadDefinition(
            "broadcast",
            "Requests topology, broadcast and read to a program's nodes.",
            MOST_CLIENTS,
            List.of(),
            _ -> new NodeSet(true));
    public static final WorkloadDefinition GROW_ONLY = new WorkloadDefinition(
            "g-set",
            "Requests add and read of a set to a program's nodes.",
            MOST_CLIENTS,
            List.of(),
            _ -> new NodeSet(false));

    @Override
    public String kind() {
        return (broadcast ? BROADCAST : GROW_ONLY).kind();
    }

    private String adds() {
        return broadcast ? "broadcast" : "add";
    }

    @Override
    public List<String> fields(String function) {
        return switch (function) {
            case "topology" -> List.of("topology");
            case "broadcast" -> List.of("message");
            case "add" -> List.of("element");
            default -> List.of();
        };
    }

    @Override
    public Set<String> writes() {
        return Set.of(adds());
    }

    @Override
    public List<WorkloadCheck> ownChecks() {
        return List.of(new NothingLost(adds()));
    }

    @Override
    public void setUp(ProgramContext context) throws InterruptedException {
        if (broadcast) {
            String grid = Json.write(grid(context.members().size()));
            NodeWorkload.onEachNode(
                    context, caller -> caller.within(Caller.PATIENCE).call("topology", grid));
        }
    }

    /** Returns the neighbours of each node in a square grid that is filled row by row. */
    static Map<String, List<String>> grid(int nodes) {
        int width = (int) Math.ceil(Math.sqrt(nodes));
        Map<String, List<String>> grid = new LinkedHashMap<>();
        IntStream.range(0, nodes)
                .forEach(node -> grid.put(
                        "n" + node,
                        IntStream.range(0, nodes)
                                .filter(other ->
                                        Math.abs(other / width - node / width) + Math.abs(other % width - node % width)
                                                == 1)
                                .mapToObj(other -> "n" + other)
                                .toList()));
        return grid;
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        AtomicLong next = new AtomicLong();
        NodeWorkload.runClients(context, caller -> {
            if (ThreadLocalRandom.current().nextBoolean()) {
                caller.call("read");
            } else {
                caller.call(adds(), next.getAndIncrement());
            }
        });
        // No other node has been asked since this addition, so none is up to date by chance.
        context.connect(0, context.members().getFirst()).call(adds(), next.get());
        NodeConvergence.readFinally(context);
    }

    static List<Operation> reads(Evidence evidence) {
        return evidence.ops().stream()
                .filter(op -> op.name().endsWith("read") && op.outcome().acknowledged())
                .toList();
    }

    /** Go writes an empty list as null. */
    private static Stream<String> elements(Operation read) {
        String list = read.result().orElse("");
        return Stream.of((list.startsWith("[") ? list.substring(1, list.length() - 1) : list).split(","))
                .filter(element -> !element.isEmpty());
    }

    /** Each element that was acknowledged or read is in the last read of every node, and no read has one that nobody added. */
    record NothingLost(String adds) implements WorkloadCheck {
        @Override
        public String id() {
            return "nothing-lost";
        }

        @Override
        public String allows() {
            return "each element on each node, %d s after the last request"
                    .formatted(NodeConvergence.QUIET.toSeconds());
        }

        @Override
        public Verdict evaluate(Evidence evidence) {
            return NodeConvergence.obstacle(evidence, adds).orElseGet(() -> judge(evidence));
        }

        @Override
        public Optional<CheckFigures> counts(Evidence evidence) {
            return Optional.of(NodeConvergence.figures(
                    evidence,
                    ElementSpread.of(evidence, adds)
                            .map(spread -> List.of(
                                    CheckFigures.row("until an element is on every node, median", spread.median()),
                                    CheckFigures.row("until an element is on every node, longest", spread.longest())))
                            .orElse(List.of())));
        }

        private Verdict judge(Evidence evidence) {
            List<Operation> added = NodeWorkload.calls(evidence, adds);
            List<Operation> reads = reads(evidence);
            Set<String> seen =
                    reads.stream().flatMap(NodeSet::elements).collect(Collectors.toCollection(LinkedHashSet::new));
            Set<String> possible = added.stream()
                    .filter(add -> !(add.outcome() instanceof Outcome.Refused))
                    .map(Operation::argument)
                    .collect(Collectors.toSet());
            Optional<String> invented =
                    seen.stream().filter(element -> !possible.contains(element)).findFirst();
            if (invented.isPresent()) {

                return new Verdict.Broken(
                        "an unknown element",
                        "A read has the element %s, which no client added. Answer with a list of the integers."
                                .formatted(NodeWorkload.brief(invented.get())),
                        List.of());
            }
            if (seen.isEmpty()) {
                return new Verdict.Broken(
                        "all reads are empty",
                        "No read had any element. Put them as a list into the field \"%s\" of read_ok."
                                .formatted(adds.equals("add") ? "value" : "messages"),
                        List.of());
            }
            List<Operation> due = added.stream()
                    .filter(add -> add.outcome().acknowledged() || seen.contains(add.argument()))
                    .toList();
            Map<String, Set<String>> last = new TreeMap<>();
            NodeConvergence.finalReads(evidence)
                    .forEach((node, read) -> last.put(node, elements(read).collect(Collectors.toSet())));
            List<Operation> lost = due.stream()
                    .filter(add -> last.values().stream().anyMatch(elements -> !elements.contains(add.argument())))
                    .toList();
            if (!lost.isEmpty()) {
                return new Verdict.Broken(
                        "%d of %d lost".formatted(lost.size(), due.size()),
                        "%s never reached every node. %s"
                                .formatted(Quantities.count(lost.size(), "element"), advice(evidence, lost, last)),
                        lost.stream()
                                .limit(10)
                                .map(add -> "%s, added at %s at %s, is missing on %s"
                                        .formatted(
                                                add.argument(),
                                                add.endpoint(),
                                                Quantities.moment(evidence, add.sentNanos()),
                                                last.entrySet().stream()
                                                        .filter(node ->
                                                                !node.getValue().contains(add.argument()))
                                                        .map(Map.Entry::getKey)
                                                        .collect(Collectors.joining(", "))))
                                .toList());
            }
            String elements = Quantities.count(due.size(), "element");
            return ElementSpread.of(evidence, adds)
                    .map(spread -> NodeConvergence.agreed(
                            evidence,
                            "%s, everywhere after %s (median)".formatted(elements, spread.median()),
                            "All %s reached every node: half of them within %s, the slowest after %s."
                                    .formatted(elements, spread.median(), spread.longest())))
                    .orElseGet(
                            () -> new Verdict.Undecided(elements, "No element was added while the links were slow."));
        }

        private static String advice(Evidence evidence, List<Operation> lost, Map<String, Set<String>> last) {
            NodeTrace trace = new NodeTrace(evidence);
            Operation first = lost.getFirst();
            List<Operation> lacking = NodeConvergence.finalReads(evidence).values().stream()
                    .filter(read ->
                            !last.getOrDefault(read.endpoint(), Set.of()).contains(first.argument()))
                    .toList();
            return NodeConvergence.serviceMistake(trace, lacking).orElseGet(() -> {
                if (first.doneNanos()
                        < evidence.judged().fromNanos() - Duration.ofSeconds(2).toNanos()) {
                    return "Some were added long before the first fault: pass each new element on to other nodes.";
                }
                if (trace.keepsNothingOnDisk()) {
                    return "The program keeps nothing on disk: a node that starts again must get its elements back.";
                }
                boolean duringFault = FaultPeriod.of(evidence).stream()
                        .anyMatch(fault -> fault.overlaps(
                                first.sentNanos(),
                                first.doneNanos() + Duration.ofSeconds(2).toNanos()));
                return duringFault && trace.lostInFaults() > 0
                        ? "The program does not resend what a fault lost: repeat each message until its receiver acknowledges it."
                        : "No fault lost a message when the first of them was added: pass each element on, also if no further request comes.";
            });
        }
    }
}
