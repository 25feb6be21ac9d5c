package muster.engine.command;

import org.jspecify.annotations.Nullable;

/** What to do about a finding. The next step destroys something only if Muster has seen that nothing depends on it. Immutable. */
public final class Advice {

    /**
     * A destructive step that is not the next one, because Muster has not seen that it is safe.
     *
     * @param condition what the person must find out first, as a clause: "the subscriber is gone for good"
     * @param cost what is lost for good
     * @param command what to type then
     */
    public record LastResort(String condition, String cost, String command) {}

    private final Suggestion next;
    private final @Nullable String proof;
    private final @Nullable LastResort lastResort;

    private Advice(Suggestion next, @Nullable String proof, @Nullable LastResort lastResort) {
        this.next = next;
        this.proof = proof;
        this.lastResort = lastResort;
    }

    /** Advises a step that destroys nothing. */
    public static Advice of(Suggestion step) {
        return new Advice(step, null, null);
    }

    /**
     * Advises a destructive step as the next one.
     *
     * @param proof what Muster has seen that makes it safe, as a clause: "the slot has lost its WAL already"
     */
    public static Advice proven(DestructiveStep step, String proof) {
        return new Advice(step.command(), proof, null);
    }

    /**
     * Advises a step that destroys nothing, and names a destructive one as the last resort.
     *
     * @param check a command that tells whether the condition is met, or a cure that loses nothing
     * @param condition when the destructive step is right, as a clause
     */
    public static Advice afterCheck(Suggestion check, String condition, DestructiveStep step) {
        return new Advice(
                check,
                null,
                new LastResort(condition, step.cost(), step.command().text()));
    }

    /** Returns what to type first. */
    public Suggestion next() {
        return next;
    }

    /** Returns the next step and the last resort together, for an error, which has room for one remedy. */
    public Suggestion inOneLine() {
        return lastResort == null
                ? next
                : new Suggestion("%s; only if %s (cost: %s): %s"
                        .formatted(next, lastResort.condition(), lastResort.cost(), lastResort.command()));
    }

    /** Returns why a destructive next step is safe, for the finding to state; null if the next step destroys nothing. */
    public @Nullable String proof() {
        return proof;
    }

    /** Returns the destructive step that may follow; null if there is none. */
    public @Nullable LastResort lastResort() {
        return lastResort;
    }
}
