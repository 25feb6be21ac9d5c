package muster.workloads.mistake;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.check.Quantities;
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
import muster.engine.workload.WorkloadDefinition;

/**
 * Transactions that read, think and write, under each isolation level. Each client has rows of its own; the fault sends all of them to the same.
 *
 * <p>An {@code increment} reads a counter and writes it back one higher: each commit that the final counters lack is a lost update. An
 * {@code on-call} transaction takes one of two doctors off call if both are on, and back if he or she is off. That repairs a write skew soon,
 * so the final state proves nothing: the check counts the committed transactions that saw nobody on call.
 */
public record IsolationLevels() implements ComparedWorkload {

    private static final String KIND = "isolation-levels";
    private static final int MOST_CLIENTS = 8;

    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            KIND,
            "Transactions that read and then write, under each isolation level.",
            MOST_CLIENTS,
            List.of(),
            _ -> new IsolationLevels());

    private static final String LOST_UPDATES = "lost updates";
    private static final String WRITE_SKEWS = "write skews";

    private static final String LOCK = " FOR UPDATE";

    static final Variant READ_COMMITTED = Variant.wrong(
            "read-committed", "READ COMMITTED", List.of(LOST_UPDATES, WRITE_SKEWS), code("READ COMMITTED", ""));
    static final Variant REPEATABLE_READ =
            Variant.wrong("repeatable-read", "REPEATABLE READ", List.of(WRITE_SKEWS), difference("REPEATABLE READ"));
    static final Variant SERIALIZABLE = Variant.right("serializable", "SERIALIZABLE", difference("SERIALIZABLE"));
    static final Variant FOR_UPDATE = Variant.right("for-update", "FOR UPDATE", code("READ COMMITTED", LOCK));

    private static final Duration THINKING = Duration.ofMillis(30);

    /** The counter and the shift that all clients use during the fault. */
    private static final String SHARED = "0";

    /** The state of a shift has one letter for each doctor: {@code t} for on call. */
    private static final String BOTH = "tt";

    private static final String NOBODY = "ff";

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public List<Variant> variants() {
        return List.of(READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE, FOR_UPDATE);
    }

    @Override
    public String anomaly() {
        return "lost updates or write skews";
    }

    @Override
    public Set<String> writes() {
        return Set.of("write-counter", "write-shift");
    }

    @Override
    public Optional<String> provocation() {
        return Optional.of("all clients work on the same rows");
    }

    @Override
    public Map<String, Binding> bindings() {
        return Map.of(
                StoreKind.POSTGRES.id(), (variant, function, values) -> new Request(sql(variant, function), values));
    }

    private static String sql(Variant variant, String function) {
        boolean locks = variant.equals(FOR_UPDATE);
        return sql(locks ? READ_COMMITTED.title() : variant.title(), locks ? LOCK : "", function);
    }

    private static String code(String level, String lock) {
        return Variant.sql(
                "-- add one to a counter",
                sql(level, lock, "read-counter") + ";",
                sql(level, lock, "write-counter"),
                "-- go off call, if both doctors are on",
                sql(level, lock, "read-shift") + ";",
                sql(level, lock, "write-shift"));
    }

    private static String difference(String level) {
        return begin(level) + "  -- then as in read-committed";
    }

    private static String begin(String level) {
        return "BEGIN ISOLATION LEVEL %s;".formatted(level);
    }

    private static String sql(String level, String lock, String function) {
        String begin = begin(level) + "\n";
        return switch (function) {
            case "create" -> """
                CREATE TABLE {counters} (id integer PRIMARY KEY, value bigint NOT NULL);
                CREATE TABLE {doctors} (shift integer, doctor integer, on_call boolean NOT NULL, PRIMARY KEY (shift, doctor));
                INSERT INTO {counters} SELECT generate_series(0, %1$d), 0;
                INSERT INTO {doctors} SELECT shift, doctor, true FROM generate_series(0, %1$d) shift, generate_series(0, 1) doctor""".formatted(MOST_CLIENTS);
            case "read-counter" -> begin + "SELECT value FROM {counters} WHERE id = ?" + lock;
            case "write-counter" -> "UPDATE {counters} SET value = ? WHERE id = ?; COMMIT";
            case "read-shift" ->
                begin + "SELECT string_agg(left(on_call::text, 1), '' ORDER BY doctor)"
                        + " FROM\n(SELECT * FROM {doctors} WHERE shift = ? ORDER BY doctor%s) shift".formatted(lock);
            case "write-shift" -> "UPDATE {doctors} SET on_call = ? WHERE shift = ? AND doctor = ?; COMMIT";
            case "connect" -> "SELECT 1";
            case "commit" -> "COMMIT";
            case "rollback" -> "ROLLBACK";
            case "final-read" -> "SELECT sum(value) FROM {counters}";
            default -> throw new IllegalArgumentException(function);
        };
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
        context.parallel(context.eachClient(client -> () -> {
            Caller connection = context.connect(client, primary);
            connection.require("connect");
            while (context.running()) {
                String rows = context.provocation().isPresent() ? SHARED : Integer.toString(client + 1);
                boolean increments = ThreadLocalRandom.current().nextInt(3) == 0;
                OpenOperation transaction = context.begin(client, increments ? "increment" : "on-call", rows);
                Caller caller = connection.under(transaction);
                Operation last = increments ? increment(caller, rows) : onCall(caller, rows, client % 2);
                if (last.outcome() instanceof Outcome.Refused) {
                    caller.call("rollback");
                }
                transaction.end(last.outcome());
                context.pace();
            }
        }));
        context.connect(context.clients(), context.leader()).require("final-read");
    }

    private static Operation increment(Caller caller, String counter) throws InterruptedException {
        Operation read = caller.call("read-counter", counter);
        if (read.result().isEmpty()) {
            return read;
        }
        Thread.sleep(THINKING);
        return caller.call("write-counter", Long.parseLong(read.result().get()) + 1, counter);
    }

    private static Operation onCall(Caller caller, String shift, int doctor) throws InterruptedException {
        Operation read = caller.call("read-shift", shift);
        if (read.result().isEmpty()) {
            return read;
        }
        String seen = read.result().get();
        if (seen.equals(BOTH)) {
            Thread.sleep(THINKING);
            return caller.call("write-shift", false, shift, doctor);
        }
        return seen.charAt(doctor) == 'f' ? caller.call("write-shift", true, shift, doctor) : caller.call("commit");
    }

    @Override
    public VariantResult judge(VariantHistory history) {
        VariantResult.Builder result = history.result();
        Optional<String> sum = history.last("final-read");
        if (sum.isEmpty()) {
            return result.undecided("the counters were not read at the end");
        }
        // A commit with an unknown outcome can only raise the sum, so this count is a lower bound.
        long lost = Math.max(0, history.acknowledged("increment").size() - Long.parseLong(sum.get()));
        List<Operation> skews = history.acknowledged("on-call").stream()
                .filter(transaction -> seen(history, transaction).equals(NOBODY))
                .toList();
        List<Operation> contended = Stream.concat(history.of("increment").stream(), history.of("on-call").stream())
                .filter(transaction -> SHARED.equals(transaction.argument()))
                .toList();
        List<Operation> aborted = contended.stream()
                .filter(transaction -> transaction.refused(RefusalCode.CONFLICT))
                .toList();
        if (lost > 0) {
            showLostUpdate(history, result);
        }
        if (!skews.isEmpty()) {
            showWriteSkew(history, result, skews.getFirst());
        } else if (lost == 0) {
            showPrevention(history, result, contended, aborted);
        }
        String share = "%d %%".formatted(Math.round(100.0 * aborted.size() / Math.max(1, contended.size())));
        return result.figure(LOST_UPDATES, lost)
                .figure(WRITE_SKEWS, skews.size())
                .figure("aborted", share)
                .figure("transactions", contended.size())
                .undecidedIf(
                        overlapping(contended, (_, _) -> true).isEmpty(),
                        "no two transactions overlapped on the same rows")
                .anomaly(LOST_UPDATES, lost)
                .anomaly(WRITE_SKEWS, skews.size())
                .build(
                        lost > 0 || !skews.isEmpty()
                                ? "PostgreSQL lost %s and let %s see a write skew"
                                        .formatted(
                                                Quantities.count(lost, "committed update"),
                                                Quantities.count(skews.size(), "transaction"))
                                : "no update was lost and no write skew appeared, and %s of the transactions were aborted"
                                        .formatted(share));
    }

    /** Returns the first two transactions of one function that ran at the same time and meet a condition. */
    private static List<Operation> overlapping(List<Operation> transactions, BiPredicate<Operation, Operation> wanted) {
        for (int i = 0; i < transactions.size(); i++) {
            Operation first = transactions.get(i);
            for (int j = i + 1; j < transactions.size() && transactions.get(j).sentNanos() < first.doneNanos(); j++) {
                Operation second = transactions.get(j);
                if (first.name().equals(second.name())
                        && Objects.equals(first.argument(), second.argument())
                        && wanted.test(first, second)) {
                    return List.of(first, second);
                }
            }
        }
        return List.of();
    }

    private static void showLostUpdate(VariantHistory history, VariantResult.Builder result) {
        List<Operation> pair = overlapping(
                history.acknowledged("increment"),
                (one, other) -> seen(history, one).equals(seen(history, other)));
        pair.forEach(transaction -> show(history, result, transaction));
        if (!pair.isEmpty()) {
            result.conclude("two increments committed, and the counter rose by one")
                    .instanceOf(LOST_UPDATES, "Each committed increment raises the counter by one.");
        }
    }

    private static void showWriteSkew(VariantHistory history, VariantResult.Builder result, Operation witness) {
        List<Operation> leaving = history.acknowledged("on-call").stream()
                .filter(transaction -> transaction.sentNanos() < witness.doneNanos()
                        && seen(history, transaction).equals(BOTH))
                .toList();
        overlapping(leaving, (one, other) -> one.client() % 2 != other.client() % 2)
                .forEach(transaction -> show(history, result, transaction));
        history.part(witness, "read-shift").ifPresent(read -> result.show(read, "reads: nobody is on call"));
        result.conclude("each transaction kept the rule, and together they broke it")
                .instanceOf(WRITE_SKEWS, "At least one of the two doctors is on call.");
    }

    private static void showPrevention(
            VariantHistory history, VariantResult.Builder result, List<Operation> contended, List<Operation> aborted) {
        overlapping(
                        contended,
                        (one, other) -> one.name().equals("increment")
                                && one.outcome().acknowledged()
                                && (aborted.isEmpty() || aborted.contains(other)))
                .forEach(transaction -> show(history, result, transaction));
    }

    private static void show(VariantHistory history, VariantResult.Builder result, Operation transaction) {
        String end = transaction.outcome().acknowledged()
                ? "and commits"
                : transaction.failed() ? "and gets no answer" : "and is aborted";
        for (Operation op : history.parts(transaction)) {
            switch (op.name()) {
                case "read-counter" -> result.show(op, "reads " + op.result().orElse("nothing"));
                case "write-counter" ->
                    result.show(op, "writes %d %s".formatted(Long.parseLong(seen(history, transaction)) + 1, end));
                case "read-shift" -> result.show(op, "reads: both doctors are on call");
                case "write-shift" -> result.show(op, "takes doctor %d off call %s".formatted(op.client() % 2, end));
                default -> {}
            }
        }
    }

    /** Returns what a transaction read at its start. */
    private static String seen(VariantHistory history, Operation transaction) {
        return history.parts(transaction).stream()
                .findFirst()
                .flatMap(Operation::result)
                .orElse("");
    }
}
