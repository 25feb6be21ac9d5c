package muster.sites;

import muster.engine.drill.Drill;

/** The store or cluster that a drill breaks, with the names for the command line. The list of drills has a section for each. */
public enum DrillGroup {
    etcd("etcd"),
    postgres("PostgreSQL"),
    k3s("K3s"),
    nodes("Your own program");

    private static final String K3S_NAME = "k3s-";

    private final String title;

    DrillGroup(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /**
     * Returns the group of a drill. It is K3s if the drill's name begins with {@code k3s-} or if only K3s has the drill's store. Otherwise,
     * it is the store's service.
     */
    public static DrillGroup of(Drill drill) {
        if (drill.onProgram()) {
            return nodes;
        }
        if (drill.name().startsWith(K3S_NAME)) {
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
