package muster.study.exam;

import java.util.List;

/** The whiteboard exercises to choose from. */
public final class Drawings {

    private static final Exercise RAFT = new Exercise(
            "raft",
            "Raft",
            10,
            "Explain Raft to an interviewer. Draw three servers: elect a leader, commit one write, then cut the leader off and let it"
                    + " return.",
            "Did you show follower, candidate and leader, and that a higher term makes any server a follower?",
            "Did you explain why election timeouts are random, and that a server votes once per term?",
            "Does a server refuse its vote to a candidate whose log is less up to date, by last term and then by index?",
            "Is an entry committed once a majority has stored it, and acknowledged only then?",
            "Did you say that a leader counts replicas only for entries of its own term, which commit the earlier ones?",
            "Did you show that any two majorities overlap, so that a new leader has every committed entry?",
            "Does the cut-off leader commit nothing, and are its uncommitted entries overwritten when it returns?",
            "Did you say that term, vote and log are on disk before a server answers?",
            "Did you explain why a linearizable read needs the leader to confirm its majority, or a lease?",
            "Did you say that 3 servers survive 1 failure, 5 survive 2, and 4 no more than 3 do?");

    private static final Exercise CRDTS = new Exercise(
            "crdts",
            "CRDTs",
            5,
            "Explain CRDTs to an interviewer. Draw two replicas that both accept updates during a partition, and merge them.",
            "Did you say that replicas with the same updates have the same state, without coordination?",
            "Did you name the properties of the merge: commutative, associative and idempotent?",
            "Did you work through a G-counter: one count per replica, merged by maximum, read as the sum?",
            "Did you show how to take away: two counters in a PN-counter, or unique tags in an OR-set?",
            "Did you say that a last-write-wins register converges by dropping a concurrent write?",
            "Did you name an invariant that needs coordination, such as a balance that must not fall below zero?");

    private static final Exercise CAP = new Exercise(
            "cap-pacelc",
            "CAP against PACELC",
            5,
            "Explain to an interviewer what CAP says, what it leaves out, and what PACELC adds. Place two systems that you run.",
            "Did you define C as linearizability, and A as an answer from every node that has not failed?",
            "Did you say that a partition is not a choice, so that CAP only decides what happens during one?",
            "Did you say what PACELC adds: without a partition, consistency costs latency on every request?",
            "Did you place etcd as PC/EC, with its serializable reads as the exception?",
            "Did you show that PostgreSQL's place depends on synchronous replication and on reads from standbys?",
            "Did you give an example of PA/EL, such as Cassandra at consistency level ONE?");

    /** The exercise of the tenth check, for which the time at the whiteboard counts. */
    public static final Exercise CAP_IN_DEPTH = new Exercise(
            "cap-in-depth",
            "CAP and PACELC in depth",
            30,
            "Use the whole time. Draw why consistency and availability conflict in a partition. Then place PostgreSQL, etcd, DynamoDB,"
                    + " Cassandra and MongoDB in PACELC, and say what a setting of each changes.",
            "Did you draw two nodes, a write on one and a read on the other, and show why the read must fail or may be stale?",
            "Did you tell CAP's consistency from that of ACID, and CAP's availability from uptime?",
            "Did you say that a node cannot tell a partition from a slow or dead peer, so that a timeout makes the choice?",
            "Did you place all five systems for both halves of PACELC, and name the setting that moves each?",
            "Did you say when each of ONE, QUORUM and ALL is right, and that R + W > N alone is not linearizable?",
            "Did you say what read-your-writes, monotonic reads and causal consistency each give?",
            "Did you derive what an RPO of 0 with an RTO of 30 s needs: synchronous replication, automatic failover and a witness?",
            "Did you quote a latency and an outage that you measured?");

    /** The exercise of the seventh check. */
    public static final Exercise TABLES = new Exercise(
            "tables",
            "Five trade-off tables",
            20,
            "Draw five tables from memory, with what each choice gives and costs: replication, leaders, consistency, partitioning and"
                    + " coordination.",
            "Replication: synchronous costs latency and needs the replica; asynchronous can lose acknowledged writes?",
            "Leaders: one orders all writes and needs a failover; several need a rule for conflicts; none needs quorums and repair?",
            "Consistency: linearizable respects real time; sequential has one order but may be stale; eventual only converges?",
            "Partitioning: hash spreads the load and loses range scans; range keeps them and risks hot shards?",
            "Coordination: two-phase commit is atomic and can block; a saga compensates and lacks isolation; local needs one store?");

    private static final Exercise ETCD_WRITE = new Exercise(
            "etcd-write",
            "One write in etcd",
            10,
            "Draw how a write travels from a client through three members of etcd until it is acknowledged. Then cross"
                    + " out the leader, and draw what happens next.",
            "Is the write acknowledged only after a majority has it on disk?",
            "Does an election begin only after the election timeout?",
            "Does the new leader have a higher term?",
            "Does the new leader have every acknowledged write?");

    private static final Exercise TWO_PRIMARIES = new Exercise(
            "two-primaries",
            "Two primaries",
            5,
            "Draw two PostgreSQL servers with their timelines. Cut the network between them, promote the standby, and"
                    + " mark the writes that exist on one side only.",
            "Do the timelines fork at the promotion?",
            "Are there marked writes on the old primary after the fork?",
            "Does the drawing show which side pg_rewind changes?");

    private static final Exercise VOTERS = new Exercise(
            "voters",
            "How many are enough",
            5,
            "Draw a table for one to five voters: how many make a majority, and how many may fail.",
            "Do two voters tolerate no failure?",
            "Do four voters tolerate as many failures as three?",
            "Is the majority of five three?");

    /** The exercises of the exit test, in order. */
    public static final List<Exercise> EXIT_TEST = List.of(RAFT, CRDTS, CAP);

    /** All exercises. People choose one by its position too, so a new one goes to the end. */
    public static final List<Exercise> ALL =
            List.of(RAFT, CRDTS, CAP, CAP_IN_DEPTH, TABLES, ETCD_WRITE, TWO_PRIMARIES, VOTERS);

    private Drawings() {}
}
