package muster.engine.plan;

import java.util.List;
import java.util.Map;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.engine.member.Terminology;
import org.jspecify.annotations.Nullable;

/**
 * Checks for full redundancy: every voter answers, follows the same leader and has no replication lag. Members are asked at different times
 * while the log grows. So a follower counts as caught up if it has applied the leader's index from an earlier status of the leader.
 * In a store without a leader, it is enough that every member answers.
 */
public final class Redundancy {

    /**
     * The result of the check.
     *
     * @param full true if nothing is missing
     * @param text a description of the state
     */
    public record State(boolean full, String text) {}

    private final List<Member> members;
    private final Terminology terms;
    private final boolean led;
    private @Nullable StatusSample earlierLeader;

    public Redundancy(List<Member> members, StoreKind store) {
        this.members = members;
        this.terms = store.terms();
        this.led = store.leader() != StoreKind.Leader.NONE;
    }

    public State judge(LeadershipView view) {
        Map<String, StatusSample.MemberState> raftSamples = view.states();
        List<String> absent = members.stream()
                .map(Member::name)
                .filter(name -> !raftSamples.containsKey(name))
                .toList();
        if (!absent.isEmpty()) {
            return new State(false, "%s does not answer".formatted(String.join(", ", absent)));
        }
        if (!led) {
            return new State(true, "every %s answers".formatted(terms.member()));
        }
        if (!(view.leadership() instanceof LeadershipView.AgreedLeader agreed)
                || agreed.supporters() < members.size()) {
            return new State(false, "not every %s follows one %s".formatted(terms.member(), terms.leader()));
        }
        StatusSample leader = view.statusSamples().stream()
                .filter(sample -> sample.member().equals(agreed.leader()))
                .findFirst()
                .orElseThrow();
        StatusSample before = earlierLeader;
        if (before == null || !before.member().equals(leader.member())) {
            earlierLeader = leader;
            return new State(false, "waiting for a second status from %s".formatted(leader.member()));
        }
        boolean askedSince = view.statusSamples().stream()
                .filter(sample -> !sample.member().equals(leader.member()))
                .allMatch(sample -> sample.askedNanos() >= before.answeredNanos());
        if (!askedSince) {
            return new State(false, "waiting for every %s's second status".formatted(terms.member()));
        }
        earlierLeader = leader;
        List<String> behind = behind(raftSamples, before);
        return behind.isEmpty()
                ? new State(true, "%d of %d %s, no lag".formatted(members.size(), members.size(), terms.voters()))
                : new State(false, String.join(", ", behind));
    }

    private List<String> behind(Map<String, StatusSample.MemberState> raftSamples, StatusSample leader) {
        StatusSample.MemberState leads = raftSamples.get(leader.member());
        StatusSample.MemberState before = leader.state();
        if (leads == null || before == null) {
            return List.of("the %s does not answer".formatted(terms.leader()));
        }
        return raftSamples.entrySet().stream()
                .filter(entry -> entry.getValue().applied() < before.index())
                .map(entry -> "%s is %d %s behind"
                        .formatted(
                                entry.getKey(),
                                before.index() - entry.getValue().applied(),
                                terms.behind()))
                .toList();
    }
}
