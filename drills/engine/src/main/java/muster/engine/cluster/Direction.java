package muster.engine.cluster;

/** The direction of the packets that a fault affects, seen from the affected member. */
public enum Direction {
    /** Incoming and outgoing packets. */
    BOTH,
    /** Incoming packets only: the member can send but cannot receive. */
    IN,
    /** Outgoing packets only: the member can receive but cannot send. */
    OUT;

    /** Returns the name used in sentences: "incoming packets". */
    public String describe() {
        return switch (this) {
            case BOTH -> "packets in both directions";
            case IN -> "incoming packets";
            case OUT -> "outgoing packets";
        };
    }
}
