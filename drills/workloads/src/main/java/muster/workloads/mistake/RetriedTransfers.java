package muster.workloads.mistake;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.Quantities;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;
import muster.engine.shape.QuantityFormat;
import muster.engine.workload.Binding;
import muster.engine.workload.Caller;
import muster.engine.workload.ComparedWorkload;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import muster.engine.workload.WorkloadDefinition;

/**
 * Clients move money with one statement in autocommit mode, and give up on it at their deadline. The fault locks the accounts. A backend that
 * waits for a lock does not notice that its client has left, and commits later. The fault also ends the first backends that wait, so that some
 * requests are really lost. A client cannot tell these two cases apart.
 *
 * <p>A transfer that is applied twice keeps the sum of the balances. So each application adds a row to a ledger without any constraint, and the
 * check counts those rows for each transfer.
 */
public record RetriedTransfers() implements ComparedWorkload {

    private static final String KIND = "retried-transfers";

    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            KIND, "Transfers that time out, and are sent again or not.", 3, List.of(), _ -> new RetriedTransfers());

    private static final String LOST = "lost transfers";
    private static final String DOUBLED = "doubled transfers";

    private static final String MOVE = "UPDATE {accounts} SET checking = checking - 1, savings = savings + 1";
    private static final String PLAIN = """
            WITH moved AS (
              %s
              RETURNING 1)
            INSERT INTO {ledger} SELECT ?::bigint FROM moved""".formatted(MOVE);
    private static final String WITH_KEY = """
            WITH fresh AS (
              INSERT INTO {keys} VALUES (?) ON CONFLICT DO NOTHING RETURNING id),
            moved AS (
              %s
              FROM fresh RETURNING fresh.id)
            INSERT INTO {ledger} SELECT id FROM moved""".formatted(MOVE);
    private static final String AGAIN = "-- after a time-out: send it again";

    static final Variant RETRY = Variant.wrong("retry", "a plain retry", List.of(DOUBLED), Variant.sql(PLAIN, AGAIN));
    static final Variant NO_RETRY =
            Variant.wrong("no-retry", "no retry", List.of(LOST), Variant.sql(PLAIN, "-- after a time-out: give up"));
    static final Variant KEYED = Variant.right("idempotency-key", "an idempotency key", Variant.sql(WITH_KEY, AGAIN));

    /** Each time-out leaves a backend behind. With this many in a row, a client waits for the end of the fault. */
    private static final int MOST_ABANDONED = 5;

    private static final Map<String, String> SQL = Map.of(
            "create",
            """
            CREATE TABLE {accounts} AS SELECT 0::bigint AS checking, 0::bigint AS savings;
            CREATE TABLE {ledger} (transfer bigint NOT NULL);
            CREATE TABLE {keys} (id bigint PRIMARY KEY)""",
            "connect",
            "SELECT 1",
            "attempt",
            PLAIN,
            KEYED.name() + "/attempt",
            WITH_KEY,
            TableStall.LOCK,
            "BEGIN; LOCK TABLE {accounts} IN EXCLUSIVE MODE",
            TableStall.UNLOCK,
            "COMMIT",
            "end-backends",
            """
            SELECT count(pg_terminate_backend(pid)) FROM pg_locks JOIN pg_stat_activity USING (pid)
            WHERE relation = '{accounts}'::regclass AND NOT granted AND datname = current_database()
              AND application_name = current_setting('application_name')""",
            // The lock waits for the backends whose clients have left.
            "final-read",
            "BEGIN; LOCK TABLE {accounts} IN EXCLUSIVE MODE; SELECT string_agg(transfer::text, ' ') FROM {ledger}; COMMIT");

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public List<Variant> variants() {
        return List.of(RETRY, NO_RETRY, KEYED);
    }

    @Override
    public String anomaly() {
        return "lost or doubled transfers";
    }

    @Override
    public Set<String> writes() {
        return Set.of("attempt");
    }

    @Override
    public Optional<String> provocation() {
        return Optional.of(
                "another connection locks the accounts, and ends the first of Muster's backends that wait for them");
    }

    @Override
    public Map<String, Binding> bindings() {
        return Map.of(StoreKind.POSTGRES.id(), Binding.of(SQL));
    }

    @Override
    public void setUp(ProgramContext context) throws InterruptedException {
        try (Caller caller = context.connect(context.clients(), context.leader())) {
            caller.require("create");
        }
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        Member primary = context.leader();
        AtomicLong timeOuts = new AtomicLong();
        List<ProgramContext.Task> tasks = context.eachClient(
                client -> () -> transfers(context, client, context.connect(client, primary), timeOuts));
        tasks.add(() -> TableStall.run(context, primary, (locker, locked) -> {
            long before = timeOuts.get();
            context.waitWhile(() -> locked.getAsBoolean() && timeOuts.get() == before);
            locker.require("end-backends");
        }));
        context.parallel(tasks);
        context.connect(context.clients(), context.leader()).require("final-read");
    }

    private static void transfers(ProgramContext context, int client, Caller caller, AtomicLong timeOuts)
            throws InterruptedException {
        caller.require("connect");
        int failures = 0;
        while (context.running()) {
            OpenOperation transfer = context.begin(client, "transfer");
            Outcome outcome;
            do {
                outcome = caller.under(transfer).call("attempt", transfer.id()).outcome();
                failures = outcome.acknowledged() ? 0 : failures + 1;
                timeOuts.addAndGet(outcome instanceof Outcome.Unknown ? 1 : 0);
                if (failures >= MOST_ABANDONED) {
                    Thread.sleep(QuantityFormat.DEADLINE_LIMIT);
                    context.waitWhile(() -> context.provocation().isPresent());
                }
            } while (!outcome.acknowledged() && !context.variant().equals(NO_RETRY) && context.running());
            transfer.end(outcome);
            context.pace();
        }
    }

    @Override
    public VariantResult judge(VariantHistory history) {
        VariantResult.Builder result = history.result();
        Optional<String> ledger = history.last("final-read");
        if (ledger.isEmpty()) {
            return result.undecided("the ledger was not read at the end");
        }
        Map<String, Long> rows = Arrays.stream(ledger.get().split(" ", -1))
                .collect(Collectors.groupingBy(id -> id, Collectors.counting()));
        ToLongFunction<Operation> applied = transfer -> rows.getOrDefault(Long.toString(transfer.id()), 0L);
        List<Operation> transfers = history.of("transfer");
        List<Operation> never = transfers.stream()
                .filter(transfer -> applied.applyAsLong(transfer) == 0)
                .toList();
        List<Operation> doubled = transfers.stream()
                .filter(transfer -> applied.applyAsLong(transfer) > 1)
                .toList();
        // A client that still retried when the run ended has not lost its transfer.
        List<Operation> lost = never.stream()
                .filter(transfer ->
                        transfer.outcome().acknowledged() || history.variant().equals(NO_RETRY))
                .toList();
        List<Operation> timedOut = transfers.stream()
                .filter(transfer -> history.parts(transfer).stream().anyMatch(Operation::failed))
                .toList();
        Stream.of(doubled, lost, timedOut)
                .flatMap(List::stream)
                .findFirst()
                .ifPresent(transfer -> show(history, result, transfer, applied.applyAsLong(transfer)));
        if (!doubled.isEmpty()) {
            result.instanceOf(DOUBLED, "A transfer is applied at most once, however often it is sent.");
        } else if (!lost.isEmpty()) {
            result.instanceOf(LOST, "A transfer that a client wants is applied at least once.");
        }
        return result.figure("transfers", transfers.size())
                .figure("with a time-out", timedOut.size())
                .figure("applied 0 times", never.size())
                .figure("applied once", transfers.size() - never.size() - doubled.size())
                .figure(
                        "applied twice",
                        doubled.stream()
                                .filter(transfer -> applied.applyAsLong(transfer) == 2)
                                .count())
                .figure(
                        "applied more often",
                        doubled.stream()
                                .filter(transfer -> applied.applyAsLong(transfer) > 2)
                                .count())
                .figure("effect", effect(!lost.isEmpty(), !doubled.isEmpty()))
                .undecidedIf(timedOut.isEmpty(), "no transfer timed out; the fault must outlast the deadline")
                .anomaly(LOST, lost.size())
                .anomaly(DOUBLED, doubled.size())
                .build(summary(lost.size(), doubled.size(), timedOut.size()));
    }

    private static String effect(boolean lost, boolean doubled) {
        if (lost) {
            return doubled ? "no guarantee" : "at most once";
        }
        return doubled ? "at least once" : "effectively once";
    }

    private static String summary(int lost, int doubled, int timedOut) {
        if (doubled > 0) {
            return "PostgreSQL applied %s more than once".formatted(Quantities.count(doubled, "transfer"));
        }
        return lost > 0
                ? "PostgreSQL never applied %s".formatted(Quantities.count(lost, "transfer"))
                : "each was applied once, although %s timed out".formatted(Quantities.grouped(timedOut));
    }

    private static void show(VariantHistory history, VariantResult.Builder result, Operation transfer, long applied) {
        history.of(TableStall.STALL).stream()
                .filter(stall -> stall.sentNanos() < transfer.doneNanos() && stall.doneNanos() > transfer.sentNanos())
                .findFirst()
                .ifPresent(stall -> {
                    result.show(stall, "fault", "locks the accounts");
                    history.part(stall, "end-backends")
                            .ifPresent(op -> result.show(op, "fault", "ends the backends that wait so far"));
                    history.part(stall, TableStall.UNLOCK)
                            .ifPresent(op -> result.show(op, "fault", "unlocks; the backends that still wait commit"));
                });
        List<Operation> attempts = history.parts(transfer);
        for (Operation attempt : attempts) {
            result.show(
                    attempt,
                    "sends transfer %d%s: %s"
                            .formatted(
                                    transfer.id(),
                                    attempt.id() == attempts.getFirst().id() ? "" : " again",
                                    attempt.outcome().acknowledged()
                                            ? "acknowledged"
                                            : attempt.failed() ? "no answer" : "refused"));
        }
        result.conclude("the ledger has %s of transfer %d".formatted(Quantities.count(applied, "row"), transfer.id()));
    }
}
