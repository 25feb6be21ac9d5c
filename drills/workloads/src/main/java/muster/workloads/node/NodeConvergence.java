package muster.workloads.node;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.CheckFigures;
import muster.engine.check.IncompleteRun;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.node.FaultPeriod;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;
import muster.engine.workload.ProgramContext;

/** What the workloads of gossip and CRDTs share: the last reads, and the cost in messages. */
final class NodeConvergence {
    /** How long the nodes get to agree after the last request, as in Maelstrom. */
    static final Duration QUIET = Duration.ofSeconds(10);

    static final String FINAL_READ = "final-read";

    private static final Duration POLL = Duration.ofMillis(250);

    /** The faults after which every message still arrives. */
    private static final Set<String> LOSSLESS = Set.of("delay", "pause");

    private NodeConvergence() {}

    /**
     * Waits without a request, and then takes one answer from each node. Reading until a node is right would pass a program that is right
     * only now and then, or only because it was asked.
     */
    static void readFinally(ProgramContext context) throws InterruptedException {
        afterQuiet(context, caller -> {
            long giveUp = context.nowNanos() + NodeWorkload.ANSWER_LIMIT.toNanos();
            while (caller.within(NodeWorkload.ANSWER_LIMIT).call(FINAL_READ).outcome() instanceof Outcome.Refused
                    && context.nowNanos() < giveUp) {
                Thread.sleep(POLL);
            }
        });
    }

    /** Waits without a request, and then runs one iteration on each node. */
    static void afterQuiet(ProgramContext context, NodeWorkload.Iteration iteration) throws InterruptedException {
        long readAt = context.nowNanos() + QUIET.toNanos();
        while (context.nowNanos() < readAt) {
            if (context.hopeless()) {
                return;
            }
            Thread.sleep(POLL);
        }
        NodeWorkload.onEachNode(context, iteration);
    }

    /** Returns the last answered final read of each node. */
    static Map<String, Operation> finalReads(Evidence evidence) {
        Map<String, Operation> last = new TreeMap<>();
        NodeWorkload.calls(evidence, FINAL_READ).stream()
                .filter(read -> read.outcome().acknowledged())
                .forEach(read -> last.put(read.endpoint(), read));
        return last;
    }

    /** Returns why the last reads cannot be judged; empty if they can. */
    static Optional<Verdict> obstacle(Evidence evidence, String function) {
        List<Operation> changes = NodeWorkload.calls(evidence, function);
        if (IncompleteRun.why(evidence).isPresent()
                || new NodeTrace(evidence).of(NodeEvent.Failed.class).findAny().isPresent()) {
            return Optional.of(new Verdict.Undecided("not measured", "The run ended before the nodes could agree."));
        }
        if (changes.stream().noneMatch(call -> call.outcome().acknowledged())) {
            return Optional.of(NodeWorkload.noneAcknowledged(evidence, changes, function));
        }
        Set<String> answered = finalReads(evidence).keySet();
        List<Operation> silent = NodeWorkload.calls(evidence, FINAL_READ).stream()
                .filter(read -> !answered.contains(read.endpoint()))
                .toList();
        return answered.size() == evidence.facts().members().size()
                ? Optional.empty()
                : Optional.of(NodeWorkload.noneAcknowledged(evidence, silent, "read"));
    }

    /** Returns the verdict on nodes that agree. It is undecided if the faults were meant to lose their messages, and lost none. */
    static Verdict agreed(Evidence evidence, String measured, String sentence) {
        NodeTrace trace = new NodeTrace(evidence);
        String perRequest = perRequest(evidence, trace);
        String figures = "%s; %s messages for each request".formatted(measured, perRequest);
        if (trace.betweenNodes().isEmpty()) {
            return new Verdict.Holds(
                    figures, sentence + " The nodes sent each other nothing, and no fault cuts off a service.");
        }
        if (FaultPeriod.of(evidence).stream().allMatch(fault -> LOSSLESS.contains(fault.fault()))) {
            return new Verdict.Holds(
                    figures,
                    "%s The nodes sent %s messages for each request. No fault of this drill loses one, so resending was not tested."
                            .formatted(sentence, perRequest));
        }
        long lost = trace.lostInFaults();
        return lost == 0
                ? new Verdict.Undecided(
                        figures,
                        trace.flood()
                                .orElse(
                                        "The nodes agree, but the faults lost none of their messages, so nothing was tested."))
                : new Verdict.Holds(
                        figures,
                        "%s The faults lost %s; the nodes sent %s for each request."
                                .formatted(sentence, Quantities.count(lost, "message"), perRequest));
    }

