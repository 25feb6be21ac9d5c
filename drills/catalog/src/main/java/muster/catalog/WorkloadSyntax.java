package muster.catalog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import muster.engine.drill.LoadSettings;
import muster.engine.shape.Choice;
import muster.engine.shape.Field;
import muster.engine.shape.FieldValues;
import muster.engine.shape.Fields;
import muster.engine.shape.IntegerShape;
import muster.engine.shape.Keyword;
import muster.engine.shape.QuantityFormat;
import muster.engine.shape.TaggedShape;
import muster.engine.shape.ValueShape;
import muster.engine.workload.BankWorkload;
import muster.engine.workload.CallMix;
import muster.engine.workload.InsertWorkload;
import muster.engine.workload.ReadWriteWorkload;
import muster.engine.workload.RegisterWorkload;
import muster.engine.workload.WorkloadDefinition;
import muster.workloads.Workloads;

/** Defines the fields of {@code workload}. */
final class WorkloadSyntax {

    private static final Function<CallMix, ReadWriteWorkload> REGISTERS = RegisterWorkload::new;
    private static final Choice<Function<CallMix, ReadWriteWorkload>> READS_AND_WRITES = new Choice<>(
            "kind",
            List.of(
                    new Keyword.WithoutValue<>("register", "A few registers, each written again and again.", REGISTERS),
                    new Keyword.WithoutValue<>(
                            "insert",
                            "Elements of a set, each inserted once under an id of its own.",
                            InsertWorkload::new),
                    new Keyword.WithoutValue<>(
                            "bank",
                            "Transfers between accounts of constant sum, and reads of all of them at once.",
                            BankWorkload::new)));
    private static final Field<Function<CallMix, ReadWriteWorkload>> KIND = new Field<>(
            "kind", "Kind of data to read and write (default: registers).", READS_AND_WRITES, Optional.of(REGISTERS));

    private static final Field<Integer> CLIENTS = new Field<>(
            "clients", "How many clients share the load; each talks to one member.", new IntegerShape(1, 64));

    private static final Field<Integer> RATE = new Field<>(
            "rate", "Total calls per second. Calls do not wait for earlier responses.", QuantityFormat.RATE);

    private static final Field<Integer> KEYS = new Field<>(
            "keys",
            "How many registers the calls read and write, how many of the latest elements they read, or how many"
                    + " accounts there are.",
            new IntegerShape(1, 1_024));

    private static final Field<Integer> READS =
            new Field<>("reads", "Percentage of linearizable reads.", QuantityFormat.PERCENT);

    private static final Field<Integer> LOCAL_READS = new Field<>(
            "local-reads",
            "Percentage of local reads, which may be stale (default: 0%).",
            QuantityFormat.PERCENT,
            Optional.of(0));

    private static final Field<Integer> SWAPS = new Field<>(
            "swaps",
            "Percentage of compare-and-set calls (default: 0%). All remaining calls are writes.",
            QuantityFormat.PERCENT,
            Optional.of(0));

    private static final Field<Duration> DEADLINE =
            new Field<>("deadline", "How long a client waits for an answer.", QuantityFormat.DEADLINE);

    private static final Field<Integer> ITERATIONS = new Field<>(
            "rate",
            "Iterations per second of all clients of one variant (default: 10/s).",
            QuantityFormat.RATE,
            Optional.of(10));
    private static final Field<Duration> PROGRAM_DEADLINE = new Field<>(
            "deadline",
            "How long a client waits for an answer (default: 1s).",
            QuantityFormat.DEADLINE,
            Optional.of(QuantityFormat.DEADLINE_LIMIT));

    static final ValueShape<LoadSettings> SHAPE = new TaggedShape<>(
            anyKind(),
            programs(),
            new Fields<>(
                    List.of(KIND, CLIENTS, RATE, KEYS, READS, LOCAL_READS, SWAPS, DEADLINE), WorkloadSyntax::make));

    private WorkloadSyntax() {}

    private static Field<String> anyKind() {
        return kindField(Stream.concat(
                        READS_AND_WRITES.keywords().stream().map(kind -> keyword(kind.name(), kind.doc())),
                        Workloads.ALL.stream().map(each -> keyword(each.kind(), each.doc())))
                .toList());
    }

    private static Field<String> kindField(List<Keyword<String>> kinds) {
        return new Field<>(KIND.name(), "The workload.", new Choice<>(KIND.name(), kinds));
    }

    private static Keyword<String> keyword(String kind, String doc) {
        return new Keyword.WithoutValue<>(kind, doc, kind);
    }

    private static SequencedMap<String, Fields<LoadSettings>> programs() {
        SequencedMap<String, Fields<LoadSettings>> programs = new LinkedHashMap<>();
        for (WorkloadDefinition each : Workloads.ALL) {
            Field<Integer> clients = new Field<>(
                    CLIENTS.name(),
                    "How many clients each variant has (default: 1).",
                    new IntegerShape(1, each.mostClients()),
                    Optional.of(1));
            List<Field<?>> fields = new ArrayList<>(List.of(
                    kindField(List.of(keyword(each.kind(), each.doc()))), clients, ITERATIONS, PROGRAM_DEADLINE));
            fields.addAll(each.fields());
            programs.put(
                    each.kind(),
                    new Fields<>(
                            fields,
                            values -> Optional.of(new LoadSettings(
                                    each.program().apply(values),
                                    values.get(clients),
                                    values.get(ITERATIONS),
                                    values.get(PROGRAM_DEADLINE)))));
        }
        return programs;
    }

    private static Optional<LoadSettings> make(FieldValues values) {

        int keys = values.get(KEYS);
        int reads = values.get(READS);
        int local = values.get(LOCAL_READS);
        int swaps = values.get(SWAPS);
        if (reads + swaps > 100 && local == 0) {
            values.refuse(
                    values.position(SWAPS),
                    "reads %d%% and swaps %d%% are more than 100%% together".formatted(reads, swaps));
            return Optional.empty();
        }
        if (reads + local + swaps > 100) {
            values.refuse(
                    values.position(LOCAL_READS),
                    "reads %d%%, local-reads %d%% and swaps %d%% are more than 100%% together"
                            .formatted(reads, local, swaps));
            return Optional.empty();
        }
        ReadWriteWorkload workload = values.get(KIND).apply(new CallMix(keys, reads, local, swaps));
        if (swaps > 0 && !(workload instanceof RegisterWorkload)) {
            values.refuse(values.position(SWAPS), "swaps need a workload of kind register: remove this key");
            return Optional.empty();
        }
        if (workload instanceof BankWorkload && keys < 2) {
            values.refuse(values.position(KEYS), "a transfer needs two accounts: make keys at least 2");
            return Optional.empty();
        }
        return Optional.of(new LoadSettings(workload, values.get(CLIENTS), values.get(RATE), values.get(DEADLINE)));
    }
}
