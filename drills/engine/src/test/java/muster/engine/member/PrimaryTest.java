package muster.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import muster.engine.json.Json;
import muster.engine.member.StatusSample.Role;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Leadership of PostgreSQL servers, which have no leader election. */
class PrimaryTest {

    @Test
    void onlyPrimary_isAgreedLeader() {
        LeadershipView view = view(server("p1", Role.LEADER, "p1", 1), server("p2", Role.FOLLOWER, "p1", 1));

        assertThat(view.leadership()).isEqualTo(new LeadershipView.AgreedLeader("p1", 1, 2));
        assertThat(view.needed()).isEqualTo(1);
    }

    @Test
    void standbyOfAStandby_followsThePrimary() {
        LeadershipView view = view(
                server("p1", Role.FOLLOWER, "p2", 2),
                server("p2", Role.LEADER, "p2", 2),
                server("p3", Role.FOLLOWER, "p1", 2));

        assertThat(view.leadership()).isEqualTo(new LeadershipView.AgreedLeader("p2", 2, 3));
    }

    @Test
    void standbyOfAStandbyWithoutUpstream_followsNobody() {
        LeadershipView view = view(
                server("p1", Role.NO_LEADER, null, 2),
                server("p2", Role.LEADER, "p2", 2),
                server("p3", Role.FOLLOWER, "p1", 2));

        assertThat(view.leadership()).isEqualTo(new LeadershipView.AgreedLeader("p2", 2, 1));
    }

    @Test
    void promotedStandby_leadsWhileOldPrimaryIsDown() {
        LeadershipView view = view(dead("p1"), server("p2", Role.LEADER, "p2", 2));

        assertThat(view.leadership()).isEqualTo(new LeadershipView.AgreedLeader("p2", 2, 1));
    }

    @Test
    void twoPrimaries_areConflictingLeaders() {
        LeadershipView view = view(server("p1", Role.LEADER, "p1", 1), server("p2", Role.LEADER, "p2", 2));

        assertThat(view.leadership()).isEqualTo(new LeadershipView.ConflictingLeaders(Map.of("p1", "p1", "p2", "p2")));
    }

    @Test
    void standbyAlone_hasNoLeader() {
        LeadershipView view = view(dead("p1"), server("p2", Role.NO_LEADER, null, 1));

        assertThat(view.leadership())
                .isEqualTo(new LeadershipView.NoLeader("no primary: every server that answers is in recovery"));
    }

    @Test
    void replicationSample_survivesRoundTrip() {
        StatusSample sample = server("p2", Role.FOLLOWER, "p1", 3);

        assertThat(Json.read(StatusSample.class, Json.write(sample))).isEqualTo(sample);
    }

    private static LeadershipView view(StatusSample... samples) {
        return new LeadershipView(List.of(samples));
    }

    private static StatusSample server(String member, Role role, @Nullable String leader, long timeline) {
        return new StatusSample(
                member,
                0,
                1,
                new StatusSample.ReplicationSample(
                        "7300000000000000001",
                        role,
                        leader,
                        timeline,
                        84_000_000,
                        84_000_000,
                        "15.20",
                        8,
                        0,
                        List.of()));
    }

    private static StatusSample dead(String member) {
        return new StatusSample(member, 0, 1, new StatusSample.ConnectionRefused("refused the connection"));
    }
}
