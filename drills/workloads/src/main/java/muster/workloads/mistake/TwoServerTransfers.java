package muster.workloads.mistake;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.RefusalCode;
import muster.engine.error.ClusterException;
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
 * A coordinator moves money from an account on one primary to an account on another. The fault kills it within a transfer; a successor
 * recovers from what the servers have stored. Meanwhile one observer writes to the credited row, and another adds up both servers.
 *
 * <p>Some transfers go to a closed account, which makes two-phase commit roll back, and the saga compensate.
 */
public record TwoServerTransfers() implements ComparedWorkload {

    private static final String KIND = "two-server-transfers";

    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            KIND,
            "Transfers between two primaries, by two-phase commit and by a saga.",
            1,
            List.of(),
            _ -> new TwoServerTransfers());

    private static final String BLOCKED = "blocked writes";

    private static final String DEATH = "-- the coordinator dies";

    static final Variant TWO_PHASE = Variant.wrong(
            "two-phase",
            "two-phase commit",
            List.of(BLOCKED),
            Variant.sql(
                    TransferCoordinator.code("A", "prepare-debit"),
                    TransferCoordinator.code("B", "prepare-credit"),
                    TransferCoordinator.code("A", "decide"),
                    DEATH,
                    TransferCoordinator.code("A, B", "commit-prepared")));
    static final Variant MID_COMMIT = Variant.wrong(
            "two-phase-mid-commit",
            "two-phase commit and a later death",
            List.of(BLOCKED),
            Variant.sql(
                    TransferCoordinator.code("A", "commit-prepared"),
                    DEATH,
                    TransferCoordinator.code("B", "commit-prepared")));
    static final Variant SAGA = Variant.right(
            "saga",
            "a saga",
            Variant.sql(
                    TransferCoordinator.code("A", "debit"),
                    DEATH,
                    TransferCoordinator.code("B", "credit"),
                    TransferCoordinator.code("A", "confirm"),
                    "-- or, if B refused:",
                    TransferCoordinator.code("A", "refund")));

    private static final Duration OBSERVE_EVERY = Duration.ofMillis(100);

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public List<Variant> variants() {
        return List.of(TWO_PHASE, MID_COMMIT, SAGA);
    }

    @Override
    public String anomaly() {
        return BLOCKED;
    }

    @Override
    public Optional<String> provocation() {
        return Optional.of("the coordinator dies within a transfer, and has no successor");
    }

    @Override
    public Map<String, Binding> bindings() {
        return Map.of(StoreKind.POSTGRES.id(), (_, function, values) -> TransferCoordinator.request(function, values));
    }

    @Override
    public void setUp(ProgramContext context) throws InterruptedException {
        for (Member primary : primaries(context)) {
            try (Caller caller = context.connect(0, primary)) {
                if (caller.require("prepared-limit").equals("0")) {
                    throw new ClusterException(WorkloadError.NO_PREPARED_TRANSACTIONS.with(primary.name()));
                }
                caller.require("create");
            }
        }
    }

    private static List<Member> primaries(ProgramContext context) throws InterruptedException {
        List<Member> primaries = new ArrayList<>();
        for (Member member : context.members()) {
            try (Caller caller = context.connect(0, member)) {
                if (caller.require("is-standby").equals("false")) {
                    primaries.add(member);
                }
            }
        }
        if (primaries.size() != 2) {
            throw new ClusterException(WorkloadError.TWO_PRIMARIES_NEEDED.with(KIND, primaries.size()));
        }
        return primaries;
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        List<Member> primaries = primaries(context);
        Caller prober = context.connect(1, primaries.getLast()).within(Caller.PATIENCE);
        List<Caller> readers =
                primaries.stream().map(primary -> context.connect(2, primary)).toList();
        context.parallel(List.of(
                new TransferCoordinator(context, primaries.getFirst(), primaries.getLast())::run,
                () -> observe(context, () -> prober.call("probe")),
                () -> observe(context, () -> sum(context, readers, "sum"))));
        prober.call("final-probe");
        sum(context, readers, "final-sum");
    }

    private static void observe(ProgramContext context, ProgramContext.Task look) throws InterruptedException {
        while (context.running()) {
            look.run();
            Thread.sleep(OBSERVE_EVERY);
        }
    }

    /** All balances start at 0, so that is the right sum. */
    private static void sum(ProgramContext context, List<Caller> servers, String function) throws InterruptedException {
        OpenOperation sum = context.begin(2, function);
        long total = 0;
        for (Caller server : servers) {
            total += Long.parseLong(server.under(sum).require("balance"));
        }
        sum.succeed(Long.toString(total));
    }

    @Override
    public VariantResult judge(VariantHistory history) {
        VariantResult.Builder result = history.result();
        Optional<String> sum = history.last("final-sum");
        if (sum.isEmpty()) {
            return result.undecided("the balances were not read at the end");
        }
        List<Operation> deaths = history.of("dead");
        // Only while no coordinator runs is a wait or a wrong sum more than the usual moment between two statements.
        Predicate<Operation> unattended = op -> deaths.stream()
                .anyMatch(dead -> op.sentNanos() >= dead.sentNanos() && op.doneNanos() <= dead.doneNanos());
        List<Operation> probes = history.of("probe").stream().filter(unattended).toList();
        List<Operation> blocked = probes.stream()
                .filter(probe -> probe.refused(RefusalCode.LOCK_TIMEOUT))
                .toList();
        List<Operation> wrong = history.acknowledged("sum").stream()
                .filter(unattended)
                .filter(op -> !balanced(op))
                .toList();
        // The first write that waits may have begun just before the death.
        Optional<Long> blockedFor = blocked.isEmpty()
                ? Optional.empty()
                : lasted(
                        history.of("probe").stream()
                                .filter(probe -> probe.refused(RefusalCode.LOCK_TIMEOUT)
                                        && probe.doneNanos() > deaths.getFirst().sentNanos())
                                .toList(),
                        history.acknowledged("probe"));
        Optional<Long> wrongFor = lasted(
                wrong,
                history.acknowledged("sum").stream()
                        .filter(TwoServerTransfers::balanced)
                        .toList());
        boolean staysBlocked =
                history.of("final-probe").stream().anyMatch(probe -> probe.refused(RefusalCode.LOCK_TIMEOUT));
        boolean staysWrong = !sum.get().equals("0");
        deaths.stream().findFirst().ifPresent(dead -> show(history, result, dead, probes, wrong));
        if (!blocked.isEmpty()) {
            result.instanceOf(BLOCKED, "A healthy server must not wait for a coordinator that is dead.");
        }
        String summary = "%s and the sum %s"
                .formatted(
                        blocked.isEmpty()
                                ? "no row was blocked"
                                : "a dead coordinator blocked a row for " + text(blocked, blockedFor),
                        wrong.isEmpty() ? "stayed right" : "was wrong for " + text(wrong, wrongFor));
        return result.figure("row blocked for", text(blocked, blockedFor))
                .figure("sum wrong for", text(wrong, wrongFor))
                .figure("row after recovery", staysBlocked ? "blocked" : "writable")
                .figure("sum after recovery", staysWrong ? "off by " + sum.get() : "right")
                .figure("transfers", history.of("transfer").size())
                .figure(
                        "rolled back or refunded",
                        history.acknowledged("refund").size()
                                + history.acknowledged("rollback-prepared").size())
                .undecidedIf(probes.isEmpty(), "no write was tried while the coordinator was dead")
                .anomaly(BLOCKED, blocked.size())
                .anomaly("rows that stayed blocked after recovery", staysBlocked ? 1 : 0)
                .anomaly("sums that stayed wrong after recovery", staysWrong ? 1 : 0)
                .build(
                        staysWrong
                                ? "the sum was still off by %s after recovery".formatted(sum.get())
                                : staysBlocked ? "a row was still blocked after recovery" : summary);
    }

    private static boolean balanced(Operation sum) {
        return sum.result().filter("0"::equals).isPresent();
    }

    /** Returns the time from the first bad observation to the end of the next good one; empty if either is missing. */
    private static Optional<Long> lasted(List<Operation> bad, List<Operation> good) {
        return bad.stream()
                .findFirst()
                .flatMap(first -> good.stream()
                        .filter(op -> op.sentNanos() > first.sentNanos())
                        .findFirst()
                        .map(op -> op.doneNanos() - first.sentNanos()));
    }

    private static String text(List<Operation> bad, Optional<Long> nanos) {
        // The observers look ten times a second, so more digits would say nothing.
        return bad.isEmpty()
                ? "0 s"
                : nanos.map(length -> String.format(Locale.ROOT, "%.1f s", length / 1e9))
                        .orElse("the rest of the run");
    }

    private static void show(
            VariantHistory history,
            VariantResult.Builder result,
            Operation dead,
            List<Operation> probes,
            List<Operation> wrong) {
        Stream<Operation> before =
                history.of("transfer").stream().filter(transfer -> Objects.equals(transfer.id(), dead.parent()));
        Stream<Operation> after = history.of("recover").stream()
                .filter(op -> op.sentNanos() >= dead.doneNanos())
                .limit(1);
        Stream.concat(before, after)
                .flatMap(parent -> history.parts(parent).stream())
                .forEach(op -> TransferCoordinator.describe(op)
                        .ifPresent(text -> result.show(
                                op, op.sentNanos() >= dead.doneNanos() ? "successor" : "coordinator", text)));
        probes.stream()
                .findFirst()
                .ifPresent(probe -> result.show(
                        probe,
                        "writer",
                        "updates the credited row: "
                                + (probe.refused(RefusalCode.LOCK_TIMEOUT)
                                        ? "blocked until its lock_timeout"
                                        : "not blocked")));
        wrong.stream()
                .findFirst()
                .ifPresent(sum -> result.show(
                        sum,
                        "reader",
                        "adds up both servers: off by " + sum.result().orElse("")));
    }
}
