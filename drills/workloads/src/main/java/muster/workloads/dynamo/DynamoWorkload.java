package muster.workloads.dynamo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.check.WorkloadCheck;
import muster.engine.cluster.Request;
import muster.engine.json.Json;
import muster.engine.member.StoreKind;
import muster.engine.workload.Binding;
import muster.engine.workload.Caller;
import muster.engine.workload.ComparedWorkload;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.workloads.trace.ProgramRuns;

/** A workload with wrong and right variants on Muster's leaderless store, whose requests each name their merge rule and their quorum. */
interface DynamoWorkload extends ComparedWorkload {
    int REPLICAS = 3;

    /**
     * How one variant uses the store.
     *
     * @param sloppy true if other nodes stand in for replicas that do not answer
     */
    record Settings(String merge, int reads, int writes, boolean sloppy) {}

    /** What a {@code get} returned. No text in it has a space. */
    record Siblings(List<String> values, String context) {
        private static final Pattern VALUES = Pattern.compile("\"values\":\\[([^]]*)]");
        private static final Pattern CONTEXT = Pattern.compile("\"context\":\"([\\w:,]*)\"");
        private static final Pattern VALUE = Pattern.compile("\"([\\w+]*)\"");

        /** Returns the result of a call; empty if it has none. */
        static Optional<Siblings> of(Operation get) {
            return get.result()
                    .flatMap(json -> first(VALUES, json)
                            .map(values -> new Siblings(
                                    VALUE.matcher(values)
                                            .results()
                                            .map(value -> value.group(1))
                                            .toList(),
                                    first(CONTEXT, json).orElse(""))));
        }

        private static Optional<String> first(Pattern pattern, String json) {
            return pattern.matcher(json).results().findFirst().map(found -> found.group(1));
        }
    }

    Settings settings(Variant variant);

    @Override
    default List<WorkloadCheck> checks() {
        return Stream.concat(ComparedWorkload.super.checks().stream(), Stream.of(new ProgramRuns()))
                .toList();
    }

    @Override
    default Map<String, Binding> bindings() {
        return Map.of(StoreKind.NODES.id(), (variant, function, values) -> {
            if (function.equals("set_clock")) {
                return new Request(function, List.of("offset_ms", values.getFirst()));
            }
            Settings settings = settings(variant);
            boolean last = function.equals("final-get");
            List<String> fields = new ArrayList<>(List.of(
                    "key",
                    Json.write(storedKey(variant, values.getFirst())),
                    "merge",
                    Json.write(settings.merge()),
                    "n",
                    String.valueOf(REPLICAS),
                    "sloppy",
                    String.valueOf(settings.sloppy() && !last)));
            if (function.endsWith("get")) {
                fields.addAll(List.of("r", String.valueOf(last ? REPLICAS : settings.reads())));
                return new Request("get", fields);
            }
            fields.addAll(List.of(
                    "w",
                    String.valueOf(settings.writes()),
                    "value",
                    Json.write(values.get(1)),
                    "context",
                    Json.write(values.get(2)),
                    "removed",
                    String.valueOf(function.equals("remove"))));
            return new Request("put", fields);
        });
    }

    /** Reads a key from all its replicas, once the hints have had time to arrive. */
    static void readFinally(ProgramContext context, String key) throws InterruptedException {
        Thread.sleep(Duration.ofMillis(1_500));
        context.connect(context.clients(), context.members().getFirst())
                .within(Caller.PATIENCE)
                .call("final-get", key);
    }

    /** Returns the result of {@link #readFinally}. */
    static Optional<Siblings> finalRead(VariantHistory history) {
        return history.acknowledged("final-get").stream().findFirst().flatMap(Siblings::of);
    }

    /** Returns the value that a {@code put} wrote. */
    static String written(Operation put) {
        return Objects.requireNonNull(put.argument()).split(" ", -1)[1];
    }

    /** True if one of the calls was sent during the fault. */
    static boolean anyDuringFault(VariantHistory history, List<Operation> calls) {
        return history.evidence()
                .disturbance()
                .filter(fault -> calls.stream()
                        .anyMatch(call -> call.sentNanos() >= fault.fromNanos() && call.sentNanos() <= fault.toNanos()))
                .isPresent();
    }

    /** Returns the name under which the store keeps a variant's key. */
    static String storedKey(Variant variant, String key) {
        return variant.name() + "/" + key;
    }
}
