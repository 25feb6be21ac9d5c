package muster.workloads.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;
import muster.engine.shape.Field;
import muster.engine.shape.IntegerShape;
import muster.engine.shape.QuantityFormat;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.WorkloadDefinition;

/**
 * The broadcast of {@link NodeSet}, with limits on its messages and on its time over slow links.
 *
 * @param nodes the size of the cluster for which the limits are meant
 * @param messages the nodes must send fewer for each request
 */
public record NodeBroadcastCost(int nodes, int messages, Duration median, Duration longest) implements NodeWorkload {
    private static final NodeSet BROADCAST = new NodeSet(true);
    private static final Field<Integer> NODES =
            new Field<>("nodes", "For how many nodes the limits are meant.", new IntegerShape(2, 25));
    private static final Field<Integer> MESSAGES = new Field<>(
            "messages", "The nodes send fewer messages than this for each request.", new IntegerShape(1, 10_000));
    private static final Field<Duration> MEDIAN =
            new Field<>("median", "After this time, no read misses the median element.", QuantityFormat.LENGTH);
    private static final Field<Duration> LONGEST =
            new Field<>("longest", "After this time, no read misses any element.", QuantityFormat.LENGTH);

    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "broadcast-cost",
            "The requests of broadcast, with limits on messages and time.",
            MOST_CLIENTS,
            List.of(NODES, MESSAGES, MEDIAN, LONGEST),
            values -> new NodeBroadcastCost(
                    values.get(NODES), values.get(MESSAGES), values.get(MEDIAN), values.get(LONGEST)));

    @Override
    public String kind() {
        return DEFINITION.kind();
    }

    @Override
    public Optional<Integer> usualNodes() {
        return Optional.of(nodes);
    }

    @Override
    public List<String> fields(String function) {
        return BROADCAST.fields(function);
    }

    @Override
    public Set<String> writes() {
        return BROADCAST.writes();
    }

    @Override
    public List<WorkloadCheck> ownChecks() {
        return Stream.concat(Stream.of(new WithinLimits(this)), BROADCAST.ownChecks().stream())
                .toList();
    }

    @Override
    public void setUp(ProgramContext context) throws InterruptedException {
        BROADCAST.setUp(context);
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        BROADCAST.run(context);
    }

    /** Judges the figures as Maelstrom does: an element's time ends with the last read that missed it. */
    record WithinLimits(NodeBroadcastCost limits) implements WorkloadCheck {
        /** If one message in twenty takes this much longer than the fast ones, the machine has a share in the times. */
        private static final long BUSY_NANOS = 50_000_000;
        /** With fewer reads than this within the median's limit, a slow element may meet none. */
        private static final int FEWEST_READS = 4;

        @Override
        public String id() {
            return "broadcast-cost";
        }

        @Override
        public String allows() {
            return "under %d messages for each request, %s (median) and %s (longest)"
                    .formatted(
                            limits.messages(), Quantities.length(limits.median()), Quantities.length(limits.longest()));
        }

        @Override
        public Verdict evaluate(Evidence evidence) {
            int nodes = evidence.facts().members().size();
            if (nodes != limits.nodes()) {
                return new Verdict.Undecided(
                        "not measured",
                        "The limits are for %d nodes, and the lab has %d. Run muster lab down, and then the drill without --nodes."
                                .formatted(limits.nodes(), nodes));
            }
            Interval slow = ElementSpread.allDelayed(evidence).orElse(null);
            ElementSpread spread = ElementSpread.of(evidence, "broadcast").orElse(null);
            if (slow == null
                    || spread == null
                    || NodeConvergence.obstacle(evidence, "broadcast").isPresent()) {
                return new Verdict.Undecided(
                        "not measured", "No element was seen to reach every node while all links were slow.");
            }
            NodeTrace trace = new NodeTrace(evidence);
            long median = spread.medianNanos().fromNanos();
            long longest = spread.longestNanos().fromNanos();
            String sent = NodeConvergence.perRequest(evidence, trace) + " messages for each request";
            String times =
                    "%s (median) and %s (longest)".formatted(Quantities.length(median), Quantities.length(longest));
            String measured = sent + ", " + times;
            if (NodeConvergence.messagesPerRequest(evidence, trace) >= limits.messages()) {
                return new Verdict.Broken(
                        measured,
                        "The nodes send too much: %s. Send several elements in one message, and to fewer nodes."
                                .formatted(sent),
                        List.of());
            }
            if (median >= limits.median().toNanos()
                    || longest >= limits.longest().toNanos()) {
                long lag = lag(trace, slow);
                return lag > BUSY_NANOS
                        ? new Verdict.Undecided(
                                measured,
                                "The elements were late, but this machine added %s to one message in twenty. Repeat the run when it is quiet."
                                        .formatted(Quantities.length(lag)))
                        : new Verdict.Broken(
                                measured,
                                "The elements spread too slowly: reads missed them for %s. Use fewer hops than the grid has, and wait less before each."
                                        .formatted(times),
                                List.of());
            }
            long reads = NodeSet.reads(evidence).stream()
                    .filter(read -> within(slow, read.sentNanos()))
                    .count();
            return reads * limits.median().toNanos() < FEWEST_READS * slow.widthNanos()
                    ? new Verdict.Undecided(measured, "The reads were too few to show a slow element. Raise the rate.")
                    : trace.complete(new Verdict.Holds(
                            measured, "The nodes sent %s. Reads missed an element for %s.".formatted(sent, times)));
        }

        private static long lag(NodeTrace trace, Interval slow) {
            Set<String> nodes = Set.copyOf(trace.nodes());
            long[] transits = trace.of(NodeEvent.Received.class)
                    .filter(message -> within(slow, message.sentNanos())
                            && nodes.contains(message.from())
                            && !message.from().equals(message.node()))
                    .mapToLong(message -> message.atNanos() - message.sentNanos())
                    .sorted()
                    .toArray();
            return transits.length == 0 ? 0 : transits[transits.length * 19 / 20] - transits[transits.length / 20];
        }

        private static boolean within(Interval time, long nanos) {
            return time.fromNanos() <= nanos && nanos <= time.toNanos();
        }
    }
}
