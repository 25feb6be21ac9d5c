package muster.engine.run.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.history.HistoryLog;
import muster.engine.run.monitor.LiveStats;
import muster.engine.run.monitor.RunClock;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.Variant;
import org.jspecify.annotations.Nullable;

/** Numbers the calls and processes of a run, and writes both ends of each call and its late response to the history. Thread-safe. */
final class CallRecorder {

    /**
     * Who makes an operation, where it goes, and what it is a part of.
     *
     * @param dueNanos when a schedule planned it; null if it is due when it is sent
     */
    record Origin(
            Variant variant,
            int client,
            String endpoint,
            @Nullable Long parent,
            @Nullable Long dueNanos) {
        Origin(Variant variant, int client, String endpoint) {
            this(variant, client, endpoint, null, null);
        }

        Origin under(long operation) {
            return new Origin(variant, client, endpoint, operation, dueNanos);
        }

        Origin due(long nanos) {
            return new Origin(variant, client, endpoint, parent, nanos);
        }
    }

    private record ClientId(String variant, int client) {}

    private final HistoryLog history;
    private final RunClock clock;
    private final LiveStats liveStats;
    private final Consumer<Throwable> failure;
    private final AtomicLong nextOp = new AtomicLong();
    private final AtomicLong nextProcess = new AtomicLong();

    /** The process numbers of each client that have no operation in progress, and never had an unknown outcome. */
    private final Map<ClientId, Queue<Long>> idleProcesses = new ConcurrentHashMap<>();

    /** @param failure receives the error if a late response cannot be written */
    CallRecorder(HistoryLog history, RunClock clock, LiveStats liveStats, Consumer<Throwable> failure) {
        this.failure = failure;
        this.history = history;
        this.clock = clock;
        this.liveStats = liveStats;
    }

    static List<String> texts(Object... values) {
        return Arrays.stream(values).map(String::valueOf).toList();
    }

    long nextId() {
        return nextOp.getAndIncrement();
    }

    /**
     * Sends a call, and waits for its outcome until the deadline.
     *
     * @param function the function's name, with its values; null for a read or a write
     * @throws UncheckedIOException if the history cannot be written; the call is not sent then
     */
    Operation perform(
            Origin origin,
            Client client,
            Call call,
            @Nullable String function,
            List<String> values,
            Duration deadline) {
        Operation sent = begin(origin, call, function, values);
        CompletableFuture<Outcome> answer = client.send(call, deadline);
        Operation ended = end(origin, sent, await(answer, deadline));
        if (ended.outcome() instanceof Outcome.Unknown) {
            var _ = answer.thenAccept(late -> recordLateResponse(call.op(), late));
        }
        return ended;
    }

    OpenOperation open(Origin origin, String function, Object... values) {
        Call call = new Call(nextId(), Operation.Kind.FUNCTION, origin.variant().name(), null, null);
        Operation begun = begin(origin, call, function, texts(values));
        return new OpenOperation() {
            @Override
            public long id() {
                return begun.id();
            }

            @Override
            public OpenOperation begin(String part, Object... partValues) {
                return open(origin.under(begun.id()), part, partValues);
            }

            @Override
            public void end(Outcome outcome) {
                var _ = CallRecorder.this.end(origin, begun, outcome);
            }
        };
    }

    private Operation begin(Origin origin, Call call, @Nullable String function, List<String> values) {
        Long idle = idle(origin).poll();
        long now = clock.getAsLong();
        Operation op = new Operation(
                call.op(),
                origin.client(),
                idle == null ? nextProcess.getAndIncrement() : idle,
                call.kind(),
                call.key(),
                values.isEmpty() ? call.argument() : String.join(" ", values),
                call.expected(),
                origin.endpoint(),
                Objects.requireNonNullElse(origin.dueNanos(), now),
                now,
                Long.MAX_VALUE,
                new Outcome.Unknown("under way"),
                null,
                function,
                origin.parent());
        try {
            history.sending(op);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return op;
    }

    private Operation end(Origin origin, Operation begun, Outcome outcome) {
        Operation op = begun.ended(clock.getAsLong(), outcome);
        try {
            history.done(op);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        liveStats.ended(op);
        if (!(outcome instanceof Outcome.Unknown)) {
            idle(origin).add(op.process());
        }
        return op;
    }

    private static Outcome await(CompletableFuture<Outcome> answer, Duration deadline) {
        try {
            return answer.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return new Outcome.Unknown("no answer within %d ms".formatted(deadline.toMillis()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Outcome.Unknown("its client was stopped");
        } catch (ExecutionException e) {
            throw new IllegalStateException("a client's answer must not fail", e.getCause());
        }
    }

    private void recordLateResponse(long id, Outcome late) {
        if (late instanceof Outcome.Unknown) {
            return;
        }
        try {
            history.late(id, new Operation.Late(clock.getAsLong(), late));
        } catch (IOException e) {
            failure.accept(new UncheckedIOException(e));
        }
    }

    private Queue<Long> idle(Origin origin) {
        return idleProcesses.computeIfAbsent(
                new ClientId(origin.variant().name(), origin.client()), _ -> new ConcurrentLinkedQueue<>());
    }
}
