package muster.sites;

import muster.engine.drill.Drill;
import muster.engine.member.StoreKind;

/** The store or cluster that a drill breaks, with the names for the command line. The list of drills has a section for each. */
public enum DrillGroup {
    etcd("etcd"),
    postgres("PostgreSQL"),
    k3s("K3s"),
    nodes("Your own program");

    private final String title;

    DrillGroup(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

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
