package muster.workloads.mistake;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.RefusalCode;
import muster.engine.check.Quantities;
import muster.engine.cluster.Request;
import muster.engine.member.StoreKind;
import muster.engine.shape.Field;
import muster.engine.shape.IntegerShape;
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
 * Clients take a lock with a lease, read a counter, and write it back one higher. The fault pauses a holder between its read and its write
 * until its lease has expired.
 *
 * <p>A value is {@code COUNT/UPDATE}: the id of the update makes it unique, so that the check can follow the final value back through the
 * reads. An acknowledged update that is not on that chain was overwritten by a client that had not seen it.
 *
 * @param leaseSeconds the time to live of a lock. No client renews it
 */
public record LeaseLock(int leaseSeconds) implements ComparedWorkload {

    private static final String KIND = "lease-lock";
    private static final Field<Integer> LEASE = new Field<>(
            "lease-seconds",
            "Time to live of the lock (default: 2, the least that etcd grants with its stock timers).",
            new IntegerShape(1, 15),
            Optional.of(2));

    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            KIND,
            "Clients add to a counter under a lock with a lease.",
            8,
            List.of(LEASE),
            values -> new LeaseLock(values.get(LEASE)));

    private static final String ANOMALY = "lost updates";

    static final Variant LEASE_ONLY = Variant.wrong("lease-only", "a lease alone", List.of(ANOMALY), """
            lock(lease)
            value = get(counter)
            put(counter, value + 1)
            """);
    static final Variant FENCED = Variant.right("fencing-token", "a fencing token", """
            token = lock(lease).create_revision
            value = get(counter)
            txn if create_revision(lock) = token
                then put(counter, value + 1)
            """);

    private static final String START = "0/0";
    private static final Duration WORK = Duration.ofMillis(50);

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public List<Variant> variants() {
        return List.of(LEASE_ONLY, FENCED);
    }

    @Override
    public String anomaly() {
        return ANOMALY;
    }

    @Override
    public Set<String> writes() {
        return Set.of("write");
    }

    @Override
    public Optional<String> provocation() {
        return Optional.of("the holder of the lock is paused between its read and its write");
    }

    @Override
    public Map<String, Binding> bindings() {
        return Map.of(StoreKind.ETCD.id(), LeaseLock::etcd);
    }

    private static Request etcd(Variant variant, String function, List<String> values) {
        return switch (function) {
            case "grant" -> new Request("lease-grant", values);
            case "lock" -> new Request("create", List.of("lock", values.getFirst()));
            case "unlock" -> new Request("lease-revoke", values);
            case "read", "final-read" -> new Request("get", List.of("counter"));
            case "reset" -> new Request("put", List.of("counter", START));
            case "write" ->
                variant.wrong()
                        ? new Request("put", List.of("counter", values.getFirst()))
                        : new Request(
                                "put-if-created", List.of("counter", values.getFirst(), "lock", values.getLast()));
            default -> throw new IllegalArgumentException(function);
        };
    }

    @Override
    public void setUp(ProgramContext context) throws InterruptedException {
        try (Caller caller = context.connect(context.clients(), context.leader())) {
            caller.require("reset");
        }
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        AtomicInteger paused = new AtomicInteger();
        context.parallel(context.eachClient(client -> () -> {
            Caller caller = context.connect(
                    client, context.members().get(client % context.members().size()));
            // The first call also connects.
            caller.require("read");
            while (context.running()) {
                update(context, client, caller, paused);
                context.pace();
            }
        }));
        context.connect(context.clients(), context.leader()).require("final-read");
    }

    /** @param paused the number of the last fault that has found its holder */
    private void update(ProgramContext context, int client, Caller connection, AtomicInteger paused)
            throws InterruptedException {
        OpenOperation update = context.begin(client, "update");
        Caller caller = connection.under(update);
        Operation last = caller.call("grant", leaseSeconds);
        Optional<String> lease = last.result();
        if (lease.isPresent()) {
            last = caller.call("lock", lease.get());
            if (last.result().isPresent()) {
                String token = last.result().get();
                last = caller.call("read");
                if (last.result().isPresent()) {
                    work(context, update, paused);
                    last = caller.call("write", "%d/%d".formatted(count(last) + 1, update.id()), token);
                }
            }
            caller.call("unlock", lease.get());
        }
        update.end(last.outcome());
    }

    private static void work(ProgramContext context, OpenOperation update, AtomicInteger paused)
            throws InterruptedException {
        Optional<ProgramContext.Provocation> fault =
                context.provocation().filter(open -> paused.getAndSet(open.number()) != open.number());
        if (fault.isEmpty()) {
            Thread.sleep(WORK);
            return;
        }
        OpenOperation pause = update.begin("pause");
        Thread.sleep(fault.get().length());
        pause.succeed("resumed");
    }

    @Override
    public VariantResult judge(VariantHistory history) {
        Optional<String> end = history.last("final-read");
        VariantResult.Builder result = history.result();
        if (end.isEmpty()) {
            return result.undecided("the counter was not read at the end");
        }
        Map<String, Operation> byValue = new HashMap<>();
        history.of("update")
                .forEach(update ->
                        history.part(update, "write").ifPresent(write -> byValue.put(written(write), update)));
        Set<Operation> kept = new HashSet<>();
        Operation newest = byValue.get(end.get());
        while (newest != null && kept.add(newest)) {
            newest = history.part(newest, "read")
                    .flatMap(Operation::result)
                    .map(byValue::get)
                    .orElse(null);
        }
        List<Operation> acknowledged = history.of("update").stream()
                .filter(update -> history.part(update, "write")
                        .filter(write -> write.outcome().acknowledged())
                        .isPresent())
                .toList();
        List<Operation> lost =
                acknowledged.stream().filter(update -> !kept.contains(update)).toList();
        long rejected = history.of("write").stream().filter(LeaseLock::fenced).count();
        Optional<Operation> holder = history.of("update").stream()
                .filter(update -> history.part(update, "pause").isPresent())
                .findFirst();
        List<Operation> meanwhile = holder.flatMap(update -> history.part(update, "pause"))
                .map(pause -> acknowledged.stream()
                        .filter(update ->
                                update.sentNanos() > pause.sentNanos() && update.doneNanos() < pause.doneNanos())
                        .toList())
                .orElse(List.of());
        holder.ifPresent(update -> show(history, result, update, meanwhile, lost));
        if (!lost.isEmpty()) {
            result.instanceOf(ANOMALY, "Only the current holder of the lock may write.");
        }
        return result.figure("acknowledged updates", acknowledged.size())
                .figure("counter at the end", count(end.get()))
                .figure("updates lost", lost.size())
                .figure("late writes rejected", rejected)
                .undecidedIf(holder.isEmpty(), "no holder was paused")
                .undecidedIf(
                        meanwhile.isEmpty(),
                        "no other client got the lock during the pause; make it outlast the lease with --hold")
                .anomaly(ANOMALY, lost.size())
                .build(
                        lost.isEmpty()
                                ? "etcd rejected %s and no update was lost"
                                        .formatted(Quantities.count(rejected, "late write"))
                                : "a paused holder of the lock erased %s"
                                        .formatted(Quantities.count(lost.size(), "acknowledged update")));
    }

    private static void show(
            VariantHistory history,
            VariantResult.Builder result,
            Operation holder,
            List<Operation> meanwhile,
            List<Operation> lost) {
        history.part(holder, "lock")
                .ifPresent(op -> result.show(
                        op, "takes the lock at revision " + op.result().orElse("?")));
        history.part(holder, "read").ifPresent(op -> result.show(op, "reads " + count(op)));
        history.part(holder, "pause").ifPresent(op -> result.show(op, "is paused; its lease expires"));
        if (!meanwhile.isEmpty()) {
            history.part(meanwhile.getFirst(), "lock")
                    .ifPresent(op -> result.show(
                            op, "takes the lock at revision " + op.result().orElse("?")));
            Stream.of(meanwhile.getFirst(), meanwhile.getLast())
                    .distinct()
                    .forEach(update -> history.part(update, "write")
                            .ifPresent(op -> result.show(
                                    op,
                                    "writes %d: acknowledged%s"
                                            .formatted(
                                                    count(written(op)),
                                                    lost.contains(update) ? ", and later lost" : ""))));
        }
        history.part(holder, "write")
                .ifPresent(op -> result.show(
                        op,
                        "resumes and writes %d: %s"
                                .formatted(
                                        count(written(op)),
                                        op.outcome().acknowledged()
                                                ? "accepted"
                                                : fenced(op) ? "rejected, its token is stale" : "no answer")));
    }

    private static boolean fenced(Operation write) {
        return write.refused(RefusalCode.PRECONDITION_FAILED);
    }

    private static String written(Operation write) {
        return Objects.requireNonNull(write.argument()).split(" ", -1)[0];
    }

    private static long count(Operation read) {
        return count(read.result().orElse(START));
    }

    private static long count(String value) {
        return Long.parseLong(value.split("/", -1)[0]);
    }
}
