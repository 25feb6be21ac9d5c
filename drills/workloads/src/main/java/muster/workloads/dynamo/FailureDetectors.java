package muster.workloads.dynamo;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.check.Quantities;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.node.FaultPeriod;
import muster.engine.cluster.Request;
import muster.engine.json.Json;
import muster.engine.member.StoreKind;
import muster.engine.workload.Binding;
import muster.engine.workload.ComparedWorkload;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import muster.engine.workload.WorkloadDefinition;
import muster.workloads.node.NodeWorkload;
import muster.workloads.trace.ProgramRuns;

/** Each node is asked again and again which peers it suspects. The anomaly is a new suspicion of a peer that runs. */
public record FailureDetectors() implements ComparedWorkload {
    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "failure-detector",
            "The nodes of a leaderless store are asked which peers they suspect.",
            16,
            List.of(),
            _ -> new FailureDetectors());

    private static final String ANOMALY = "false suspicions";

    private static final Variant TIMEOUT =
            Variant.wrong("timeout", "a fixed time-out", List.of(ANOMALY), "suspect = silence > 500 ms");
    private static final Variant PHI = Variant.right(
            "phi", "phi accrual", "phi = -log10 P(interval > silence), from the last 30 intervals\nsuspect = phi >= 8");

    /** How long a killed node may be suspected after it was started again. */
    private static final long RESTART_NANOS = 10_000_000_000L;

    private static final Pattern NODE = Pattern.compile("n\\d+");

    private record Suspicion(Operation poll, String peer) {}

    @Override
    public String kind() {
        return DEFINITION.kind();
    }

    @Override
    public List<Variant> variants() {
        return List.of(TIMEOUT, PHI);
    }

    @Override
    public String anomaly() {
        return ANOMALY;
    }

    @Override
    public Map<String, Binding> bindings() {
        return Map.of(
                StoreKind.NODES.id(),
                (variant, function, _) -> new Request(function, List.of("detector", Json.write(variant.name()))));
    }

    @Override
    public List<WorkloadCheck> checks() {
        return Stream.concat(ComparedWorkload.super.checks().stream(), Stream.of(new ProgramRuns()))
                .toList();
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        NodeWorkload.runClients(context, caller -> caller.call("suspects"));
    }

    @Override
    public VariantResult judge(VariantHistory history) {
        List<FaultPeriod> faults = FaultPeriod.of(history.evidence());
        List<FaultPeriod> kills =
                faults.stream().filter(fault -> fault.fault().equals("kill")).toList();
        // The nodes start one after the other, and suspect those that are late.
        List<Suspicion> all = suspicions(history).stream()
                .filter(each ->
                        each.poll().sentNanos() >= history.evidence().judged().fromNanos())
                .toList();
        List<Suspicion> wrong = all.stream()
                .filter(each -> kills.stream()
                        .noneMatch(kill -> (kill.members().contains(each.peer())
                                        || kill.members().contains(each.poll().endpoint()))
                                && kill.overlaps(
                                        each.poll().sentNanos() - RESTART_NANOS,
                                        each.poll().doneNanos())))
                .toList();
        long[] times = kills.stream()
                .flatMapToLong(kill -> all.stream()
                        .filter(each -> kill.members().contains(each.peer())
                                && kill.overlaps(
                                        each.poll().sentNanos(), each.poll().doneNanos()))
                        .mapToLong(each -> each.poll().doneNanos() - kill.fromNanos()))
                .sorted()
                .toArray();
        String time = times.length == 0 ? "never" : Quantities.length(times[times.length / 2]);
        VariantResult.Builder result = history.result();
        wrong.stream()
                .limit(3)
                .forEach(each -> result.show(
                        each.poll(), each.poll().endpoint(), "suspects %s, which runs".formatted(each.peer())));
        return result.instanceOf(ANOMALY, "A node that is slow must not be taken for dead.")
                .figure(anomaly(), wrong.size())
                .figure("time to suspect a dead node", time)
                .figure("the times behind that median", range(times))
                .undecidedIf(times.length == 0, "no dead node was suspected")
                .anomaly(ANOMALY, wrong.size())
                .build("nodes that ran were suspected %s, and a dead one %s"
                        .formatted(Quantities.count(wrong.size(), "time"), times.length == 0 ? time : "after " + time));
    }

    /** Returns each poll at which a node first named a peer that it had not named at the poll before. */
    private static List<Suspicion> suspicions(VariantHistory history) {
        Map<String, List<String>> before = new HashMap<>();
        List<Suspicion> all = new ArrayList<>();
        for (Operation poll : history.acknowledged("suspects")) {
            List<String> now = NODE.matcher(poll.result().orElse(""))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            List<String> earlier = Objects.requireNonNullElse(before.put(poll.endpoint(), now), List.of());
            now.stream().filter(peer -> !earlier.contains(peer)).forEach(peer -> all.add(new Suspicion(poll, peer)));
        }
        return all;
    }

    private static String range(long[] sorted) {
        return sorted.length == 0
                ? "-"
                : "%s to %s, of %d"
                        .formatted(
                                Quantities.length(sorted[0]),
                                Quantities.length(sorted[sorted.length - 1]),
                                sorted.length);
    }
}
