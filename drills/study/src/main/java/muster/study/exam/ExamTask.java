package muster.study.exam;

import java.util.List;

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

    /** Returns its position in the exam, from 1. */
    public int number() {
        return List.of(values()).indexOf(this) + 1;
    }

    /** Names the task. */
    public String asks() {
        return asks;
    }

    /** Says how to meet the task, in the lab or on a K3s site. */
    String hint(boolean lab) {
        return switch (this) {
            case KILL_MEMBER ->
                "A crash is SIGKILL; a plain kill lets etcd shut down and hand over its leadership. "
                        + (lab
                                ? "In muster lab shell m1: kill -9 $(pgrep -f 'etcd --name=[m]1 '). muster lab up starts a member again."
                                : "On a server: kill -9 $(systemctl show -p MainPID --value k3s)");
            case OBSERVE_QUORUM ->
                "Kill one member only, and leave it down until the others have a leader and acknowledge writes. "
                        + (lab
                                ? "etcdctl endpoint status -w table shows the leader and the term."
                                : "systemctl stop k3s, right after the kill, keeps systemd from starting it again.");
            case SPLIT_BRAIN ->
                "Promote the standby while the primary runs: psql -c 'SELECT pg_promote()'. Then leave both up for some seconds; Muster's clients write to both.";
            case RECOVER ->
                "After a split brain, one primary must become a standby, and its data must be copied before pg_rewind discards its writes. "
                        + (lab
                                ? "Stop the old primary; muster lab up keeps a copy, rejoins it, and starts the etcd member."
                                : "In its pod, sh /muster/server.sh rejoin NAME does both. Start the etcd member too.");
        };
    }

    /** Says what the evidence must show. */
    public String details() {
        return details;
    }
}
