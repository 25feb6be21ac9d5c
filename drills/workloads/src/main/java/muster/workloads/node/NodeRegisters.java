package muster.workloads.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.check.Check;
import muster.engine.check.Gap;
import muster.engine.check.Gaps;
import muster.engine.check.IncompleteRun;
import muster.engine.check.Linearizable;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.FaultPeriod;
import muster.engine.check.node.NodeTrace;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.NodeEvent;
import muster.engine.shape.Field;
import muster.engine.shape.IntegerShape;
import muster.engine.shape.QuantityFormat;
import muster.engine.workload.CallCapability;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.WorkloadDefinition;

/**
 * Maelstrom's {@code lin-kv}: reads, writes and compare-and-sets on a few registers. Each value is written once.
 *
 * @param keys the number of registers
 * @param outage how long all nodes together may acknowledge no write
 */
public record NodeRegisters(int keys, Duration outage) implements NodeWorkload {
    private static final Field<Integer> KEYS =
            new Field<>("keys", "How many registers (default: 3).", new IntegerShape(1, 1_024), Optional.of(3));
    private static final Field<Duration> OUTAGE = new Field<>(
            "outage",
            "How long no node may acknowledge a write (default: 15s).",
            QuantityFormat.LENGTH,
            Optional.of(Duration.ofSeconds(15)));

    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "lin-kv",
            "Requests read, write and cas to a program's nodes.",
            MOST_CLIENTS,
            List.of(KEYS, OUTAGE),
            values -> new NodeRegisters(values.get(KEYS), values.get(OUTAGE)));

    @Override
    public String kind() {
        return DEFINITION.kind();
    }

    @Override
    public List<String> fields(String function) {
        return switch (function) {
            case "write" -> List.of("key", "value");
            case "cas" -> List.of("key", "from", "to");
            default -> List.of("key");
        };
    }

    @Override
    public List<WorkloadCheck> ownChecks() {
        return List.of(new RegistersLinearizable(), new WritesReturn(outage));
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        AtomicLong values = new AtomicLong();
        Map<Integer, Long> written = new ConcurrentHashMap<>();
        NodeWorkload.runClients(context, caller -> {
            int key = 1 + ThreadLocalRandom.current().nextInt(keys);
            int choice = ThreadLocalRandom.current().nextInt(6);
            if (choice < 3) {
                caller.call("read", key);
                return;
            }
            long value = values.incrementAndGet();
            Long from = written.get(key);
            Operation call = choice == 3 && from != null
                    ? caller.call("cas", key, from, value)
                    : caller.call("write", key, value);
            if (call.outcome().acknowledged()) {
                written.put(key, value);
            }
        });
    }

    @Override
    public Set<CallCapability> capabilities() {
        return Set.of(CallCapability.WRITES, CallCapability.READS, CallCapability.REGISTERS);
    }

    @Override
    public Operation asReadOrWrite(Operation call) {
        return onRegister(call);
    }

    /** A refused compare-and-set says nothing: error 22 has no current value. */
    private static Operation onRegister(Operation call) {
        String[] values = Objects.requireNonNull(call.argument()).split(" ", -1);
        if (call.name().equals("read")) {
            Outcome absent = new Outcome.Acked(null, new LogPosition(call.endpoint(), 0, 0));
            return call.as(
                    Operation.Kind.READ,
                    values[0],
                    null,
                    null,
                    call.refused(RefusalCode.NOT_FOUND) ? absent : call.outcome());
        }
        boolean swaps = call.name().equals("cas");
        String value = values[values.length - 1];
        return call.as(
                swaps ? Operation.Kind.COMPARE_AND_SET : Operation.Kind.WRITE,
                values[0],
                value,
                swaps ? values[1] : null,
                call.outcome() instanceof Outcome.Acked acked
                        ? new Outcome.Acked(value, acked.stamp())
                        : call.outcome());
    }

    private static List<Operation> onRegisters(Evidence evidence) {
        return evidence.ops().stream().map(NodeRegisters::onRegister).toList();
    }

    /** The check {@link Linearizable}, with the likely cause of a violation. */
    record RegistersLinearizable() implements WorkloadCheck {
        private static final String CUT_OFF =
                "A node serves reads while it is cut off: confirm with a majority that it still leads before it answers. ";

        @Override
        public String id() {
            return new Linearizable().id();
        }

        @Override
        public String allows() {
            return new Linearizable().allows();
        }

        @Override
        public Verdict evaluate(Evidence evidence) {
            List<Operation> calls = onRegisters(evidence);
            NodeTrace trace = new NodeTrace(evidence);
            Verdict verdict = judge(evidence, calls);
            if (verdict instanceof Verdict.Broken broken) {
                return new Verdict.Broken(
                        broken.measured(), cause(evidence, trace, calls) + broken.why(), broken.witness());
            }
            return calls.stream()
                            .noneMatch(call -> call.mutates() && call.outcome().acknowledged())
                    ? NodeWorkload.noneAcknowledged(evidence, NodeWorkload.calls(evidence, "write"), "write")
                    : calls.stream()
                                    .noneMatch(call ->
                                            !call.mutates() && call.outcome().acknowledged())
                            ? NodeWorkload.noneAcknowledged(evidence, NodeWorkload.calls(evidence, "read"), "read")
                            : trace.unlessFailed(verdict);
        }

        private static Verdict judge(Evidence evidence, List<Operation> calls) {
            return new Linearizable().evaluate(evidence.withCalls(calls));
        }

        /**
         * Names a cause if the history holds without the reads that it would explain. A deposed leader also serves reads just after its fault,
         * so the reads during the fault are named as well if they are stale by themselves.
         */
        private static String cause(Evidence evidence, NodeTrace trace, List<Operation> calls) {
            List<FaultPeriod> faults = FaultPeriod.of(evidence);
            if (holdsWithout(
                    evidence,
                    calls,
                    read -> cuts(faults, read).anyMatch(fault -> fault.overlaps(read.sentNanos(), read.doneNanos())))) {
                return CUT_OFF;
            }
            long restart = trace.restarts().stream()
                    .mapToLong(NodeEvent::atNanos)
                    .min()
                    .orElse(Long.MAX_VALUE);
            if (trace.keepsNothingOnDisk() && holdsWithout(evidence, calls, read -> read.doneNanos() > restart)) {
                return "The program keeps nothing on disk, so a restart lost acknowledged writes. ";
            }
            long first = faults.stream().mapToLong(FaultPeriod::fromNanos).min().orElse(Long.MAX_VALUE);
            if (!holdsWithout(evidence, calls, read -> read.doneNanos() > first)) {
                return "The nodes do not act as one copy, even without a fault. ";
            }
            Predicate<Operation> whileCutOff = read -> cuts(faults, read)
                    .anyMatch(fault -> fault.fromNanos() <= read.sentNanos() && read.doneNanos() <= fault.untilNanos());
            return holdsWithout(evidence, calls, whileCutOff.negate()) ? "" : CUT_OFF;
        }

        /** Returns the faults that parted the node of a call from the others, and left it its memory. */
        private static Stream<FaultPeriod> cuts(List<FaultPeriod> faults, Operation call) {
            return faults.stream()
                    .filter(fault -> fault.removesMembers()
                            && !fault.fault().equals("kill")
                            && fault.members().contains(call.endpoint()));
        }

        /** A compare-and-set reads too; without its condition it is a write that may or may not have happened. */
        private static boolean holdsWithout(Evidence evidence, List<Operation> calls, Predicate<Operation> suspect) {
            return !(judge(
                            evidence,
                            calls.stream()
                                    .map(call -> call.kind() != Operation.Kind.WRITE
                                                    && call.outcome().acknowledged()
                                                    && suspect.test(call)
                                            ? new Operation(
                                                    call.id(),
                                                    call.client(),
                                                    -1 - call.id(),
                                                    call.mutates() ? Operation.Kind.WRITE : call.kind(),
                                                    call.key(),
                                                    call.argument(),
                                                    null,
                                                    call.endpoint(),
                                                    call.dueNanos(),
                                                    call.sentNanos(),
                                                    call.doneNanos(),
                                                    new Outcome.Unknown("left out"),
                                                    null)
                                            : call)
                                    .toList())
                    instanceof Verdict.Broken);
        }
    }

    /** Limits the longest time in which no node acknowledged a write. Followers may refuse. */
    record WritesReturn(Duration atMost) implements WorkloadCheck, Check.Limit {
        @Override
        public String id() {
            return "write-outage";
        }

        @Override
        public String allows() {
            return "at most " + Quantities.length(atMost);
        }

        @Override
        public Verdict evaluate(Evidence evidence) {
            Gap gap = Gaps.longest(
                            onRegisters(evidence).stream()
                                    .filter(Operation::mutates)
                                    .toList(),
                            evidence.judged(),
                            evidence::stallNanosAt)
                    .orElse(null);
            if (gap == null) {
                return new Verdict.Undecided("not measured", "No write was acknowledged.");
            }
            String text = "No node acknowledged a write for %s, from %s on."
                    .formatted(
                            gap.describe(),
                            Quantities.moment(evidence, gap.window().fromNanos()));
            if (gap.leastNanos() > atMost.toNanos()) {
                return new Verdict.Broken(gap.describe(), text, List.of());
            }
            return gap.open() || gap.mostNanos() > atMost.toNanos()
                    ? new Verdict.Undecided(gap.describe(), text)
                    : new NodeTrace(evidence)
                            .unlessFailed(IncompleteRun.judged(evidence, new Verdict.Holds(gap.describe(), text)));
        }
    }
}
