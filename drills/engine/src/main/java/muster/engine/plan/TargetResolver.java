package muster.engine.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.Quorum;

/**
 * Resolves the target of a step to members.
 *
 * @param members the voters, in the site's order
 * @param program true for the nodes of a program: the first member stands in for a leader that is not known
 */
public record TargetResolver(List<Member> members, boolean program) {

    /** How long one more injection and its recovery can take on a busy machine, with both verified over slow links. */
    private static final Duration TURN = Duration.ofSeconds(5);

    public TargetResolver(List<Member> members) {
        this(members, false);
    }

    /**
     * Returns the members that a target currently refers to, the leader first.
     *
     * @throws UserException if there is no leader, or no member has that name
     */
    public List<Member> resolve(Target target, LeadershipView view) {
        return switch (target) {
            case Target.Leader any -> List.of(leader(view));
            case Target.Follower any -> {
                if (members.size() == 1) {
                    throw new UserException(EngineError.NO_FOLLOWER.with(), "choose another drill: muster drills");
                }
                yield List.of(leaderFirst(view).get(1));
            }
            case Target.QuorumOfMembers any -> {
                Quorum quorum = new Quorum(members.size(), members.size());
                yield leaderFirst(view).subList(0, quorum.tolerates() + 1);
            }
            case Target.Minority any -> {
                Quorum quorum = new Quorum(members.size(), members.size());
                yield leaderFirst(view).subList(0, Math.max(1, quorum.tolerates()));
            }
            case Target.Every every -> leaderFirst(view);
            case Target.Spared any -> List.of(leaderFirst(view).getLast());
            case Target.Hit hit ->
                throw UserException.usage(EngineError.NO_FAILED_MEMBER.with(), "put the step inside an inject");
            case Target.Nth nth -> List.of(nth(nth.number()));
            case Target.OfApplication of ->
                List.of(Optional.ofNullable(of.located())
                        .map(located -> members.stream()
                                .filter(member -> member.name().equals(located.name()))
                                .findFirst()
                                .orElse(located))
                        .orElseThrow(() -> UserException.usage(
                                EngineError.TARGET_NOT_LOCATED.with(of.describe()), "muster run DRILL --site NAME")));
            case Target.Named named -> List.of(named(named.member()));
        };
    }

    /** True for a fault of the network on a program's only node. Such a step is left out, so that a first exercise can run on one node. */
    public boolean hasNoLink(Step.Inject inject) {
        return program
                && members.size() == 1
                && Set.of("cut", "isolate", "loss", "delay")
                        .contains(inject.fault().id());
    }

    /** Returns the members that are not targets. If there is an agreed leader among them, it comes first. */
    public List<Member> rest(List<Member> hit, LeadershipView view) {
        String leader = view.leadership() instanceof LeadershipView.AgreedLeader agreed ? agreed.leader() : "";
        return members.stream()
                .filter(member -> !hit.contains(member))
                .sorted(Comparator.comparing(member -> !member.name().equals(leader)))
                .toList();
    }

    /**
     * Returns how long a fault of this step can stay open as planned. Faults are injected and recovered one after the other, so the first
     * waits for all others. Only a program's many nodes get that time: on servers, a longer timer is a longer outage if Muster dies.
     */
    public Duration openAtMost(Step.Inject inject, LeadershipView view) {
        if (!program) {
            return inject.atMost();
        }
        int injections = Step.flatten(List.of(inject))
                .mapToInt(step -> step instanceof Step.Inject each
                        ? resolve(each.target(), view).size()
                        : 0)
                .sum();
        return inject.atMost().plus(TURN.multipliedBy(injections - 1));
    }

    private List<Member> leaderFirst(LeadershipView view) {
        Member leader = leader(view);
        List<Member> sorted = new ArrayList<>(members);
        sorted.sort(Comparator.comparing(member -> !member.equals(leader)));
        return sorted;
    }

    private Member leader(LeadershipView view) {
        if (view.leadership() instanceof LeadershipView.AgreedLeader agreed) {
            return named(agreed.leader());
        }
        if (program) {
            return members.getFirst();
        }
        throw new UserException(EngineError.NO_LEADER.with(), "muster status");
    }

    private Member nth(int number) {
        if (number > members.size()) {
            throw UserException.usage(EngineError.TARGET_OUT_OF_RANGE.with(number, members.size()), "muster drills");
        }
        return members.get(number - 1);
    }

    private Member named(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> UserException.usage(
                        EngineError.UNKNOWN_MEMBER.with(
                                name,
                                String.join(
                                        ", ", members.stream().map(Member::name).toList())),
                        "muster status"));
    }
}
