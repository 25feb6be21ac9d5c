package muster.etcd;

import java.util.Set;
import muster.engine.call.Outcome;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/**
 * All that one address answered when it was inspected.
 *
 * @param asked the address, with its name
 * @param reply its status, or why there is none
 * @param list its member list; empty if it refused it
 * @param read the outcome of a linearizable read
 * @param tookNanos the duration of the request for its status
 * @param settled true if two requests in a row found the same applied index, so that it belongs to the reported revision
 */
record MemberAnswer(Member asked, StatusReply reply, MemberList list, Outcome read, long tookNanos, boolean settled) {

    /** etcd's errors for users that may not read (etcd-io/etcd, {@code api/v3rpc/rpctypes/error.go}). */
    private static final Set<String> DENIED =
            Set.of("etcdserver: user name is empty", "etcdserver: permission denied", "etcdserver: invalid auth token");

    /** Returns the answer of a member that reported no status. */
    static MemberAnswer failed(Member asked, StatusSample.Response why, long tookNanos) {
        return failed(asked, new StatusReply.Failed(why, StatusReply.Cause.OTHER), tookNanos);
    }

    static MemberAnswer failed(Member asked, StatusReply.Failed failure, long tookNanos) {
        return new MemberAnswer(
                asked, failure, MemberList.UNANSWERED, new Outcome.Unknown("not sent"), tookNanos, false);
    }

    /** Returns the status; null if there is none. */
    @Nullable
    EtcdMemberStatus status() {
        return reply instanceof StatusReply.Reported reported ? reported.status() : null;
    }

    /** Returns whether the member told which cluster it belongs to: by its status, or by its list if it refuses this user its status. */
    boolean identified() {
        return status() != null || !list.isEmpty();
    }

    /** Returns the id of its cluster. */
    long cluster() {
        EtcdMemberStatus status = status();
        return status == null ? Long.parseUnsignedLong(list.cluster(), 16) : status.cluster();
    }

    /** Returns its member id in hexadecimal. */
    String id() {
        EtcdMemberStatus status = status();
        return status == null ? list.member() : Long.toHexString(status.id());
    }

    /** Returns whether the member served a linearizable read, which needs a majority. */
    boolean serves() {
        return read.acknowledged();
    }

    /**
     * Returns whether the member refused the read because this user may not read. etcd checks that only after a majority has confirmed the
     * read (etcd-io/etcd, {@code EtcdServer.Range}), so that this proves a majority, too.
     */
    boolean denied() {
        return read instanceof Outcome.Refused refused && DENIED.contains(refused.why());
    }

    /** Returns whether a refusal is about this user's rights. From etcd 3.6 on, they also apply to a member's status. */
    static boolean denies(StatusSample.Response response) {
        return response instanceof StatusSample.InvalidResponse invalid && DENIED.contains(invalid.why());
    }
}
