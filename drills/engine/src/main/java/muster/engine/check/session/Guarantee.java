package muster.engine.check.session;

import muster.engine.json.StoredNames;

/**
 * A guarantee that holds for a client within its own session, whichever servers answer (Terry et al., "Session Guarantees for Weakly
 * Consistent Replicated Data", 1994).
 */
public enum Guarantee {
    /** A read returns the client's own earlier writes, or newer values. */
    READ_YOUR_WRITES,
    /** A read returns the values that the client read before, or newer ones. */
    MONOTONIC_READS,
    /** A server that shows a client's write also shows that client's earlier writes. */
    MONOTONIC_WRITES,
    /** A server that shows a client's write also shows the values that this client had read before the write. */
    WRITES_FOLLOW_READS;

    /** The guarantee's name: {@code read-your-writes}. */
    public String id() {
        return StoredNames.kebab(name());
    }
}
