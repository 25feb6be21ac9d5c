package muster.study.progress;

import java.util.List;
import muster.engine.json.StoredNames;

/** The items of the study plan, in order. */
public enum StudyItem {
    KILL_MEMBER("Kill an etcd member", "etcd-leader-kill", "etcd-follower-kill", "k3s-server-kill"),
    LOSE_QUORUM("Lose the quorum and recover", "etcd-quorum-loss", "k3s-quorum-loss", "k3s-quorum-loss-permanent"),
    REPLACE_MEMBER("Replace an etcd member", "etcd-member-replace"),
    PARTITION("Partition a cluster", "etcd-partition-halves", "etcd-leader-isolate", "k3s-node-partition"),
    FILL_DISK("Fill a disk", "etcd-disk-full", "etcd-quota-full", "postgres-disk-full"),
    MAINTENANCE(
            "Restart every member in turn",
            "etcd-rolling-restart",
            "k3s-server-reboot",
            "postgres-switchover",
            "patroni-switchover",
            "cnpg-switchover"),
    FAILOVER("Fail over PostgreSQL", "postgres-failover", "k3s-node-loss"),
    SPLIT_BRAIN("Cause a split brain and end it", "postgres-split-brain", "postgres-zombie-primary"),
    DURABILITY("Compare levels of durability", "postgres-durability", "postgres-sync-standby-lost"),
    REBUILD_STANDBY("Rebuild a PostgreSQL standby", "postgres-replica-rebuild"),
    RUNBOOKS("Two runbooks", 2, "muster runbook DRILL --out DIR"),
    DECISION("One accepted decision record", 1, "muster adr postgres-durability"),
    LOG("Eight weekly logs with your own text", 8, "muster log");

    private final String title;
    private final int needed;
    private final String command;

    @SuppressWarnings("ImmutableEnumChecker") // List.of returns immutable lists.
    private final List<String> drills;

    StudyItem(String title, String... drills) {
        this.title = title;
        this.needed = 1;
        this.drills = List.of(drills);
        this.command = "muster run " + drills[0];
    }

    StudyItem(String title, int needed, String command) {
        this.title = title;
        this.needed = needed;
        this.drills = List.of();
        this.command = command;
    }

    /** Returns the name for the command line and for files, such as {@code kill-member}. */
    public String id() {
        return StoredNames.kebab(name());
    }

    /** Says what to do. */
    public String title() {
        return title;
    }

    /** Returns how many runs or pages complete the item. */
    public int needed() {
        return needed;
    }

    /** Returns the command that serves the item. */
    public String command() {
        return command;
    }

    /** Returns the drills of which one run completes the item; empty for an item that pages complete. */
    List<String> drills() {
        return drills;
    }
}
