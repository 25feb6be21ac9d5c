package muster.workloads.dynamo;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.check.Quantities;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import muster.engine.workload.WorkloadDefinition;
import muster.workloads.node.NodeWorkload;

/** Clients at different nodes read one key and replace its value. The anomaly is an acknowledged write that is gone, and that nobody had read. */
public record ConcurrentWrites() implements DynamoWorkload {
    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "concurrent-writes",
            "Clients of a leaderless store replace one value at the same time.",
            16,
            List.of(),
            _ -> new ConcurrentWrites());

    private static final String KEY = "document";
    private static final String ANOMALY = "silently lost writes";

    private static final Variant LAST_WINS = Variant.wrong(
            "last-write-wins",
            "no rule for conflicts",
            List.of(ANOMALY),
            "put(key, value, get(key).context)\nkept = max(versions, by stamp)    # get returns that one");
    private static final Variant SIBLINGS = Variant.right(
            "siblings",
            "siblings",
            "put(key, value, get(key).context)\nkept = versions.filter(v -> no other version has seen v)  # get returns all");

    @Override
    public String kind() {
        return DEFINITION.kind();
    }

    @Override
    public List<Variant> variants() {
        return List.of(LAST_WINS, SIBLINGS);
    }

    @Override
    public Settings settings(Variant variant) {
        return new Settings(variant.wrong() ? "hybrid-clock" : "siblings", 1, 1, true);
    }

    @Override
    public String anomaly() {
        return ANOMALY;
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        AtomicInteger next = new AtomicInteger();
        NodeWorkload.runClients(context, caller -> {
            Optional<Siblings> read = Siblings.of(caller.call("get", KEY));
            if (read.isPresent()) {
                caller.call("put", KEY, "v" + next.incrementAndGet(), read.get().context());
            }
        });
        DynamoWorkload.readFinally(context, KEY);
    }

    @Override
    public VariantResult judge(VariantHistory history) {
        VariantResult.Builder result = history.result();
        Optional<Siblings> end = DynamoWorkload.finalRead(history);
        if (end.isEmpty()) {
            return result.undecided("the key was not read at the end");
        }
        List<Siblings> reads = history.of("get").stream()
                .flatMap(get -> Siblings.of(get).stream())
                .toList();
        Set<String> seen = Stream.concat(reads.stream(), end.stream())
                .flatMap(read -> read.values().stream())
                .collect(Collectors.toSet());
        List<Operation> puts = history.acknowledged("put");
        List<Operation> lost = puts.stream()
                .filter(put -> !seen.contains(DynamoWorkload.written(put)))
                .toList();
        long conflicts = reads.stream().filter(read -> read.values().size() > 1).count();
        lost.stream()
                .filter(put -> DynamoWorkload.anyDuringFault(history, List.of(put)))
                .reduce((_, later) -> later)
                .or(() -> lost.stream().findFirst())
                .ifPresent(put -> {
                    result.show(
                            put,
                            "writes %s at %s: acknowledged".formatted(DynamoWorkload.written(put), put.endpoint()));
                    history.acknowledged("get").stream()
                            .filter(get -> get.client() == put.client() && get.id() > put.id())
                            .findFirst()
                            .ifPresent(get -> result.show(
                                    get,
                                    "reads %s at %s; no read ever returns %s"
                                            .formatted(
                                                    String.join(
                                                            " and ",
                                                            Siblings.of(get)
                                                                    .map(Siblings::values)
                                                                    .orElse(List.of())),
                                                    get.endpoint(),
                                                    DynamoWorkload.written(put))));
                });
        return result.instanceOf(ANOMALY, "A write may replace only the values that its client has read.")
                .figure("acknowledged writes", puts.size())
                .figure("gone, and never read", lost.size())
                .figure("reads that showed a conflict", conflicts)
                .undecidedIf(
                        !DynamoWorkload.anyDuringFault(history, puts), "no write was acknowledged during the fault")
                .anomaly(ANOMALY, lost.size())
                .build(
                        lost.isEmpty()
                                ? "none vanished, and %s showed a conflict"
                                        .formatted(Quantities.count(conflicts, "read"))
                                : "%s vanished unread".formatted(Quantities.count(lost.size(), "acknowledged write")));
    }
}
