package muster.sites;

import muster.engine.drill.Drill;
import muster.engine.member.StoreKind;

/** The store or cluster that a drill breaks, with the names for the command line.  */
public enum DrillGroup {
    etcd,
    postgres,
    k3s,
    nodes;

    /** Returns the group of a drill: K3s if it needs K3s, and otherwise its store's service. */
    public static DrillGroup of(Drill drill) {
        if (drill.needs() == StoreKind.Needs.K3S || drill.needs() == StoreKind.Needs.K3S_BY_NAME) {
            return k3s;
        }
        return switch (drill.kind().service()) {
            case ETCD -> etcd;
            case POSTGRES -> postgres;
            case NODES -> nodes;
            case NONE -> k3s;
        };
    }
}
