package muster.engine.workload;

import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;

/** An operation of a client that has begun, and that is no request itself. Without an end, its outcome is unknown. */
public interface OpenOperation {

    /** The endpoint of such operations in the history. */
    String ENDPOINT = "client";

    /** {@link muster.engine.call.Operation#id()}. */
    long id();

    /** Records the start of a part of this operation. */
    OpenOperation begin(String function, Object... values);

    /** Records its end. */
    void end(Outcome outcome);

    /** Records that it succeeded. */
    default void succeed(String value) {
        end(new Outcome.Acked(value, new LogPosition(ENDPOINT, 0, 0)));
    }
}
