package muster.study.comparison;

import java.util.List;
import muster.engine.report.Findings;

/**
 * Calculates how long two members reported themselves as leader at the same time. The members are polled separately, so the precision of
 * the result is the polling interval.
 */
final class TwoLeaders {

    private TwoLeaders() {}

    static long nanos(List<Findings.Lane> lanes) {
        long overlap = 0;
        for (int i = 0; i < lanes.size(); i++) {
            for (int j = i + 1; j < lanes.size(); j++) {
                overlap += overlap(lanes.get(i), lanes.get(j));
            }
        }
        return overlap;
    }

    private static long overlap(Findings.Lane one, Findings.Lane other) {
        long overlap = 0;
        for (Findings.RolePeriod mine : leaderTerms(one)) {
            for (Findings.RolePeriod theirs : leaderTerms(other)) {
                long from = Math.max(mine.fromNanos(), theirs.fromNanos());
                long to = Math.min(mine.toNanos(), theirs.toNanos());
                overlap += Math.max(0, to - from);
            }
        }
        return overlap;
    }

    private static List<Findings.RolePeriod> leaderTerms(Findings.Lane lane) {
        return lane.stretches().stream()
                .filter(stretch -> stretch.state().equals("leader"))
                .toList();
    }
}
