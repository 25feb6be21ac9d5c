package muster.study.exam;

import java.util.List;

/** The tasks of an exam, in order. */
public enum ExamTask {
    /** The process of one etcd member ends without a shutdown. */
    KILL_MEMBER("Kill an etcd member", "Its process must end as in a crash, without a clean shutdown."),

    /** The remaining members elect a leader and continue to serve. */
    OBSERVE_QUORUM(
            "Observe the quorum",
            "Leave the member down for some seconds. Who leads without it, in which term? Type both here, such as: m3 7. Asking etcdctl for it in Muster's shell counts too."),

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

    /** Says how to meet the task, in the lab or on a K3s site. Each line after the first is a command. */
    String hint(boolean lab) {
        return switch (this) {
            case KILL_MEMBER ->
                "A crash is SIGKILL; a plain kill lets etcd shut down and hand over its leadership. "
                        + (lab
                                ? "In the shell of a running member, such as m1:\nkill -9 $(pgrep -f 'etcd --name=[m]1 ')"
                                : "On a running server:\nkill -9 $(systemctl show -p MainPID --value k3s)");
            case OBSERVE_QUORUM ->
                "Kill one member only, and leave it down until the others have a leader and acknowledge writes. "
                        + (lab
                                ? "To see the leader and its term, in the shell of a running member:\netcdctl endpoint status --cluster -w table"
                                : "Right after the kill, keep systemd from starting it again:\nsystemctl stop k3s");
            case SPLIT_BRAIN ->
                "Promote the standby while the primary runs, and leave both up for some seconds; Muster's clients write to both."
                        + " In the standby's shell:\npsql -c 'SELECT pg_promote()'";
            case RECOVER ->
                "One primary must become a standby, and its data must be copied before pg_rewind discards its writes. "
                        + (lab
                                ? "Start the etcd member in its shell, such as m1. In the shell of the old primary, such as p1, the second command does the rest:"
                                        + "\nsh \"$SERVER_SCRIPT\" start m1\nsh \"$SERVER_SCRIPT\" rejoin p1"
                                : "Start the etcd member, and in the shell of the old primary, such as postgres-0:"
                                        + "\nsh /muster/server.sh rejoin postgres-0");
        };
    }

    /** Says what the evidence must show. */
    public String details() {
        return details;
    }
}
