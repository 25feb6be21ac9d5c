package muster.study.comparison;

import muster.engine.member.StoreKind;

/** A kind of failure, with the drill that reproduces it in each store. */
public enum Scenario {
    /** The process of the leader, or of the primary, is killed. */
    KILLED("The leader is killed", "etcd-leader-kill", "postgres-failover"),

    /** The leader, or the primary, is suspended and resumes later. */
    PAUSED("The leader is suspended", "etcd-leader-pause", "postgres-zombie-primary"),

    /** The leader, or the primary, keeps running but is partitioned from its peers. */
    ISOLATED("The leader is cut off from its peers", "etcd-leader-isolate", "postgres-split-brain"),

    /** The members whose acknowledgement a write needs are gone: a majority, or the synchronous standby. */
    REPLICAS_LOST("The replicas that must confirm are lost", "etcd-quorum-loss", "postgres-sync-standby-lost"),

    /** The leader, or the primary, has no free disk space. */
    DISK_FULL("The leader's disk is full", "etcd-disk-full", "postgres-disk-full");

    private final String title;
    private final String etcd;
    private final String postgres;

    Scenario(String title, String etcd, String postgres) {
        this.title = title;
        this.etcd = etcd;
        this.postgres = postgres;
    }

    /** Describes the failure. */
    public String title() {
        return title;
    }

    /**
     * Returns the name of the drill that reproduces the failure.
     *
     * @param store {@code etcd} or {@code postgres}
     * @throws IllegalArgumentException if there is no such drill
     */
    public String drill(String store) {
        return switch (StoreKind.of(store)) {
            case ETCD -> etcd;
            case POSTGRES -> postgres;
            default -> throw new IllegalArgumentException("no drill of %s: %s".formatted(store, title));
        };
    }
}
