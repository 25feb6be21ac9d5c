package muster.workloads.dynamo;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.call.Operation;
import muster.engine.check.Quantities;
import muster.engine.check.node.FaultPeriod;
import muster.engine.cluster.HashRing;
import muster.engine.evidence.Evidence;
import muster.engine.member.Member;
import muster.engine.workload.Caller;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.QuorumSplit;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import muster.engine.workload.WorkloadDefinition;

/**
 * One client reads a key, writes a higher number at one node, and reads it back at the next. The anomaly is an older number in that read,
 * although the write was acknowledged.
 *
 * @param skewed true to compare orders of writes while one node's clock is ahead; false to compare quorums
 */
public record ReadAfterWrite(boolean skewed) implements DynamoWorkload {
    public static final WorkloadDefinition SKEWED_CLOCKS = new WorkloadDefinition(
            "skewed-clocks",
            "A client of a leaderless store reads its writes back while one node's clock is ahead.",
            1,
            List.of(),
            _ -> new ReadAfterWrite(true));
    public static final WorkloadDefinition QUORUM_READS = new WorkloadDefinition(
            "quorum-reads",
            "A client of a leaderless store reads its writes back, with different quorums.",
            1,
            List.of(),
            _ -> new ReadAfterWrite(false));

    private static final int SKEW_MILLIS = 2_000;

    /** With several keys, some have replicas on both sides of any partition. */
    private static final int KEYS = 7;

    private static final String OVERRULED = "overruled writes";
    private static final String STALE = "stale reads";

    private static final Variant WALL_CLOCK = Variant.wrong(
            "wall-clock", "wall clocks", List.of(OVERRULED), "version.stamp = now()\nkept = max(versions, by stamp)");
    private static final Variant VERSION_VECTOR = Variant.right(
            "version-vector",
            "version vectors",
            "version.seen = get(key).context\nkept = versions.filter(v -> no other version has seen v)");
    private static final Variant HYBRID_CLOCK = Variant.right(
            "hybrid-clock",
            "hybrid clocks",
            "version.stamp = max(now(), get(key).stamp + 1)\nkept = max(versions, by stamp)");
    private static final Variant DISJOINT = Variant.wrong(
            "r1-w1", "R + W <= N", List.of(STALE), "put(key, value, n = 3, w = 1)\nget(key, n = 3, r = 1)");
    private static final Variant OVERLAPPING =
            Variant.right("r2-w2", "R + W > N", "put(key, value, n = 3, w = 2)\nget(key, n = 3, r = 2)");

    @Override
    public String kind() {
        return (skewed ? SKEWED_CLOCKS : QUORUM_READS).kind();
    }

    @Override
    public List<Variant> variants() {
        return skewed ? List.of(WALL_CLOCK, VERSION_VECTOR, HYBRID_CLOCK) : List.of(DISJOINT, OVERLAPPING);
    }

    @Override
    public Settings settings(Variant variant) {
        int quorum = variant.equals(DISJOINT) ? 1 : 2;
        return new Settings(
                variant.equals(WALL_CLOCK) || variant.equals(HYBRID_CLOCK) ? variant.name() : "siblings",
                quorum,
                quorum,
                false);
    }

    @Override
    public String anomaly() {
        return skewed ? OVERRULED : STALE;
    }

    @Override
    public Optional<String> provocation() {
        return skewed ? Optional.of("the first node adds 2 s to its wall clock") : Optional.empty();
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        List<Caller> nodes = context.members().stream()
                .map(member -> context.connect(0, member))
                .toList();
        boolean ahead = false;
        for (int round = 1; context.running(); round++) {
            if (ahead != context.provocation().isPresent()) {
                ahead = !ahead;
                nodes.getFirst().require("set_clock", ahead ? SKEW_MILLIS : 0);
            }
            String key = "k" + (skewed ? 0 : round % KEYS);
            OpenOperation update = context.begin(0, "update", key);
            Caller writer = nodes.get(round % nodes.size()).under(update);
            Operation last = writer.call("get", key);
            Optional<Siblings> before = Siblings.of(last);
            if (before.isPresent()) {
                last = writer.call("put", key, round, before.get().context());
                if (last.outcome().acknowledged()) {
                    last = nodes.get((round + 1) % nodes.size()).under(update).call("next-get", key);
                }
            }
            update.end(last.outcome());
            context.pace();
        }
    }

