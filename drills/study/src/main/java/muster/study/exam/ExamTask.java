package muster.study.exam;

/** The tasks of an exam, in order. */
public enum ExamTask {
    /** The process of one etcd member ends without a shutdown. */
    KILL_MEMBER("Kill an etcd member", "Its process must end as in a crash, without a clean shutdown."),

    /** The remaining members elect a leader and continue to serve. */
    OBSERVE_QUORUM(
            "Observe the quorum",
            "Leave the member down for some seconds. Who leads without it, in which term? Are writes acknowledged?"),

    /** Two PostgreSQL servers of one cluster accept writes at the same time. */
    SPLIT_BRAIN("Split-brain a two-node PostgreSQL", "Both servers must acknowledge writes at the same time."),

    /** Both clusters are complete again, and every acknowledged write is accounted for. */
    RECOVER(
            "Recover",
            "All servers must be back, and PostgreSQL must have one primary again. No acknowledged write may be lost.");

    private final String asks;
    private final String details;

    ExamTask(String asks, String details) {
        this.asks = asks;
        this.details = details;
    }

    /** Names the task. */
    public String asks() {
        return asks;
    }

    /** Says what the evidence must show. */
    public String details() {
        return details;
    }
}
