package muster.workloads.txn;

import java.time.Duration;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.IntStream;
import muster.checker.history.ValueTable;
import muster.checker.model.ModelKind;
import muster.checker.txn.AnomalyKind;
import muster.checker.txn.ConsistencyLevel;
import muster.checker.txn.TransactionTable;
import muster.checker.verdict.IsolationResult;
import muster.engine.call.Operation;
import muster.engine.check.Quantities;
import muster.engine.member.Member;
import muster.engine.workload.Caller;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import muster.engine.workload.WorkloadDefinition;

/** List-append at SERIALIZABLE, with commits that wait for a standby and commits that do not. Clients move to a standby once it is promoted. */
public record ListAppendFailover() implements ListAppendWorkload {
    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "list-append-failover",
            "Serializable transactions on lists, with asynchronous and with synchronous commits.",
            MOST_CLIENTS,
            List.of(),
            _ -> new ListAppendFailover());

    private static final String LOST = "lost commits";
    private static final String BEGIN = "BEGIN ISOLATION LEVEL SERIALIZABLE;\nSET LOCAL synchronous_commit = ";

    static final Variant ASYNCHRONOUS =
            Variant.wrong("asynchronous", "asynchronous replication", List.of(LOST), BEGIN + "local");
    static final Variant SYNCHRONOUS = Variant.right("synchronous", "synchronous replication", BEGIN + "on");

    private static final int KEYS = 10;
    private static final Duration POLL = Duration.ofMillis(200);

    @Override
    public String kind() {
        return DEFINITION.kind();
    }

    @Override
    public List<Variant> variants() {
        return List.of(ASYNCHRONOUS, SYNCHRONOUS);
    }

    @Override
    public String anomaly() {
        return LOST;
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        Deque<Member> primaries = new ConcurrentLinkedDeque<>(List.of(context.leader()));
        TransactionSource source = new TransactionSource(ModelKind.LIST_APPEND, KEYS);
        List<ProgramContext.Task> tasks = context.eachClient(client -> () -> {
            Map<Member, Caller> connections = new HashMap<>();
            while (context.running()) {
                Caller connection =
                        connections.computeIfAbsent(primaries.getLast(), primary -> context.connect(client, primary));
                ListAppendWorkload.transact(context, client, connection, TXN, source.next());
                context.pace();
            }
        });
        context.members().stream()
                .filter(member -> !primaries.contains(member))
                .forEach(standby -> tasks.add(() -> {
                    Caller observer = context.connect(
                            context.clients() + 1 + context.members().indexOf(standby), standby);
                    while (context.running() && !primaries.contains(standby)) {
                        if (observer.call("in-recovery").result().equals(Optional.of("f"))) {
                            primaries.add(standby);
                        }
                        Thread.sleep(POLL);
                    }
                }));
        context.parallel(tasks);
        ListAppendWorkload.readAll(context, primaries.getLast(), source);
    }

    @Override
    public VariantResult judge(VariantHistory history) {
        VariantResult.Builder result = history.result();
        List<Operation> committed = history.acknowledged(TXN);
        if (committed.isEmpty()) {
            return result.undecided("no transaction committed");
        }
        JudgedTransactions judged = ListAppendWorkload.check(history, ConsistencyLevel.SERIALIZABLE, result);
        long lost = lostCommits(judged);
        for (IsolationResult.ShownAnomaly anomaly : judged.isolation().anomalies()) {
            String name = ListAppendWorkload.plural(AnomalyKind.named(anomaly.name()));
            if (lost > 0 || anomaly.forbidden()) {
                // A lost commit takes many forms, depending on who had read it.
                result.anomaly(name, lost > 0 ? 0 : anomaly.count());
                ListAppendWorkload.show(judged, anomaly, lost > 0 ? LOST : name, result);
                break;
            }
        }
        long servers = committed.stream()
                .flatMap(call -> history.parts(call).stream())
                .map(Operation::endpoint)
                .distinct()
                .count();
        return result.anomaly(LOST, lost)
                .figure(LOST, lost)
                .figure(
                        "weakest level ruled out",
                        judged.isolation().ruledOut().stream().findFirst().orElse("none"))
                .undecidedIf(servers < 2, "no transaction committed after a failover")
                .build(
                        lost > 0
                                ? "the failover lost " + Quantities.count(lost, "committed transaction")
                                : judged.isolation()
                                        .violation()
                                        .map(anomaly -> "the history has " + anomaly.name())
                                        .orElse("the history stayed serializable"));
    }

    /** Counts the committed transactions with an append that the last read of its list lacks. */
    private static long lostCommits(JudgedTransactions judged) {
        TransactionTable table = judged.history().transactions();
        ValueTable values = judged.history().recorded().values();
        Map<Integer, Integer> lastLists = new HashMap<>();
        committed(judged, FINAL_TXN)
                .map(table::firstStep)
                .forEach(read -> lastLists.put(table.keyCode(read), table.value(read)));
        return committed(judged, TXN)
                .filter(call -> IntStream.range(table.firstStep(call), table.firstStep(call + 1))
                        .filter(table::writes)
                        .anyMatch(append -> {
                            Integer list = lastLists.get(table.keyCode(append));
                            return list != null
                                    && values.elements(list).noneMatch(element -> element == table.value(append));
                        }))
                .count();
    }

    private static IntStream committed(JudgedTransactions judged, String function) {
        return IntStream.range(0, judged.calls().size())
                .filter(call -> judged.calls().get(call).name().equals(function)
                        && judged.history().calls().ok(call));
    }
}
