package muster.engine.command;

/**
 * A step that cannot be undone, or that weakens a guarantee: dropping a slot, reinitializing a standby, removing a member or a Node, moving
 * a data directory, relaxing durability. It is no {@link Suggestion}, so it reaches a person only through {@link Advice}, which demands proof
 * or a check before it. Immutable.
 */
public final class DestructiveStep {

    private final Suggestion command;
    private final String cost;

    /**
     * @param command what to type
     * @param cost what is lost for good, as a clause: "the subscriber must copy all tables again"
     */
    public DestructiveStep(Suggestion command, String cost) {
        this.command = command;
        this.cost = cost;
    }

    Suggestion command() {
        return command;
    }

    String cost() {
        return cost;
    }
}