    @Override
    public VariantResult judge(VariantHistory history) {
        List<Operation> updates = history.of("update");
        List<Operation> readBack = updates.stream()
                .filter(update ->
                        history.part(update, "next-get").flatMap(Siblings::of).isPresent())
                .toList();
        Map<String, Operation> puts =
                history.of("put").stream().collect(Collectors.toMap(DynamoWorkload::written, put -> put));
        // A write with an unknown outcome may take effect at any time, so its value proves nothing.
        List<Operation> stale = readBack.stream()
                .filter(update -> !values(history, update)
                        .contains(DynamoWorkload.written(
                                history.part(update, "put").orElseThrow())))
                .filter(update -> values(history, update).stream()
                        .map(puts::get)
                        .allMatch(put -> put != null && put.outcome().acknowledged()))
                .toList();
        VariantResult.Builder result = history.result();
        stale.stream()
                .filter(update -> quorums(history, update).isPresent())
                .findFirst()
                .or(() -> stale.stream()
                        .filter(update -> DynamoWorkload.anyDuringFault(history, List.of(update)))
                        .findFirst())
                .or(() -> stale.stream().findFirst())
                .ifPresent(update -> {
                    List<String> values = values(history, update);
                    values.stream()
                            .map(puts::get)
                            .filter(Objects::nonNull)
                            .forEach(put -> result.show(
                                    put, "writes %s at %s".formatted(DynamoWorkload.written(put), put.endpoint())));
                    history.part(update, "put")
                            .ifPresent(put -> result.show(
                                    put,
                                    "writes %s at %s: acknowledged"
                                            .formatted(DynamoWorkload.written(put), put.endpoint())));
                    history.part(update, "next-get")
                            .ifPresent(get -> result.show(
                                    get,
                                    "reads %s at %s"
                                            .formatted(
                                                    values.isEmpty() ? "nothing" : String.join(" and ", values),
                                                    get.endpoint())));
                    quorums(history, update).ifPresent(result::quorums);
                    result.instanceOf(
                            anomaly(),
                            skewed
                                    ? "A write that follows another one must replace it, whatever the clocks say."
                                    : "A read must find the last acknowledged write. Only with R + W > N do their quorums share a replica.");
                });
        int unanswered = updates.size() - readBack.size();
        return result.figure("writes read back", readBack.size())
                .figure(anomaly(), stale.size())
                .figure("rounds without an answer", unanswered)
                .undecidedIf(
                        !DynamoWorkload.anyDuringFault(history, readBack), "no write was read back during the fault")
                .anomaly(anomaly(), stale.size())
                .build(
                        stale.isEmpty()
                                ? "every write was read back"
                                        + (unanswered == 0
                                                ? ""
                                                : ", but %s got no answer"
                                                        .formatted(Quantities.count(unanswered, "round")))
                                : (skewed ? "earlier writes overruled %s" : "the next read missed %s")
                                        .formatted(Quantities.count(stale.size(), "acknowledged write")));
    }

    private static List<String> values(VariantHistory history, Operation update) {
        return history.part(update, "next-get")
                .flatMap(Siblings::of)
                .map(Siblings::values)
                .orElse(List.of());
    }

    /** Returns the replicas of a round whose write and read lay on two sides of a verified cut. The nodes place a key by the same ring. */
    private static Optional<QuorumSplit> quorums(VariantHistory history, Operation update) {
        Evidence evidence = history.evidence();
        List<String> nodes =
                evidence.facts().members().stream().map(Member::name).toList();
        String writer = history.part(update, "put").orElseThrow().endpoint();
        String reader = history.part(update, "next-get").orElseThrow().endpoint();
        long verified = evidence.faults().stream()
                .filter(fault -> fault.injected() != null && fault.injected().fromNanos() < update.doneNanos())
                .mapToLong(fault -> fault.verified() == null
                        ? Long.MAX_VALUE
                        : fault.verified().toNanos())
                .max()
                .orElse(Long.MAX_VALUE);
        return FaultPeriod.of(evidence).stream()
                .filter(cut -> cut.fault().equals("cut")
                        && Math.max(cut.fromNanos(), verified) < update.sentNanos()
                        && update.doneNanos() < cut.untilNanos())
                .map(cut -> nodes.stream()
                        .filter(node ->
                                cut.members().contains(node) == cut.members().contains(writer))
                        .toList())
                .filter(side -> !side.contains(reader))
                .map(side -> new QuorumSplit(
                        side,
                        nodes.stream().filter(node -> !side.contains(node)).toList(),
                        new HashRing(nodes)
                                        .preference(
                                                DynamoWorkload.storedKey(
                                                        history.variant(), Objects.requireNonNull(update.argument())),
                                                REPLICAS)
                                        .stream()
                                        .sorted()
                                        .toList()))
                .findFirst();
    }
}