    /**
     * Names what the services were seen to do to a program whose last reads lack something, and what its author must change.
     *
     * @param lacking those reads
     */
    static Optional<String> serviceMistake(NodeTrace trace, List<Operation> lacking) {
        List<NodeEvent.Served> overwrites = trace.of(NodeEvent.Served.class)
                .filter(served -> served.hazard() == NodeEvent.Hazard.OVERWRITE)
                .toList();
        if (!overwrites.isEmpty()) {
            NodeEvent.Served first = overwrites.getFirst();
            return Optional.of(
                    ("Additions overwrote each other: %s to %s replaced a value that their node had not read, the first"
                                    + " by %s on the key %s. Use cas, and read again if it fails.")
                            .formatted(
                                    Quantities.count(overwrites.size(), "write"),
                                    first.service(),
                                    first.node(),
                                    first.key()));
        }
        return trace.of(NodeEvent.Served.class)
                .filter(served -> lacking.stream()
                        .anyMatch(read -> read.endpoint().equals(served.node())
                                && read.sentNanos() <= served.atNanos()
                                && served.atNanos() <= read.doneNanos()))
                .findFirst()
                .map(stale ->
                        ("%s gave %s an old value of the key %s, which it may. Before each read, write a new value"
                                        + " to any key: only a change brings a node up to date.")
                                .formatted(stale.service(), stale.node(), stale.key()))
                .or(() -> trace.of(NodeEvent.Sent.class)
                                .anyMatch(sent -> sent.to().equals("lww-kv"))
                        ? Optional.of("The program uses lww-kv, whose two replicas never agree. Use seq-kv or lin-kv.")
                        : Optional.empty())
                .or(() -> trace.of(NodeEvent.Sent.class).findAny().isEmpty()
                        ? Optional.of(
                                "The nodes sent no message, so each knows only its own clients' requests: pass them on to other nodes.")
                        : Optional.empty());
    }

    /** @param more the rows of one workload */
    static CheckFigures figures(Evidence evidence, List<CheckFigures.Row> more) {
        NodeTrace trace = new NodeTrace(evidence);
        return new CheckFigures(
                List.of("Figure", "Value"),
                Stream.concat(
                                Stream.of(
                                        new CheckFigures.Row(List.of(
                                                "requests", Quantities.grouped(requests(evidence, Long.MAX_VALUE)))),
                                        new CheckFigures.Row(List.of(
                                                "messages between nodes",
                                                Quantities.grouped(
                                                        trace.betweenNodes().size()))),
                                        new CheckFigures.Row(List.of(
                                                "lost in the faults", Quantities.grouped(trace.lostInFaults()))),
                                        new CheckFigures.Row(List.of(
                                                "messages for each request, with calls of services",
                                                perRequest(evidence, trace)))),
                                more.stream())
                        .toList());
    }

    static String perRequest(Evidence evidence, NodeTrace trace) {
        return String.format(Locale.ROOT, "%.1f", messagesPerRequest(evidence, trace));
    }

    /** As Maelstrom counts: a service's reply is a message too. */
    static double messagesPerRequest(Evidence evidence, NodeTrace trace) {
        Set<String> nodes = Set.copyOf(trace.nodes());
        long messages = trace.of(NodeEvent.Sent.class)
                .mapToLong(sent -> nodes.contains(sent.to()) ? 1 : 2)
                .sum();
        return (double) messages / Math.max(1, requests(evidence, trace.knownUntilNanos()));
    }

    private static long requests(Evidence evidence, long untilNanos) {
        return evidence.ops().stream()
                .filter(op -> op.sentNanos() <= untilNanos)
                .filter(op -> !op.name().startsWith("final-") && !op.name().equals("topology"))
                .count();
    }
}
