package muster.checker.txn;

import java.util.Locale;

/** What a store promises of its transactions, the weakest first. Each level forbids all that the weaker ones forbid. */
public enum ConsistencyLevel {
    READ_UNCOMMITTED,
    READ_COMMITTED,
    SNAPSHOT_ISOLATION,
    SERIALIZABLE,
    STRICT_SERIALIZABLE;

    /** The level's name on the command line and in a drill file. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** True if this level promises all that the other does. */
    public boolean implies(ConsistencyLevel other) {
        return compareTo(other) >= 0;
    }
}
