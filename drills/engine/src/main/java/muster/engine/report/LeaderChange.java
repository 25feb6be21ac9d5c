package muster.engine.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.Quorum;
import muster.engine.member.StatusSample;

/**
 * Determines from each member's status who led before the fault, when the members stopped reporting that leader, and when they agreed on
 * the next one.
 */
final class LeaderChange {

    private final Map<String, List<StatusSample>> samples = new LinkedHashMap<>();
    private final int needed;
    private final long zeroNanos;

    /**
     * @param zeroNanos the time of the fault
     */
    LeaderChange(Evidence evidence, long zeroNanos) {
        this.zeroNanos = zeroNanos;
        int voters = evidence.facts().members().size();
        boolean elects = evidence.statusSamples().stream()
                .noneMatch(sample -> sample.response() instanceof StatusSample.ReplicationSample);
        needed = elects ? new Quorum(voters, voters).needed() : 1;
        for (Member member : evidence.facts().members()) {
            samples.put(
                    member.name(),
                    evidence.statusSamples().stream()
                            .filter(sample -> sample.member().equals(member.name()))
                            .toList());
        }
    }

    /**
     * A new leader with a majority of followers.
     *
     * @param at when the majority was complete
     */
    record Successor(String leader, long term, Interval at) {}

    /** Returns the leader at the time of the fault, according to the last status samples before it; empty if no majority agreed on one. */
    Optional<LeadershipView.AgreedLeader> before() {
        List<StatusSample> last = samples.values().stream()
                .flatMap(
                        list -> list.stream()
                                .filter(sample -> sample.answeredNanos() <= zeroNanos)
                                .reduce((left, right) -> right)
                                .stream())
                .toList();
        return new LeadershipView(last).leadership() instanceof LeadershipView.AgreedLeader agreed
                        && agreed.supporters() >= needed
                ? Optional.of(agreed)
                : Optional.empty();
    }

    /** Returns when the last member stopped reporting a leader in its term. Empty if a member reported it in its last status sample. */
    Optional<Interval> leaderLost(LeadershipView.AgreedLeader leader) {
        long from = Long.MIN_VALUE;
        long to = Long.MIN_VALUE;
        for (List<StatusSample> list : samples.values()) {
            int last = lastIndex(list, sample -> names(sample, leader.leader(), leader.term()));
            if (last < 0) {
                continue;
            }
            if (last == list.size() - 1) {
                return Optional.empty();
            }
            from = Math.max(from, list.get(last).askedNanos());
            to = Math.max(to, list.get(last + 1).answeredNanos());
        }
        return from == Long.MIN_VALUE ? Optional.empty() : Optional.of(new Interval(from, Math.max(from, to)));
    }

    /**
     * Returns the first leader after a term that a majority reported, including the leader itself. Each member's change lies between its
     * last sample that contradicts the new leader and its first one that reports it. The majority was complete when the last necessary
     * member had changed.
     */
    Optional<Successor> after(long term) {
        TreeSet<Long> terms = new TreeSet<>();
        samples.values()
                .forEach(list -> list.stream()
                        .map(StatusSample::state)
                        .filter(state -> state != null && state.leader() != null && state.term() > term)
                        .forEach(state -> terms.add(state.term())));
        return terms.stream().flatMap(later -> successor(later).stream()).findFirst();
    }

    private Optional<Successor> successor(long term) {
        for (String leader : samples.keySet()) {
            Optional<Interval> own = joined(leader, leader, term);
            if (own.isEmpty()) {
                continue;
            }
            List<Interval> others = samples.keySet().stream()
                    .filter(member -> !member.equals(leader))
                    .flatMap(member -> joined(member, leader, term).stream())
                    .toList();
            if (others.size() >= needed - 1) {
                return Optional.of(new Successor(leader, term, complete(own.get(), others)));
            }
        }
        return Optional.empty();
    }

    private Interval complete(Interval own, List<Interval> others) {
        if (needed == 1) {
            return own;
        }
        List<Long> from =
                new ArrayList<>(others.stream().map(Interval::fromNanos).toList());
        List<Long> to = new ArrayList<>(others.stream().map(Interval::toNanos).toList());
        Collections.sort(from);
        Collections.sort(to);
        return new Interval(
                Math.max(own.fromNanos(), from.get(needed - 2)), Math.max(own.toNanos(), to.get(needed - 2)));
    }

    private Optional<Interval> joined(String member, String leader, long term) {
        List<StatusSample> list = samples.getOrDefault(member, List.of());
        for (int i = 0; i < list.size(); i++) {
            if (names(list.get(i), leader, term)) {
                long from = i == 0
                        ? Math.min(zeroNanos, list.get(i).askedNanos())
                        : list.get(i - 1).askedNanos();
                return Optional.of(new Interval(from, list.get(i).answeredNanos()));
            }
        }
        return Optional.empty();
    }

    private static boolean names(StatusSample sample, String leader, long term) {
        StatusSample.MemberState state = sample.state();
        return state != null && leader.equals(state.leader()) && state.term() == term;
    }

    private static int lastIndex(List<StatusSample> list, Predicate<StatusSample> wanted) {
        for (int i = list.size() - 1; i >= 0; i--) {
            if (wanted.test(list.get(i))) {
                return i;
            }
        }
        return -1;
    }
}
