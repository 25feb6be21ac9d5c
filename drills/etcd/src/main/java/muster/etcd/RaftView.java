package muster.etcd;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.member.Quorum;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/**
 * The leader of a cluster, and the voters that are known to follow it.
 *
 * @param leader the leader; null if no member that answered leads
 * @param leaderId the id of the leader that most recent answers name; 0 if there is none
 * @param term the highest term with a leader; 0 if there is none
 * @param followers the voters that answered, follow that leader and are up to date, including the leader itself
 * @param quorum the number of voters, and how many of them certainly count towards a majority
 * @param serving true if a majority served a linearizable read, or would have if this user might read
 */
record RaftView(
        @Nullable MemberView leader,
        long leaderId,
        long term,
        List<MemberView> followers,
        Quorum quorum,
        boolean serving) {

    /**
     * A member that is further behind refuses requests, and cannot confirm new writes (etcd-io/etcd, {@code server/etcdserver/v3_server.go},
     * {@code maxGapBetweenApplyAndCommitIndex}).
     */
    static final long CATCHING_UP = 5_000;

    static RaftView of(List<MemberView> members) {
        List<MemberView> voters = members.stream().filter(MemberView::votes).toList();
        List<MemberView> answering =
                voters.stream().filter(voter -> voter.status() != null).toList();
        Optional<EtcdMemberStatus> newest = statuses(answering)
                .filter(status -> status.leader() != 0)
                .max(Comparator.comparingLong(EtcdMemberStatus::term)
                        .thenComparing(status -> status.role() == StatusSample.Role.LEADER));
        long leaderId = newest.map(EtcdMemberStatus::leader).orElse(0L);
        long term = newest.map(EtcdMemberStatus::term).orElse(0L);
        MemberView leader = answering.stream()
                .filter(voter -> status(voter).id() == leaderId && status(voter).leader() == leaderId)
                .findFirst()
                .orElse(null);
        long index = leader == null ? 0 : status(leader).index();
        List<MemberView> followers = voters.stream()
                .filter(voter -> voter.status() == null
                        ? voter.answers()
                                && Objects.requireNonNull(voter.answer()).denied()
                        : leaderId != 0
                                && status(voter).leader() == leaderId
                                && status(voter).term() == term
                                && index - status(voter).index() <= CATCHING_UP)
                .toList();
        int needed = new Quorum(voters.size(), 0).needed();
        boolean serving = voters.stream()
                .filter(MemberView::answers)
                .map(voter -> Objects.requireNonNull(voter.answer()))
                .anyMatch(answer -> answer.serves() || answer.denied());
        // A served read proves a majority, even if only one of its members was asked.
        int reachable = serving ? Math.max(followers.size(), needed) : followers.size();
        return new RaftView(leader, leaderId, term, followers, new Quorum(voters.size(), reachable), serving);
    }

    /** Returns whether it is certain that no majority exists. Members that are silent or were not asked could still have one. */
    boolean lost(List<MemberView> members) {
        if (serving || followers.size() >= quorum.needed()) {
            return false;
        }
        Set<MemberView> absent = new HashSet<>();
        for (MemberView voter : members) {
            if (!voter.votes()) {
                continue;
            }
            EtcdMemberStatus status = voter.status();
            boolean refused = voter.answer() != null
                    && voter.answer().reply() instanceof StatusReply.Failed(StatusSample.ConnectionRefused _, var cause)
                    && cause != StatusReply.Cause.UNKNOWN_HOST;
            if (!voter.started() || refused || voter.foreign() || (status != null && status.leader() == 0)) {
                absent.add(voter);
            }
        }
        return quorum.voters() - absent.size() < quorum.needed();
    }

    private static Stream<EtcdMemberStatus> statuses(List<MemberView> answering) {
        return answering.stream().map(RaftView::status);
    }

    private static EtcdMemberStatus status(MemberView member) {
        return Objects.requireNonNull(member.status());
    }
}
