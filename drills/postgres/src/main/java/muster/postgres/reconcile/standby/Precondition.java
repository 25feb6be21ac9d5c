package muster.postgres.reconcile.standby;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A prerequisite of pg_rewind, according to the notes on its manual page.
 *
 * @param name the condition that must be met
 * @param state whether the condition is met
 * @param result what the check found
 */
public record Precondition(
        String name, State state, @JsonProperty("words") String result) {

    /** Whether a condition is met. */
    public enum State {
        HOLDS,
        /** The condition is not met yet. The reconciliation establishes it before it is needed. */
        WILL_HOLD,
        FAILS
    }
}
