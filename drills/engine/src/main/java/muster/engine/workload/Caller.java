package muster.engine.workload;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import muster.engine.call.Operation;
import muster.engine.cluster.Call;

/** One client's connection to one member. The history has each of its calls. It never retries. Its functions come one after the other. */
public interface Caller extends AutoCloseable {

    /** The deadline of a call whose duration is not the subject of the drill, such as one that creates a table. */
    Duration PATIENCE = Duration.ofSeconds(10);

    /** How long a client that sends one call after the other waits after a failure. A member that refuses at once would fill the history. */
    Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(50);

    /** Sends a read or a write, and waits for its outcome until the deadline. These calls may overlap. */
    Operation send(Call call);

    /**
     * Calls a function, and waits for its outcome until the deadline.
     *
     * @param values their texts go to the workload's {@link Binding}
     */
    @CanIgnoreReturnValue
    Operation call(String function, Object... values) throws InterruptedException;

    /**
     * Calls a function without which the program cannot go on, with the deadline {@link #PATIENCE}. Connects again if that fails.
     *
     * @return the value of the response; empty text if it has none
     * @throws muster.engine.error.ClusterException if the store does not acknowledge it
     */
    @CanIgnoreReturnValue
    String require(String function, Object... values) throws InterruptedException;

    /** Returns the same connection, whose calls are recorded as parts of an operation. */
    Caller under(OpenOperation parent);

    /** Returns the same connection with another deadline than the drill's. */
    Caller within(Duration deadline);

    /** Returns the same connection, whose calls were due at this time of the run. Their latency counts from there. */
    Caller due(long dueNanos);

    /** Drops the connection, as the death of the client would. The next call connects again. */
    @Override
    void close();
}
