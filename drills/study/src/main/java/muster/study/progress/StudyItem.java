package muster.study.progress;

import java.util.List;
import muster.engine.json.StoredNames;

/** The items of the study plan in its order, and further drills. */
public enum StudyItem {
    DDIA(Part.CHECK, "Read chapters 5 to 9 of DDIA, with notes"),
    RAFT_ELECTION(Part.CHECK, "Write Raft's leader election in Go", 1, "muster node new election raft"),
    HASH_RING(Part.CHECK, "Write a consistent-hash ring in Go", 1, "muster node new ring ring"),
    LAMPORT_CLOCK(Part.CHECK, "Write a Lamport clock in Go", 1, "muster node new clock clock"),
    FAILOVER(Part.CHECK, "Fail over PostgreSQL, and reconcile", "postgres-failover", "k3s-node-loss"),
    JEPSEN(Part.CHECK, "Read a Jepsen report on a system you use"),
    TABLES(Part.CHECK, "Draw the five trade-off tables from memory", 1, "muster exam whiteboard --task tables"),
    REAL_SYSTEM(Part.CHECK, "Name the consensus, partitioning and replication of a real system"),
    EXACTLY_ONCE(
            Part.CHECK, "Write 1500 words on exactly-once delivery", 1, "muster exam articulate --task exactly-once"),
    CAP_IN_DEPTH(Part.CHECK, "Explain CAP and PACELC for 30 minutes", 1, "muster exam whiteboard --task cap-in-depth"),

    COMPARISON(
            Part.PHASE, "Compare PostgreSQL and etcd, with your conclusion", 1, "muster compare postgres etcd --run"),
    RUNBOOKS(
            Part.PHASE,
            "Runbooks: PostgreSQL failover, etcd member down",
            2,
            "muster runbook postgres-failover --out notes"),
    DECISION(Part.PHASE, "One accepted decision record", 1, "muster adr --decision postgres-replication --run"),
    LOG(Part.PHASE, "Eight weekly logs with your own text", 8, "muster log"),
    EXIT_TEST(Part.PHASE, "Pass the exit test: build, articulate, whiteboard", 3, "muster exam"),
    PULL_REQUEST(Part.PHASE, "Land a pull request in an open-source project"),
    PATTERNS(Part.PHASE, "Notes on ten patterns", 10, "muster drills --teaches replication"),

    KILL_MEMBER(Part.FURTHER, "Kill an etcd member", "etcd-leader-kill", "etcd-follower-kill", "k3s-server-kill"),
    LOSE_QUORUM(
            Part.FURTHER,
            "Lose the quorum and recover",
            "etcd-quorum-loss",
            "k3s-quorum-loss",
            "k3s-quorum-loss-permanent"),
    REPLACE_MEMBER(Part.FURTHER, "Replace an etcd member", "etcd-member-replace"),
    PARTITION(
            Part.FURTHER, "Partition a cluster", "etcd-partition-halves", "etcd-leader-isolate", "k3s-node-partition"),
    FILL_DISK(Part.FURTHER, "Fill a disk", "etcd-disk-full", "etcd-quota-full", "postgres-disk-full"),
    MAINTENANCE(
            Part.FURTHER,
            "Restart every member in turn",
            "etcd-rolling-restart",
            "k3s-server-reboot",
            "postgres-switchover",
            "patroni-switchover",
            "cnpg-switchover"),
    SPLIT_BRAIN(Part.FURTHER, "Cause a split brain and end it", "postgres-split-brain", "postgres-zombie-primary"),
    DURABILITY(Part.FURTHER, "Compare levels of durability", "postgres-durability", "postgres-sync-standby-lost"),
    REBUILD_STANDBY(Part.FURTHER, "Rebuild a PostgreSQL standby", "postgres-replica-rebuild"),
    FENCING(Part.FURTHER, "Lose updates under a lock, and fence it", "etcd-lock-fencing"),
    IDEMPOTENCY(Part.FURTHER, "Double a transfer by a retry, and cure it with a key", "postgres-retry-idempotency"),
    ISOLATION(Part.FURTHER, "Compare isolation levels", "postgres-isolation-levels"),
    LIST_APPEND(
            Part.FURTHER,
            "Find cycles among transactions, as Jepsen does",
            "postgres-list-append",
            "postgres-list-append-failover"),
    SAGA(Part.FURTHER, "Kill the coordinator of two-phase commit and of a saga", "postgres-2pc-vs-saga"),
    RETRY_STORM(Part.FURTHER, "Start a retry storm, and end it", "postgres-retry-storm");

    /** Where an item stands. */
    public enum Part {
        /** One of the ten checks of operational depth. */
        CHECK,
        /** Something else that the phase needs. */
        PHASE,
        /** A drill that the plan does not ask for. */
        FURTHER
    }

    private final Part part;
    private final String title;
    private final int needed;
    private final String command;

    @SuppressWarnings("ImmutableEnumChecker") // List.of returns immutable lists.
    private final List<String> drills;

    /** @param drills those of which one run completes it; none if it is only ticked by hand */
    StudyItem(Part part, String title, String... drills) {
        this.part = part;
        this.title = title;
        this.needed = 1;
        this.drills = List.of(drills);
        this.command =
                drills.length == 0 ? "muster progress --tick " + StoredNames.kebab(name()) : "muster run " + drills[0];
    }

    StudyItem(Part part, String title, int needed, String command) {
        this.part = part;
        this.title = title;
        this.needed = needed;
        this.drills = List.of();
        this.command = command;
    }

    /** Returns the name for the command line and for files, such as {@code kill-member}. */
    public String id() {
        return StoredNames.kebab(name());
    }

    /** Returns where it stands. */
    public Part part() {
        return part;
    }

    /** Says what to do. */
    public String title() {
        return title;
    }

    /** Returns how many runs, results or pages complete the item. */
    public int needed() {
        return needed;
    }

    /** Returns the command that serves the item first. */
    public String command() {
        return command;
    }

    /** Returns the drills of which one run completes the item; empty if no run does. */
    List<String> drills() {
        return drills;
    }
}
