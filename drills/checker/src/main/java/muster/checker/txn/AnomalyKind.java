package muster.checker.txn;

import static muster.checker.txn.ConsistencyLevel.READ_COMMITTED;
import static muster.checker.txn.ConsistencyLevel.READ_UNCOMMITTED;
import static muster.checker.txn.ConsistencyLevel.SERIALIZABLE;
import static muster.checker.txn.ConsistencyLevel.SNAPSHOT_ISOLATION;
import static muster.checker.txn.ConsistencyLevel.STRICT_SERIALIZABLE;

import java.util.List;
import java.util.Locale;

/** The anomalies of transactions under Adya's and Elle's names, the gravest first. */
public enum AnomalyKind {
    GARBAGE_READ("garbage-read", READ_UNCOMMITTED, "a read returned what nobody wrote"),
    DUPLICATE_ELEMENTS("duplicate-elements", READ_UNCOMMITTED, "one append took effect twice"),
    G0("G0", READ_UNCOMMITTED, "the writes of transactions are interleaved"),
    G1A("G1a", READ_COMMITTED, "a read saw the write of a transaction that failed"),
    G1B("G1b", READ_COMMITTED, "a read saw a state from the middle of another transaction"),
    G1C("G1c", READ_COMMITTED, "transactions saw each other's writes"),
    FUTURE_READ("future-read", READ_COMMITTED, "a transaction read what it wrote only later"),
    INCOMPATIBLE_ORDER("incompatible-order", READ_COMMITTED, "a list has two histories"),
    LOST_UPDATE("lost-update", SNAPSHOT_ISOLATION, "two transactions updated the same version"),
    INTERNAL("internal", SNAPSHOT_ISOLATION, "a read contradicts an earlier step of its own transaction"),
    G_SINGLE("G-single", SNAPSHOT_ISOLATION, "a transaction missed a write of one that it depends on (read skew)"),
    G_NONADJACENT("G-nonadjacent", SNAPSHOT_ISOLATION, "several missed writes fit no sequence of snapshots"),
    G2_ITEM("G2-item", SERIALIZABLE, "transactions missed each other's writes (write skew)"),
    G0_REALTIME("G0-realtime", STRICT_SERIALIZABLE, "the order of writes contradicts real time"),
    G1C_REALTIME("G1c-realtime", STRICT_SERIALIZABLE, "a transaction depends on one that began after its end"),
    G_SINGLE_REALTIME("G-single-realtime", STRICT_SERIALIZABLE, "a transaction missed an earlier write (stale read)"),
    G_NONADJACENT_REALTIME("G-nonadjacent-realtime", STRICT_SERIALIZABLE, "several missed writes contradict real time"),
    G2_ITEM_REALTIME("G2-item-realtime", STRICT_SERIALIZABLE, "missed writes in a row contradict real time");

    private final String id;
    private final ConsistencyLevel weakest;
    private final String meaning;

    AnomalyKind(String id, ConsistencyLevel weakest, String meaning) {
        this.id = id;
        this.weakest = weakest;
        this.meaning = meaning;
    }

    public String id() {
        return id;
    }

    /** Returns the kind with this {@link #id}. */
    public static AnomalyKind named(String id) {
        return valueOf(id.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** What happened, as a clause. */
    public String meaning() {
        return meaning;
    }

    /** True if a store at this level must not show it. */
    public boolean rulesOut(ConsistencyLevel level) {
        return level.implies(weakest);
    }

    /** Names a cycle by its reads and writes, whether or not it needs real time. */
    static AnomalyKind of(List<Dependency> cycle) {
        for (int i = 0; i < cycle.size(); i++) {
            if (cycle.get(i).kind() == DependencyKind.RW
                    && cycle.get((i + 1) % cycle.size()).kind() == DependencyKind.RW) {
                return G2_ITEM;
            }
        }
        long missed = DependencyKind.RW.countIn(cycle);
        if (missed > 0) {
            return missed == 1 ? G_SINGLE : G_NONADJACENT;
        }
        return DependencyKind.WR.countIn(cycle) > 0 ? G1C : G0;
    }

    /** The variant of a cycle that needs real time. */
    AnomalyKind withRealTime() {
        return valueOf(name() + "_REALTIME");
    }
}
