package muster.etcd;

import muster.engine.member.StatusSample;

/** The result of a request for a member's status. */
sealed interface StatusReply {

    /** The member reported its status. */
    record Reported(EtcdMemberStatus status) implements StatusReply {}

    /** There is no status; {@code why} is never a {@link StatusSample.MemberState}. */
    record Failed(StatusSample.Response why, Cause cause) implements StatusReply {}

    /** What the failure of a request proves about its address. */
    enum Cause {
        UNKNOWN_HOST,
        PORT_CLOSED,
        OTHER
    }
}
