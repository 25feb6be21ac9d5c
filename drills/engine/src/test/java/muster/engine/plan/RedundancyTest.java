package muster.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import muster.engine.fault.ScriptedSite;
import muster.engine.member.LeadershipView;
import muster.engine.member.StoreKind;
import org.junit.jupiter.api.Test;

class RedundancyTest {

    private final Redundancy redundancy = new Redundancy(ScriptedSite.working(3).members(), StoreKind.ETCD);

    @Test
    void unreachableMember_isReportedAsMissing() {
        assertThat(redundancy.judge(new LeadershipView(List.of(
                        Sights.state("m1", "m1", 0, 9, 9), Sights.state("m2", "m1", 0, 9, 9), Sights.dead("m3")))))
                .isEqualTo(new Redundancy.State(false, "m3 does not answer"));
    }

    @Test
    void storeWithoutALeader_isFullOnceEveryMemberAnswers() {
        Redundancy peers = new Redundancy(ScriptedSite.working(2).members(), StoreKind.NODES);

        assertThat(peers.judge(new LeadershipView(List.of(Sights.alone("m1"), Sights.dead("m2")))))
                .isEqualTo(new Redundancy.State(false, "m2 does not answer"));
        assertThat(peers.judge(new LeadershipView(List.of(Sights.alone("m1"), Sights.alone("m2")))))
                .isEqualTo(new Redundancy.State(true, "every node answers"));
    }

    @Test
    void redundancy_isFullOnceFollowersHaveCaughtUp() {
        redundancy.judge(view(0, 100, 90, 90));

        assertThat(redundancy.judge(view(100, 120, 100, 101)))
                .isEqualTo(new Redundancy.State(true, "3 of 3 voters, no lag"));
    }

    @Test
    void laggingFollower_isReportedAsBehind() {
        redundancy.judge(view(0, 100, 90, 90));

        assertThat(redundancy.judge(view(100, 120, 99, 101)))
                .isEqualTo(new Redundancy.State(false, "m2 is 1 entries behind"));
    }

    @Test
    void outdatedFollowerSample_isIgnored() {
        redundancy.judge(view(0, 100, 90, 90));

        assertThat(redundancy.judge(view(0, 120, 100, 101)).full()).isFalse();
    }

    private static LeadershipView view(long askedNanos, long index, long second, long third) {
        return new LeadershipView(List.of(
                Sights.state("m1", "m1", askedNanos, index, index),
                Sights.state("m2", "m1", askedNanos, second, second),
                Sights.state("m3", "m1", askedNanos, third, third)));
    }
}
