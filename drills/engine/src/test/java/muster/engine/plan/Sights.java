package muster.engine.plan;

import java.util.List;
import java.util.stream.IntStream;
import muster.engine.member.LeadershipView;
import muster.engine.member.StatusSample;
import muster.engine.member.StatusSample.Role;

/** Builds status samples and leadership views for tests. */
public final class Sights {

    private Sights() {}

    static LeadershipView following(String leader, int members) {
        return new LeadershipView(IntStream.rangeClosed(1, members)
                .mapToObj(i -> state("m" + i, leader, 0, 10, 10))
                .toList());
    }

    static StatusSample state(String member, String leader, long askedNanos, long index, long applied) {
        Role role = member.equals(leader) ? Role.LEADER : Role.FOLLOWER;
        return new StatusSample(
                member,
                askedNanos,
                askedNanos + 1,
                new StatusSample.RaftSample(member, role, leader, 4, index, applied, "3.4.23", 1, List.of()));
    }

    /** An etcd member that answers and knows no leader. */
    public static StatusSample alone(String member) {
        return new StatusSample(
                member,
                0,
                1,
                new StatusSample.RaftSample(member, Role.NO_LEADER, null, 4, 10, 10, "3.4.23", 1, List.of()));
    }

    /** A PostgreSQL server: the primary, or one that streams from it. */
    static StatusSample server(String member, String primary, String... alarms) {
        Role role = member.equals(primary) ? Role.LEADER : Role.FOLLOWER;
        return new StatusSample(
                member,
                0,
                1,
                new StatusSample.ReplicationSample("7", role, primary, 1, 10, 10, "15.20", 1, 0, List.of(alarms)));
    }

    static StatusSample dead(String member) {
        return new StatusSample(member, 0, 1, new StatusSample.ConnectionRefused("refused the connection"));
    }
}
