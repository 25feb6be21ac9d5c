package muster.engine.check;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import muster.engine.evidence.Evidence;
import muster.engine.member.StatusSample;

/**
 * The leaders of a run by term, according to the members' status. In raft a term has at most one leader, and a member that is reported as
 * the leader of a term was elected in it by a majority (Ongaro & Ousterhout 2014, election safety). So a report from a single member proves
 * an election.
 *
 * @param terms the leaders, sorted by term
 * @param lastTerm the highest term that any member reported, with or without a leader
 */
public record LeaderTerms(List<LeaderTerm> terms, long lastTerm) {

    public LeaderTerms {
        terms = List.copyOf(terms);
    }

    /** Returns the leaders of a run; none if no member ever reported one. */
    public static LeaderTerms of(Evidence evidence) {
        TreeMap<Long, List<StatusSample>> naming = new TreeMap<>();
        long lastTerm = 0;
        for (StatusSample sample : evidence.statusSamples()) {
            StatusSample.MemberState state = sample.state();
            if (state == null) {
                continue;
            }
            lastTerm = Math.max(lastTerm, state.term());
            if (state.leader() != null) {
                naming.computeIfAbsent(state.term(), term -> new ArrayList<>()).add(sample);
            }
        }
        List<LeaderTerm> terms = new ArrayList<>();
        naming.forEach((term, samples) -> terms.add(leaderTerm(term, samples)));
        return new LeaderTerms(terms, lastTerm);
    }

    /** The number of leaders elected after the run started. */
    public int elections() {
        return Math.max(0, terms.size() - 1);
    }

    private static LeaderTerm leaderTerm(long term, List<StatusSample> samples) {
        List<StatusSample> own = samples.stream()
                .filter(sample -> role(sample) == StatusSample.Role.LEADER)
                .toList();
        long to = (own.isEmpty() ? samples : own)
                .stream().mapToLong(StatusSample::answeredNanos).max().orElseThrow();
        return new LeaderTerm(
                leader(samples.getFirst()), term, samples.getFirst().askedNanos(), to);
    }

    private static String leader(StatusSample sample) {
        StatusSample.MemberState state = sample.state();
        String leader = state == null ? null : state.leader();
        return leader == null ? "" : leader;
    }

    private static StatusSample.Role role(StatusSample sample) {
        StatusSample.MemberState state = sample.state();
        return state == null ? StatusSample.Role.NO_LEADER : state.role();
    }
}
