package muster.engine.cluster;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import muster.engine.call.Outcome;

/**
 * One client's connection to one member. It never retries and never follows a redirect. It classifies each error once, as refused
 * (certainly not applied) or unknown (perhaps applied).
 */
public interface Client extends AutoCloseable {

    /**
     * Sends a call. Reads and writes may overlap, and it returns at once for them. Functions of one client come one after the other, and it
     * may wait for their outcome until the deadline.
     *
     * @param deadline when its caller stops waiting. The call is not cancelled then, so the store may still apply it
     * @return completes with the outcome, never exceptionally. It may complete long after the deadline, so the caller must apply
     *     its own timeout. The store completes it as soon as a response is no longer possible
     */
    CompletableFuture<Outcome> send(Call call, Duration deadline);

    /** Closes the connection. Calls in flight complete as unknown. */
    @Override
    void close();
}
