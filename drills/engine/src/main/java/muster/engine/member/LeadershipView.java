package muster.engine.member;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The status of every member, each asked directly. Shows which members did not answer, and whether the members agree on a leader.
 *
 * @param statusSamples one sample per member, in the site's order
 */
public record LeadershipView(List<StatusSample> statusSamples) {

    public LeadershipView {
        statusSamples = List.copyOf(statusSamples);
    }

    /** The leader according to the members. */
    public sealed interface Leadership {}

    /**
     * All evidence agrees on one leader. In raft, a member reports itself as leader, and a majority of the voters reports the same leader
     * in the same term. In PostgreSQL, exactly one server is a primary.
     *
     * @param leader the leader's name
     * @param term its term, or its timeline
     * @param supporters the number of members that report it, including itself
     */
    public record AgreedLeader(String leader, long term, int supporters) implements Leadership {}

    /**
     * The responding members report different leaders.
     *
     * @param claims the leader that each responding member reports, or "nobody"
     */
    public record ConflictingLeaders(Map<String, String> claims) implements Leadership {}

    /**
     * No leader with a majority of followers is known.
     *
     * @param why the reason
     */
    public record NoLeader(String why) implements Leadership {}

    /**
     * Returns the number of voters, and how many of them follow the agreed leader; 0 if there is none. A responding member without a leader
     * does not count towards the majority. Learners have no vote.
     */
    public Quorum quorum() {
        return new Quorum(voters(), leadership() instanceof AgreedLeader agreed ? agreed.supporters() : 0);
    }

    private int voters() {
        int learners = (int) states().values().stream()
                .filter(state -> state.role() == StatusSample.Role.LEARNER)
                .count();
        return statusSamples.size() - learners;
    }

    private int majority() {
        return new Quorum(voters(), 0).needed();
    }

    /**
     * Determines the leader. In raft it is the member that reports itself as leader, if a majority of voters reports the same in the same
     * term. A partitioned member may have a higher term, because without pre-vote each of its candidacies starts a new one. PostgreSQL has
     * no elections; there the leader is the only server that is not in recovery, and two such servers are a conflict.
     */
    public Leadership leadership() {
        Map<String, StatusSample.MemberState> raftSamples = states();
        if (raftSamples.isEmpty()) {
            return new NoLeader("no member answers");
        }
        return elects() ? elected(raftSamples) : primary(raftSamples);
    }

    /** The number of members that must follow a leader: a majority in a store with elections; only itself in a store without. */
    public int needed() {
        return elects() ? majority() : 1;
    }

    /** True if the members elect a leader; false for PostgreSQL, where a person or a tool promotes a primary. */
    public boolean elects() {
        return statusSamples.stream().noneMatch(sample -> sample.response() instanceof StatusSample.ReplicationSample);
    }

    private Leadership primary(Map<String, StatusSample.MemberState> raftSamples) {
        List<String> primaries = raftSamples.entrySet().stream()
                .filter(entry -> entry.getValue().role() == StatusSample.Role.LEADER)
                .map(Map.Entry::getKey)
                .toList();
        return switch (primaries.size()) {
            case 0 -> new NoLeader("no primary: every server that answers is in recovery");
            case 1 -> {
                String name = primaries.getFirst();
                long timeline = Objects.requireNonNull(raftSamples.get(name)).term();
                yield new AgreedLeader(name, timeline, supporters(name, timeline));
            }
            default -> new ConflictingLeaders(claims(raftSamples));
        };
    }

    private Leadership elected(Map<String, StatusSample.MemberState> raftSamples) {
        for (Map.Entry<String, StatusSample.MemberState> entry : raftSamples.entrySet()) {
            String name = entry.getKey();
            StatusSample.MemberState own = entry.getValue();
            int supporterCount = own.role() == StatusSample.Role.LEADER ? supporters(name, own.term()) : 0;
            if (supporterCount >= majority()) {
                return new AgreedLeader(name, own.term(), supporterCount);
            }
        }
        long term = raftSamples.values().stream()
                .mapToLong(StatusSample.MemberState::term)
                .max()
                .orElseThrow();
        Map<String, String> claims = claims(raftSamples);
        long named = claims.values().stream().distinct().count();
        if (named > 1) {
            return new ConflictingLeaders(claims);
        }
        @Nullable String leader = raftSamples.values().iterator().next().leader();
        if (leader == null) {
            return new NoLeader("no leader");
        }
        return new NoLeader(
                raftSamples.containsKey(leader)
                        ? "%s is the leader according to %d, but a majority is %d"
                                .formatted(leader, supporters(leader, term), majority())
                        : "%s is still reported as leader, but does not answer".formatted(leader));
    }

    /**
     * Returns the status of each responding member by its name, in the site's order. A leader that was reported by its id, because its name
     * was not known yet, has its name here if it is among the responding members. For a standby that streams from another standby, the leader
     * is the primary from which both receive their data.
     */
    public Map<String, StatusSample.MemberState> states() {
        Map<String, String> names = new HashMap<>();
        Map<String, StatusSample.MemberState> raftSamples = new LinkedHashMap<>();
        for (StatusSample sample : statusSamples) {
            StatusSample.MemberState state = sample.state();
            if (state != null) {
                names.put(state.id(), sample.member());
                raftSamples.put(sample.member(), state);
            }
        }
        raftSamples.replaceAll((name, state) -> named(state, names));
        Map<String, StatusSample.MemberState> direct = Map.copyOf(raftSamples);
        raftSamples.replaceAll((name, state) -> throughStandbys(state, direct));
        return raftSamples;
    }

    /** A standby can stream from another standby. It follows the server at the end of that chain. */
    private static StatusSample.MemberState throughStandbys(
            StatusSample.MemberState state, Map<String, StatusSample.MemberState> direct) {
        if (!(state instanceof StatusSample.ReplicationSample server) || server.leader() == null) {
            return state;
        }
        String leader = server.leader();
        for (int step = 0; step < direct.size(); step++) {
            StatusSample.MemberState upstream = direct.get(leader);
            if (upstream == null || upstream.leader() == null || upstream.role() == StatusSample.Role.LEADER) {
                break;
            }
            leader = upstream.leader();
        }
        return leader.equals(server.leader())
                ? server
                : new StatusSample.ReplicationSample(
                        server.id(),
                        server.role(),
                        leader,
                        server.term(),
                        server.index(),
                        server.applied(),
                        server.version(),
                        server.databaseBytes(),
                        server.waiters(),
                        server.alarms());
    }

    private static StatusSample.MemberState named(StatusSample.MemberState answer, Map<String, String> names) {
        String leader = answer.leader();
        String name = leader == null ? null : names.get(leader);
        return switch (answer) {
            case StatusSample.ReplicationSample server -> server;
            case StatusSample.RaftSample raft when name == null -> raft;
            case StatusSample.RaftSample raft ->
                new StatusSample.RaftSample(
                        raft.id(),
                        raft.role(),
                        name,
                        raft.term(),
                        raft.index(),
                        raft.applied(),
                        raft.version(),
                        raft.databaseBytes(),
                        raft.alarms());
        };
    }

    private static Map<String, String> claims(Map<String, StatusSample.MemberState> raftSamples) {
        Map<String, String> claims = new TreeMap<>();
        raftSamples.forEach((name, state) -> claims.put(name, Objects.requireNonNullElse(state.leader(), "nobody")));
        return claims;
    }

    private int supporters(String leader, long term) {
        return (int) states().values().stream()
                .filter(state -> leader.equals(state.leader()) && state.term() == term)
                .filter(state -> state.role() != StatusSample.Role.LEARNER)
                .count();
    }
}
