package muster.workloads.txn;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import muster.checker.model.ModelKind;
import muster.checker.txn.AnomalyKind;
import muster.checker.txn.ConsistencyLevel;
import muster.checker.verdict.IsolationResult;
import muster.engine.call.RefusalCode;
import muster.engine.member.Member;
import muster.engine.workload.Caller;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import muster.engine.workload.WorkloadDefinition;

/** List-append at each isolation level of PostgreSQL. Each must show every anomaly that it allows, and no other. */
public record ListAppendLevels() implements ListAppendWorkload {
    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "list-append",
            "Random transactions that read and append to lists, under each isolation level.",
            MOST_CLIENTS,
            List.of(),
            _ -> new ListAppendLevels());

    static final Variant READ_COMMITTED = level(
            "READ COMMITTED",
            AnomalyKind.LOST_UPDATE,
            AnomalyKind.INTERNAL,
            AnomalyKind.G_SINGLE,
            AnomalyKind.G_NONADJACENT,
            AnomalyKind.G2_ITEM);
    static final Variant REPEATABLE_READ = level("REPEATABLE READ", AnomalyKind.G2_ITEM);
    static final Variant SERIALIZABLE = level("SERIALIZABLE");

    private static final Map<Variant, ConsistencyLevel> PROMISES = Map.of(
            READ_COMMITTED,
            ConsistencyLevel.READ_COMMITTED,
            REPEATABLE_READ,
            ConsistencyLevel.SNAPSHOT_ISOLATION,
            SERIALIZABLE,
            ConsistencyLevel.SERIALIZABLE);
    private static final int KEYS = 3;

    private static Variant level(String sql, AnomalyKind... shown) {
        return new Variant(
                sql.toLowerCase(Locale.ROOT).replace(' ', '-'),
                sql,
                shown.length > 0,
                Stream.of(shown).map(ListAppendWorkload::plural).toList(),
                "BEGIN ISOLATION LEVEL " + sql);
    }

    @Override
    public String kind() {
        return DEFINITION.kind();
    }

    @Override
    public List<Variant> variants() {
        return List.of(READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE);
    }

    @Override
    public String anomaly() {
        return "anomalies";
    }

    @Override
    public Optional<String> provocation() {
        return Optional.of("the transactions think between their statements, and so overlap");
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        Member primary = context.leader();
        TransactionSource source = new TransactionSource(ModelKind.LIST_APPEND, KEYS);
        context.parallel(context.eachClient(client -> () -> {
            Caller connection = context.connect(client, primary);
            while (context.running()) {
                ListAppendWorkload.transact(context, client, connection, TXN, source.next());
                if (context.provocation().isEmpty()) {
                    context.pace();
                }
            }
        }));
        ListAppendWorkload.readAll(context, primary, source);
    }

    @Override
    public VariantResult judge(VariantHistory history) {
        VariantResult.Builder result = history.result();
        if (history.acknowledged(TXN).isEmpty()) {
            return result.undecided("no transaction committed");
        }
        JudgedTransactions judged =
                ListAppendWorkload.check(history, Objects.requireNonNull(PROMISES.get(history.variant())), result);
        Map<String, Integer> counts = new LinkedHashMap<>();
        READ_COMMITTED.anomalies().forEach(name -> counts.put(name, 0));
        List<String> found = new ArrayList<>();
        for (IsolationResult.ShownAnomaly anomaly : judged.isolation().anomalies()) {
            AnomalyKind kind = AnomalyKind.named(anomaly.name());
            // No level of PostgreSQL promises anything about real time.
            if (kind.rulesOut(ConsistencyLevel.SERIALIZABLE)) {
                String name = ListAppendWorkload.plural(kind);
                result.anomaly(name, anomaly.count());
                ListAppendWorkload.show(judged, anomaly, name, result);
                counts.put(name, anomaly.count());
                found.add(anomaly.name());
            }
        }
        counts.forEach(result::figure);
        return result.undecidedIf(
                        history.of(TXN).stream().noneMatch(call -> call.refused(RefusalCode.CONFLICT)),
                        "no two transactions were in conflict")
                .build(found.isEmpty() ? "no anomaly appeared" : "PostgreSQL allowed " + String.join(", ", found));
    }
}
