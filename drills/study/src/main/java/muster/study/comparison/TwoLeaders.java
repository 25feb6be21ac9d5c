package muster.study.comparison;

import java.util.List;
import muster.engine.report.Findings.LeaderPeriod;

/**
 * Calculates how long a former leader still called itself the leader while its successor was known. Only a member that answers can do so: a
 * dead or suspended one is no second leader.
 */
final class TwoLeaders {

    private TwoLeaders() {}

    /**
     * @param leaders the leaders, by term
     * @param stallNanos Muster's longest own delay; an answer may have been recorded that much later than it was given
     */
    static long nanos(List<LeaderPeriod> leaders, long stallNanos) {
        long overlap = 0;
        for (int i = 1; i < leaders.size(); i++) {
            LeaderPeriod former = leaders.get(i - 1);
            LeaderPeriod next = leaders.get(i);
            if (!former.leader().equals(next.leader())) {
                overlap += Math.max(0, former.toNanos() - Math.max(0, stallNanos) - next.fromNanos());
            }
        }
        return overlap;
    }
}
