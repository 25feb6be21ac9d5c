package muster.workloads.mistake;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import muster.engine.call.Outcome;
import muster.engine.member.Member;
import muster.engine.workload.Caller;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;

/** One variant of {@link RetryStorm}: its arriving requests, their retries, the queue and the pool. */
final class RetryingService {

    private static final int ATTEMPTS = 4;
    private static final Duration FIRST_BACK_OFF = Duration.ofMillis(200);
    private static final double TOKENS_PER_REQUEST = 0.1;
    private static final double MOST_TOKENS = 10;
    private static final int QUEUED_PER_CONNECTION = 3;
    private static final int BREAKER_TIME_OUTS = 5;
    private static final Duration BREAKER_PAUSE = Duration.ofSeconds(1);

    /** A query waits for the end of the longest stall. */
    private static final Duration QUERY_DEADLINE = Duration.ofSeconds(40);

    /** An attempt stays in the queue when its client gives up. That is what makes a storm possible. */
    private record Queued(OpenOperation attempt, CompletableFuture<Outcome> answer) {}

    private final ProgramContext context;
    private final Variant variant;
    private final BlockingQueue<Queued> queue;
    private double tokens = MOST_TOKENS;
    private int timeOutsInRow;
    private long breakerOpenUntilNanos;

    RetryingService(ProgramContext context) {
        this.context = context;
        this.variant = context.variant();
        this.queue = new LinkedBlockingQueue<>(
                variant.equals(RetryStorm.SHEDDING) ? QUEUED_PER_CONNECTION * context.clients() : Integer.MAX_VALUE);
    }

    void run() throws InterruptedException {
        Member primary = context.leader();
        List<Caller> pool = new ArrayList<>();
        for (int client = 0; client < context.clients(); client++) {
            pool.add(context.connect(client, primary).within(QUERY_DEADLINE));
            pool.getLast().require("connect");
        }
        List<ProgramContext.Task> tasks = context.eachClient(client -> () -> serve(pool.get(client)));
        // No request is shed: their number is what the storm consists of.
        context.atRate(context.ratePerSecond(), Integer.MAX_VALUE, (_, _) -> this::request);
        tasks.add(() -> TableStall.run(context, primary, (_, _) -> {}));
        context.parallel(tasks);
    }

    private void serve(Caller connection) throws InterruptedException {
        while (context.running()) {
            Queued next = queue.poll(50, TimeUnit.MILLISECONDS);
            if (next != null) {
                next.answer()
                        .complete(connection.under(next.attempt()).call("query").outcome());
            }
        }
    }

    private void request() throws InterruptedException {
        OpenOperation request = context.begin(context.clients() + 1, "request");
        earnTokens();
        Outcome outcome = attempt(request);
        for (int retry = 0;
                retry < ATTEMPTS - 1 && outcome instanceof Outcome.Unknown && context.running() && mayRetry();
                retry++) {
            if (variant.equals(RetryStorm.BACK_OFF) || variant.equals(RetryStorm.BUDGET)) {
                Thread.sleep(ThreadLocalRandom.current().nextLong(FIRST_BACK_OFF.toMillis() << retry));
            }
            outcome = attempt(request);
        }
        request.end(outcome);
    }

    private Outcome attempt(OpenOperation request) {
        Queued queued = new Queued(request.begin("attempt"), new CompletableFuture<>());
        Outcome outcome;
        if (!breakerAdmits()) {
            outcome = new Outcome.Refused("the circuit breaker is open");
        } else if (!queue.offer(queued)) {
            outcome = new Outcome.Refused("the queue is full");
        } else {
            outcome = queued.answer()
                    .completeOnTimeout(
                            new Outcome.Unknown("no answer within %d ms"
                                    .formatted(context.deadline().toMillis())),
                            context.deadline().toNanos(),
                            TimeUnit.NANOSECONDS)
                    .join();
            count(outcome);
        }
        queued.attempt().end(outcome);
        return outcome;
    }

    private synchronized void earnTokens() {
        tokens = Math.min(MOST_TOKENS, tokens + TOKENS_PER_REQUEST);
    }

    private synchronized boolean mayRetry() {
        if (!variant.equals(RetryStorm.BUDGET)) {
            return true;
        }
        boolean affordable = tokens >= 1;
        tokens -= affordable ? 1 : 0;
        return affordable;
    }

    private synchronized boolean breakerAdmits() {
        if (!variant.equals(RetryStorm.BREAKER) || timeOutsInRow < BREAKER_TIME_OUTS) {
            return true;
        }
        boolean probes = context.nowNanos() >= breakerOpenUntilNanos;
        if (probes) {
            breakerOpenUntilNanos = context.nowNanos() + BREAKER_PAUSE.toNanos();
        }
        return probes;
    }

    private synchronized void count(Outcome outcome) {
        timeOutsInRow = outcome.acknowledged() ? 0 : timeOutsInRow + 1;
        if (timeOutsInRow == BREAKER_TIME_OUTS) {
            breakerOpenUntilNanos = context.nowNanos() + BREAKER_PAUSE.toNanos();
        }
    }
}
