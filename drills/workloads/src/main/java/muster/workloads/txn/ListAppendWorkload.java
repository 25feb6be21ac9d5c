package muster.workloads.txn;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import muster.checker.model.ModelKind;
import muster.checker.txn.AnomalyKind;
import muster.checker.txn.ConsistencyLevel;
import muster.checker.verdict.IsolationResult;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.cluster.Request;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;
import muster.engine.workload.Binding;
import muster.engine.workload.Caller;
import muster.engine.workload.ComparedWorkload;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import muster.workloads.txn.TransactionSource.MicroOperation;

/** Jepsen's list-append on PostgreSQL: each row is a list, and each step of a transaction is one statement. A variant's code begins it. */
interface ListAppendWorkload extends ComparedWorkload {
    String TXN = "txn";
    String FINAL_TXN = "final-txn";
    int MOST_CLIENTS = 8;

    @Override
    default Set<String> writes() {
        return Set.of("commit");
    }

    @Override
    default Map<String, Binding> bindings() {
        return Map.of(
                StoreKind.POSTGRES.id(), (variant, function, values) -> new Request(sql(variant, function), values));
    }

    private static String sql(Variant variant, String function) {
        return switch (function) {
            case "create" -> "CREATE TABLE {lists} (key integer PRIMARY KEY, elements text NOT NULL)";
            // PostgreSQL would find a deadlock only after a second, when its clients have given up.
            case "begin" -> variant.code() + "; SET LOCAL lock_timeout = '200ms'";
            case "read" -> "SELECT elements FROM {lists} WHERE key = ?";
            case "append" ->
                "INSERT INTO {lists} AS list VALUES (?, ?) ON CONFLICT (key) DO UPDATE SET elements = list.elements || ',' || excluded.elements";
            case "commit", "rollback" -> function;
            case "in-recovery" -> "SELECT pg_is_in_recovery()";
            default -> throw new IllegalArgumentException(function);
        };
    }

    @Override
    default void setUp(ProgramContext context) throws InterruptedException {
        try (Caller caller = context.connect(context.clients(), context.leader())) {
            caller.require("create");
        }
    }

    /** Runs and records one transaction. While the workload is provoked, it thinks after each step. */
    static void transact(
            ProgramContext context, int client, Caller connection, String function, List<MicroOperation> steps)
            throws InterruptedException {
        OpenOperation transaction = context.begin(client, function, TransactionSource.json(steps));
        Caller caller = connection.under(transaction);
        List<MicroOperation> done = new ArrayList<>();
        Operation last = caller.call("begin");
        while (last.outcome().acknowledged() && done.size() < steps.size()) {
            MicroOperation step = steps.get(done.size());
            last = step.reads() ? caller.call("read", step.key()) : caller.call("append", step.key(), step.value());
            done.add(
                    step.reads()
                            ? MicroOperation.read(
                                    step.key(), "[" + last.result().orElse("") + "]")
                            : step);
            if (context.provocation().isPresent()) {
                Thread.sleep(Duration.ofMillis(ThreadLocalRandom.current().nextInt(30)));
            }
        }
        if (last.outcome().acknowledged()) {
            last = caller.call("commit");
        } else if (last.failed() || !caller.call("rollback").outcome().acknowledged()) {
            // The next transaction must not become a part of this one.
            caller.close();
        }
        transaction.end(
                last.outcome() instanceof Outcome.Acked acked
                        ? new Outcome.Acked(TransactionSource.json(done), acked.stamp())
                        : last.outcome());
    }

    /** Reads each list once more, which shows the order of all appends, and those that are lost. */
    static void readAll(ProgramContext context, Member primary, TransactionSource source) throws InterruptedException {
        Caller caller = context.connect(context.clients(), primary).within(Caller.PATIENCE);
        for (int key = 0; key < source.keys(); key++) {
            transact(context, context.clients(), caller, FINAL_TXN, List.of(MicroOperation.read(key, "null")));
        }
    }

    /** Judges the transactions of a variant that has at least one, and adds the figures that all have. */
    static JudgedTransactions check(VariantHistory history, ConsistencyLevel level, VariantResult.Builder result) {
        JudgedTransactions judged = JudgedTransactions.of(
                Stream.concat(history.of(TXN).stream(), history.of(FINAL_TXN).stream())
                        .toList(),
                ModelKind.LIST_APPEND,
                level);
        result.figure("committed", history.acknowledged(TXN).size())
                .figure(
                        "aborted",
                        history.of(TXN).stream()
                                .filter(call -> call.outcome() instanceof Outcome.Refused)
                                .count())
                .figure("unknown", judged.verdict().unknown())
                .undecidedIf(
                        history.of(FINAL_TXN).isEmpty()
                                || history.acknowledged(FINAL_TXN).size()
                                        < history.of(FINAL_TXN).size(),
                        "the lists were not read at the end")
                .undecidedIf(
                        judged.verdict().verdict() == VerdictKind.UNDECIDED,
                        "the checker could not decide the history");
        return judged;
    }

    /** Adds the instance of an anomaly under a name in the plural. */
    static void show(
            JudgedTransactions judged,
            IsolationResult.ShownAnomaly anomaly,
            String name,
            VariantResult.Builder result) {
        // The read that shows the order of a list may come much later than its cycle.
        anomaly.witness().stream()
                .filter(shown -> anomaly.cycle().isEmpty() || anomaly.onCycle(shown))
                .forEach(shown -> result.show(judged.call(shown), shown.name(), shown.operation()));
        result.dependencies(anomaly)
                .conclude(anomaly.meaning())
                .instanceOf(name, "Committed transactions have the effect of one serial order.");
    }

    static String plural(AnomalyKind kind) {
        return switch (kind) {
            case LOST_UPDATE -> "lost updates";
            case INTERNAL -> "non-repeatable reads";
            case G_SINGLE, G_NONADJACENT, G2_ITEM -> kind.id() + " cycles";
            default -> kind.id() + " anomalies";
        };
    }
}
