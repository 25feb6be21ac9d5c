package muster.workloads.dynamo;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.call.Operation;
import muster.engine.check.Quantities;
import muster.engine.workload.Caller;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.ProgramContext;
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
            "wall-clock", "wall clocks", List.of(OVERRULED), "stamp = now()\nkeep the version with the highest stamp");
    private static final Variant VERSION_VECTOR = Variant.right(
            "version-vector",
            "version vectors",
            "seen = the vector of the client's read\ndrop the versions that seen covers");
    private static final Variant HYBRID_CLOCK = Variant.right(
            "hybrid-clock",
            "hybrid clocks",
            "stamp = max(now(), stamp of the client's read + 1)\nkeep the version with the highest stamp");
    private static final Variant DISJOINT = Variant.wrong("r1-w1", "R + W <= N", List.of(STALE), "N = 3, R = 1, W = 1");
    private static final Variant OVERLAPPING = Variant.right("r2-w2", "R + W > N", "N = 3, R = 2, W = 2");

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
                .filter(update -> DynamoWorkload.anyDuringFault(history, List.of(update)))
                .findFirst()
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
}
