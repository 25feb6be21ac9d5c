package muster.engine.report;

import java.util.List;
import java.util.Optional;
import muster.engine.call.Outcome;
import muster.engine.check.LeaderTerm;
import muster.engine.check.LeaderTerms;
import muster.engine.check.WriteAccounting;
import muster.engine.evidence.Evidence;

/**
 * The signs that a former leader went on while its successor was known. A dead or suspended member is no second leader.
 *
 * @param nanos how long it still answered that it leads
 * @param writes the writes that a former primary acknowledged, and that the cluster does not have
 */
public record TwoLeaders(long nanos, long writes) {
    /** Returns the signs in a run; empty if there are none. */
    static Optional<TwoLeaders> of(Evidence evidence, WriteAccounting accounting) {
        // An answer may have been recorded this much later than it was given.
        long stall = evidence.worstStallNanos().orElse(0L);
        List<LeaderTerm> terms = LeaderTerms.of(evidence).terms();
        long overlap = 0;
        long writes = 0;
        for (int i = 1; i < terms.size(); i++) {
            LeaderTerm former = terms.get(i - 1);
            LeaderTerm next = terms.get(i);
            if (!former.leader().equals(next.leader())) {
                overlap += Math.max(0, former.toNanos() - stall - next.fromNanos());
                writes += accounting.missing().stream()
                        .filter(write -> write.settled() instanceof Outcome.Acked acked
                                && acked.stamp().epoch() == former.term()
                                && write.returnNanos() - evidence.stallNanosAt(write.returnNanos()) > next.fromNanos())
                        .count();
            }
        }
        return overlap + writes == 0 ? Optional.empty() : Optional.of(new TwoLeaders(overlap, writes));
    }
}
