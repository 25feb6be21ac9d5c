package muster.engine.cluster;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import muster.engine.call.Outcome;

/** The calls of one client that have no outcome yet. Closing it completes them with an unknown outcome. */
public final class PendingCalls implements AutoCloseable {

    private final Map<Long, CompletableFuture<Outcome>> calls = new ConcurrentHashMap<>();
    private final AtomicLong turns = new AtomicLong();
    private final Function<Throwable, Outcome> errors;
    private volatile boolean closed;

    /** @param errors the store's outcome for a call that ends with an error */
    public PendingCalls(Function<Throwable, Outcome> errors) {
        this.errors = errors;
    }

    /** Sends a call, and converts an exception to an outcome. */
    public CompletableFuture<Outcome> send(Supplier<CompletableFuture<Outcome>> call) {
        if (closed) {
            return CompletableFuture.completedFuture(Outcome.Refused.notSent("its client is closed"));
        }
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        long turn = turns.getAndIncrement();
        calls.put(turn, outcome);
        if (closed) {
            outcome.complete(new Outcome.Unknown("its client was closed"));
        }
        var _ = call.get().whenComplete((ended, error) -> {
            calls.remove(turn);
            try {
                outcome.complete(error == null ? ended : errors.apply(error));
            } catch (RuntimeException defect) {
                outcome.completeExceptionally(defect);
            }
        });
        return outcome;
    }

    /** Returns whether this client is closed and rejects further calls. */
    public boolean closed() {
        return closed;
    }

    @Override
    public void close() {
        closed = true;
        for (CompletableFuture<Outcome> call : calls.values()) {
            call.complete(new Outcome.Unknown("its client was closed"));
        }
    }
}
