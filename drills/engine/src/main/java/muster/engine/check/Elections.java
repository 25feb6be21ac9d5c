package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import muster.engine.evidence.Evidence;
import muster.engine.history.OperationList;
import muster.engine.member.Quorum;
import muster.engine.member.Terminology;

/**
 * Limits the number of elections since the first fault. Undecided in these cases:
 *
 * <ul>
 * <li>No member ever reported a leader.
 * <li>There were too many elections before the fault (see {@link Baseline}).
 * <li>A responding member was polled less than twenty times a second during the fault, because a short leadership could go unnoticed
 *     between two samples. A member that times out cannot be polled that often. This is accepted if a majority of the voters was polled
 *     often enough, because every elected leader has the vote of at least one of them.
 * </ul>
 *
 * @param atMost the highest allowed number of elections
 */
@JsonTypeName("elections")
public record Elections(int atMost) implements Check, Check.Limit {

    /** The longest accepted polling period: 50 ms for twenty polls a second, plus a fifth for jitter. */
    private static final Duration DENSE = Duration.ofMillis(60);

    @Override
    public String id() {
        return "elections";
    }

    @Override
    public String allows() {
        return "at most " + atMost;
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        LeaderTerms terms = LeaderTerms.of(evidence);
        if (terms.terms().isEmpty()) {
            return new Verdict.Undecided("not measured", "No member reported a leader.");
        }
        long fault = evidence.judged().fromNanos();
        int earlier = (int) Math.max(
                0,
                terms.terms().stream()
                                .filter(leaderTerm -> leaderTerm.fromNanos() < fault)
                                .count()
                        - 1);
        List<LeaderTerm> since = terms.terms().subList(earlier, terms.terms().size());
        long baseline = evidence.stepsBeginNanos();
        int unmeasured = (int) terms.terms().stream()
                .skip(1)
                .filter(leaderTerm -> leaderTerm.fromNanos() < baseline)
                .count();
        int before = elections(
                evidence,
                terms.terms().subList(Math.min(unmeasured, earlier), earlier + 1),
                since.getFirst().term());
        return Baseline.judged(
                evidence,
                evaluate(evidence, since, terms.lastTerm()),
                before > atMost
                        ? Optional.of("%s; %d allowed".formatted(Quantities.count(before, "election"), atMost))
                        : Optional.empty());
    }

    /**
     * @param terms the leader term in which the fault occurred, and all later ones
     */
    private Verdict evaluate(Evidence evidence, List<LeaderTerm> terms, long lastTerm) {
        int elections = elections(evidence, terms, Long.MAX_VALUE);
        String term = Terminology.of(evidence.facts().store()).term();
        long firstTerm = terms.getFirst().term();
        String measured = firstTerm == lastTerm
                ? "%d (%s %d)".formatted(elections, term, firstTerm)
                : "%d (%s %d → %d)".formatted(elections, term, firstTerm, lastTerm);
        List<String> witness = terms.stream()
                .map(leaderTerm -> "%s led in %s %d from %s to %s"
                        .formatted(
                                leaderTerm.leader(),
                                term,
                                leaderTerm.term(),
                                Quantities.moment(evidence, leaderTerm.fromNanos()),
                                Quantities.moment(evidence, leaderTerm.toNanos())))
                .toList();
        if (elections > atMost) {
            return new Verdict.Broken(
                    measured, "%s; %d allowed.".formatted(Quantities.count(elections, "election"), atMost), witness);
        }
        Optional<String> sparse = tooSparse(evidence);
        if (sparse.isPresent()) {
            return new Verdict.Undecided(measured, sparse.get());
        }
        return IncompleteRun.judged(evidence, new Verdict.Holds(measured, String.join("; ", witness) + "."));
    }

    /**
     * Counts the elections after the first of these leader terms. Includes terms that only appear in an acknowledgement, because no status
     * sample shows their leader.
     */
    private static int elections(Evidence evidence, List<LeaderTerm> terms, long lastTerm) {
        Set<Long> seen = terms.stream().map(LeaderTerm::term).collect(Collectors.toSet());
        long first = terms.getFirst().term();
        OperationList calls = evidence.calls();
        long unseen = IntStream.range(0, calls.size())
                .filter(calls::mutates)
                .mapToLong(calls::epoch)
                .filter(term -> term > first && term <= lastTerm && !seen.contains(term))
                .distinct()
                .count();
        return terms.size() - 1 + (int) unseen;
    }

    private static Optional<String> tooSparse(Evidence evidence) {
        List<ProbeInterval> answering = ProbeInterval.of(evidence).stream()
                .filter(probeInterval -> probeInterval.answered() > 0)
                .toList();
        if (answering.isEmpty()) {
            return Optional.of("No member answered during the fault.");
        }
        int voters = evidence.facts().members().size();
        long dense = answering.stream().filter(Elections::dense).count();
        if (dense >= new Quorum(voters, voters).needed()) {
            return Optional.empty();
        }
        return answering.stream()
                .filter(probeInterval -> !dense(probeInterval))
                .findFirst()
                .map(probeInterval -> "%s was polled %s; a short term is visible only with a poll every 50 ms."
                        .formatted(
                                probeInterval.member(),
                                probeInterval.count() < 2
                                        ? "once"
                                        : "every " + Quantities.length(probeInterval.medianNanos())));
    }

    private static boolean dense(ProbeInterval probeInterval) {
        return probeInterval.medianNanos() <= DENSE.toNanos();
    }
}
