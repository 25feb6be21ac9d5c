package muster.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import muster.engine.member.StatusSample.Role;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LeadershipViewTest {

    @Test
    void leaderNamedByItselfAndMajority_isAgreed() {
        LeadershipView view = view(state("m1", Role.LEADER, "m1", 4), state("m2", Role.FOLLOWER, "m1", 4), dead("m3"));

        assertThat(view.leadership()).isEqualTo(new LeadershipView.AgreedLeader("m1", 4, 2));
    }

    @Test
    void unreachableLeader_countsAsNoLeader() {
        LeadershipView view =
                view(dead("m1"), state("m2", Role.FOLLOWER, "m1", 4), state("m3", Role.FOLLOWER, "m1", 4));

        assertThat(view.leadership())
                .isEqualTo(new LeadershipView.NoLeader("m1 is still reported as leader, but does not answer"));
    }

    @Test
    void leaderOfOldTerm_isNotAgreed() {
        LeadershipView view = view(
                state("m1", Role.LEADER, "m1", 4),
                state("m2", Role.NO_LEADER, null, 5),
                state("m3", Role.NO_LEADER, null, 5));

        assertThat(view.leadership())
                .isEqualTo(new LeadershipView.ConflictingLeaders(Map.of("m1", "m1", "m2", "nobody", "m3", "nobody")));
    }

    @Test
    void twoLeaders_conflictUntilMajorityFollowsOne() {
        LeadershipView split = view(state("m1", Role.LEADER, "m1", 4), state("m2", Role.LEADER, "m2", 5), dead("m3"));
        LeadershipView settled = view(
                state("m1", Role.LEADER, "m1", 4),
                state("m2", Role.LEADER, "m2", 5),
                state("m3", Role.FOLLOWER, "m2", 5));

        assertThat(split.leadership()).isInstanceOf(LeadershipView.ConflictingLeaders.class);
        assertThat(settled.leadership()).isEqualTo(new LeadershipView.AgreedLeader("m2", 5, 2));
    }

    @Test
    void leaderReportedByServerId_isShownByMemberName() {
        StatusSample follower = new StatusSample(
                "m1", 0, 1, new StatusSample.RaftSample("a1", Role.FOLLOWER, "b2", 4, 10, 10, "3.4.23", 1, List.of()));
        StatusSample leader = new StatusSample(
                "m2", 0, 1, new StatusSample.RaftSample("b2", Role.LEADER, "m2", 4, 10, 10, "3.4.23", 1, List.of()));

        assertThat(view(follower, leader).leadership()).isEqualTo(new LeadershipView.AgreedLeader("m2", 4, 2));
    }

    @Test
    void learner_isNotCountedAsVoter() {
        LeadershipView view = view(
                state("m1", Role.LEADER, "m1", 4),
                state("m2", Role.FOLLOWER, "m1", 4),
                state("m3", Role.FOLLOWER, "m1", 4),
                state("m4", Role.LEARNER, "m1", 4));

        assertThat(view.quorum()).isEqualTo(new Quorum(3, 3));
        assertThat(view.leadership()).isEqualTo(new LeadershipView.AgreedLeader("m1", 4, 3));
    }

    @Test
    void quorum_countsOnlyVotersThatFollowTheAgreedLeader() {
        LeadershipView cutOff = view(
                state("m1", Role.LEADER, "m1", 4),
                state("m2", Role.NO_LEADER, null, 4),
                state("m3", Role.FOLLOWER, "m1", 4));
        LeadershipView inAnOlderTerm = view(
                state("m1", Role.LEADER, "m1", 5),
                state("m2", Role.FOLLOWER, "m1", 4),
                state("m3", Role.FOLLOWER, "m1", 5));

        LeadershipView candidate = view(
                state("m1", Role.LEADER, "m1", 4),
                state("m2", Role.NO_LEADER, null, 9),
                state("m3", Role.FOLLOWER, "m1", 4));

        assertThat(candidate.quorum()).isEqualTo(new Quorum(3, 2));
        assertThat(cutOff.quorum()).isEqualTo(new Quorum(3, 2));
        assertThat(cutOff.quorum().describe()).isEqualTo("degraded, tolerates 0 more");
        assertThat(inAnOlderTerm.quorum()).isEqualTo(new Quorum(3, 2));
    }

    @Test
    void quorum_isNotHeldWithoutAnAgreedLeader() {
        LeadershipView noLeader = view(
                state("m1", Role.NO_LEADER, null, 4),
                state("m2", Role.NO_LEADER, null, 4),
                state("m3", Role.NO_LEADER, null, 4));

        assertThat(noLeader.quorum()).isEqualTo(new Quorum(3, 0));
        assertThat(noLeader.quorum().held()).isFalse();
    }

    @Test
    void noAnsweringMember_meansNoLeader() {
        assertThat(view(dead("m1"), dead("m2"), dead("m3")).leadership())
                .isEqualTo(new LeadershipView.NoLeader("no member answers"));
    }

    @Test
    void quorum_isDescribedWithRemainingTolerance() {
        assertThat(new Quorum(3, 3).describe()).isEqualTo("healthy, tolerates 1 more");
        assertThat(new Quorum(3, 2).describe()).isEqualTo("degraded, tolerates 0 more");
        assertThat(new Quorum(3, 1).describe()).isEqualTo("no quorum: 1 of 3, needs 2");
        assertThat(new Quorum(5, 4).describe()).isEqualTo("degraded, tolerates 1 more");
        assertThat(new Quorum(2, 2).describe()).isEqualTo("healthy, tolerates 0 more");
    }

    private static LeadershipView view(StatusSample... samples) {
        return new LeadershipView(List.of(samples));
    }

    private static StatusSample state(String member, Role role, @Nullable String leader, long term) {
        return new StatusSample(
                member, 0, 1, new StatusSample.RaftSample(member, role, leader, term, 10, 10, "3.4.23", 1, List.of()));
    }

    private static StatusSample dead(String member) {
        return new StatusSample(member, 0, 1, new StatusSample.ConnectionRefused("refused the connection"));
    }
}
