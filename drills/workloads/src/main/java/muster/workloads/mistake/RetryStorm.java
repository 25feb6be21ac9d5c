package muster.workloads.mistake;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import muster.engine.call.CallCount;
import muster.engine.call.Interval;
import muster.engine.call.Operation;
import muster.engine.member.StoreKind;
import muster.engine.shape.Field;
import muster.engine.shape.QuantityFormat;
import muster.engine.workload.Binding;
import muster.engine.workload.Caller;
import muster.engine.workload.ComparedWorkload;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import muster.engine.workload.WorkloadDefinition;

/**
 * Requests arrive at a fixed rate, and wait in one queue for a small pool of connections. The fault stalls the pool for a moment. The server
 * still serves attempts whose clients have given up, so retries can keep it fully busy at no goodput long after the stall. That happens if
 * rate &lt; capacity &lt; rate × attempts.
 *
 * @param service how long each query takes
 */
public record RetryStorm(Duration service) implements ComparedWorkload {

    private static final String KIND = "retry-storm";
    private static final Field<Duration> SERVICE = new Field<>(
            "service-time",
            "How long each query takes (default: 100ms). The clients are the pool's connections.",
            QuantityFormat.lengthUpTo(Duration.ofMillis(500)),
            Optional.of(Duration.ofMillis(100)));

    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            KIND,
            "Requests with retries in front of a small connection pool.",
            8,
            List.of(SERVICE),
            values -> new RetryStorm(values.get(SERVICE)));

    private static final String ANOMALY = "requests that failed long after the fault";

    static final Variant RETRY = Variant.wrong("retry", "plain retries", List.of(ANOMALY), """
            outcome = attempt()
            for (retry = 0; retry < 3 && outcome == TIMEOUT; retry++)
                outcome = attempt()
            """);
    static final Variant BACK_OFF = Variant.wrong("back-off", "back-off alone", List.of(ANOMALY), """
            for (retry = 0; retry < 3 && outcome == TIMEOUT; retry++)
                sleep(random(200 ms << retry)); outcome = attempt()
            """);
    static final Variant BUDGET = Variant.right("budget", "a retry budget", """
            tokens = min(10, tokens + 0.1)    // once for each request
            for (retry = 0; retry < 3 && outcome == TIMEOUT && tokens >= 1; retry++)
                tokens -= 1; sleep(random(200 ms << retry)); outcome = attempt()
            """);
    static final Variant SHEDDING =
            Variant.right("shedding", "a bounded queue", "attempt(): if (queue.size >= 3 * pool.size) return REFUSED");
    static final Variant BREAKER = Variant.right("breaker", "a circuit breaker", """
            attempt(): if (timeOutsInRow >= 5 && now() < openUntil) return REFUSED
                       if (timeOutsInRow >= 5) openUntil = now() + 1 s    // one probe
            """);

    private static final long SECOND = 1_000_000_000;

    /** The run must watch this many times the length of the fault. The last of these parts decides. */
    private static final int WATCHED_PARTS = 3;

    /** With less spare capacity than this, even a backlog without retries takes longer than the run watches. */
    private static final double HEADROOM = 1.6;

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public List<Variant> variants() {
        return List.of(RETRY, BACK_OFF, BUDGET, SHEDDING, BREAKER);
    }

    @Override
    public String anomaly() {
        return ANOMALY;
    }

    @Override
    public Optional<String> provocation() {
        return Optional.of("another connection locks the table that all queries read");
    }

    @Override
    public Map<String, Binding> bindings() {
        return Map.of(
                StoreKind.POSTGRES.id(),
                Binding.of(Map.of(
                        "create",
                        "CREATE TABLE {items} AS SELECT 1 AS id",
                        "connect",
                        "SELECT 1",
                        "query",
                        "SELECT id, pg_sleep(%d / 1000.0) FROM {items}".formatted(service.toMillis()),
                        TableStall.LOCK,
                        "BEGIN; LOCK TABLE {items} IN ACCESS EXCLUSIVE MODE",
                        TableStall.UNLOCK,
                        "COMMIT")));
    }

    @Override
    public void setUp(ProgramContext context) throws InterruptedException {
        try (Caller caller = context.connect(context.clients(), context.leader())) {
            caller.require("create");
        }
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        new RetryingService(context).run();
    }

    @Override
    public VariantResult judge(VariantHistory history) {
        VariantResult.Builder result = history.result();
        List<Operation> requests = history.of("request");
        Optional<Interval> fault = history.evidence().disturbance();
        if (requests.isEmpty() || fault.isEmpty()) {
            return result.undecided("the server never stalled");
        }
        long over = fault.get().toNanos();
        long end = requests.getLast().sentNanos();
        result.goodput(goodput(requests, fault.get().fromNanos()));
        if (end - over < WATCHED_PARTS * (over - fault.get().fromNanos())) {
            return result.undecided("the run was too short; it must go on for three times the length of the fault");
        }
        // The end of the run cuts short the requests of its last second.
        List<Operation> late = requests.stream()
                .filter(request -> request.sentNanos() >= end - SECOND - (end - over) / WATCHED_PARTS
                        && request.sentNanos() < end - SECOND)
                .toList();
        long failed = late.stream()
                .filter(request -> !request.outcome().acknowledged())
                .count();
        List<Operation> served = history.acknowledged("query").stream()
                .filter(query -> query.sentNanos() >= over)
                .toList();
        double capacity = served.stream().mapToInt(Operation::client).distinct().count()
                * (double) SECOND
                / served.stream().mapToLong(Operation::latencyNanos).average().orElse(1);
        double rate = (requests.size() - 1.0)
                * SECOND
                / Math.max(1, end - requests.getFirst().sentNanos());
        // A stall of the machine fails requests for a moment; an outage that lasts fails some in every part.
        boolean steady = new CallCount(late.size(), failed).steady();
        boolean lasts =
                !steady
                        && IntStream.range(0, WATCHED_PARTS)
                                .allMatch(part -> late
                                        .subList(
                                                late.size() * part / WATCHED_PARTS,
                                                late.size() * (part + 1) / WATCHED_PARTS)
                                        .stream()
                                        .anyMatch(request -> !request.outcome().acknowledged()));
        Optional<Long> back = steady ? recovery(requests, over, end - SECOND) : Optional.empty();
        result.figure("goodput back after", back.map(RetryStorm::seconds).orElse("> " + seconds(end - over)))
                .figure("answered at the end", percent(late.size() - failed, late.size()))
                .figure(
                        "attempts a request",
                        String.format(
                                Locale.ROOT,
                                "%.1f",
                                (double) history.of("attempt").size() / requests.size()))
                .figure("queries for nobody", percent(wasted(history, served), served.size()))
                .figure("capacity a second", Math.round(capacity));
        show(history, result, over, lasts);
        if (capacity < rate * HEADROOM && lasts) {
            return result.undecided(
                    "the pool served only %.0f queries a second, too few for %.0f requests even without retries"
                            .formatted(capacity, rate));
        }
        return result.undecidedIf(
                        back.isEmpty(),
                        "%d of the last %d requests failed, too many for a recovery and too few for a lasting outage"
                                .formatted(failed, late.size()))
                .undecidedIf(
                        history.of("attempt").stream()
                                .allMatch(attempt -> attempt.outcome().acknowledged()),
                        "no attempt failed; the fault must outlast the deadline")
                .anomaly(ANOMALY, lasts ? failed : 0)
                .build(back.map(nanos -> "goodput was back %s after the stall".formatted(seconds(nanos)))
                        .orElse("a stall of %s became an outage that had not ended %s later"
                                .formatted(seconds(over - fault.get().fromNanos()), seconds(end - over))));
    }

    /**
     * Returns the time from the end of the fault until the first request from which on ten in a row were answered, and the rest of the run
     * was steady; empty if there is none.
     */
    private static Optional<Long> recovery(List<Operation> requests, long over, long until) {
        List<Operation> after = requests.stream()
                .filter(request -> request.sentNanos() >= over && request.sentNanos() < until)
                .toList();
        Optional<Long> earliest = Optional.empty();
        int inARow = 0;
        long failed = 0;
        for (int i = after.size() - 1; i >= 0; i--) {
            boolean answered = after.get(i).outcome().acknowledged();
            inARow = answered ? inARow + 1 : 0;
            failed += answered ? 0 : 1;
            if (inARow >= 10 && new CallCount(after.size() - i, failed).steady()) {
                earliest = Optional.of(after.get(i).doneNanos() - over);
            }
        }
        return earliest;
    }

    private static long wasted(VariantHistory history, List<Operation> served) {
        Set<Long> awaited =
                history.acknowledged("attempt").stream().map(Operation::id).collect(Collectors.toSet());
        return served.stream()
                .filter(query -> !awaited.contains(query.parent()))
                .count();
    }

    private static List<VariantResult.Goodput> goodput(List<Operation> requests, long zeroNanos) {
        Map<Long, Long> offered = requests.stream()
                .collect(Collectors.groupingBy(
                        op -> Math.floorDiv(op.sentNanos() - zeroNanos, SECOND), Collectors.counting()));
        Map<Long, Long> answered = requests.stream()
                .filter(op -> op.outcome().acknowledged())
                .collect(Collectors.groupingBy(
                        op -> Math.floorDiv(op.doneNanos() - zeroNanos, SECOND), Collectors.counting()));
        // The first and the last second are not whole.
        return LongStream.range(Collections.min(offered.keySet()) + 1, Collections.max(offered.keySet()))
                .mapToObj(second -> new VariantResult.Goodput(
                        second, offered.getOrDefault(second, 0L), answered.getOrDefault(second, 0L)))
                .toList();
    }

    /** Shows the first request after the fault that fared as the variant did in the end. */
    private static void show(VariantHistory history, VariantResult.Builder result, long over, boolean lasts) {
        history.of(TableStall.STALL).stream()
                .findFirst()
                .ifPresent(
                        stall -> result.show(stall, "fault", "stalls the server for " + seconds(stall.latencyNanos())));
        history.of("request").stream()
                .filter(request ->
                        request.sentNanos() >= over && request.outcome().acknowledged() != lasts)
                .findFirst()
                .ifPresent(request -> {
                    int number = 0;
                    for (Operation attempt : history.parts(request)) {
                        String name = "attempt " + ++number;
                        boolean awaited = attempt.outcome().acknowledged();
                        result.show(
                                attempt,
                                "client",
                                "sends %s: %s"
                                        .formatted(
                                                name,
                                                awaited
                                                        ? "answered"
                                                        : attempt.failed() ? "it times out" : "refused at once"));
                        history.part(attempt, "query")
                                .filter(_ -> !awaited)
                                .ifPresent(
                                        query -> result.show(query, "server", "serves %s, for nobody".formatted(name)));
                    }
                });
        if (lasts) {
            result.conclude("the server is healthy and fully busy, and its answers come too late")
                    .instanceOf(ANOMALY, "An outage must end when its cause does.");
        }
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }

    private static String percent(long part, long whole) {
        return "%d %%".formatted(Math.round(100.0 * part / Math.max(1, whole)));
    }
}
