package muster.study.exam;

import java.util.ArrayList;
import java.util.List;
import muster.engine.history.Evidence;
import muster.engine.history.LeadershipView;
import muster.engine.history.Member;
import muster.engine.history.StatusSample;

/** The latest status of every member before a given time. */
public final class LastStatus {

    private LastStatus() {}

    /** Returns the status at the end of the last step. */
    public static LeadershipView atEnd(Evidence evidence) {
        return before(evidence, evidence.stepsEndNanos());
    }

    static LeadershipView before(Evidence evidence, long untilNanos) {
        List<StatusSample> last = new ArrayList<>();
        for (Member member : evidence.facts().members()) {
            evidence.statusSamples().stream()
                    .filter(sample -> sample.member().equals(member.name()) && sample.answeredNanos() <= untilNanos)
                    .reduce((left, right) -> right)
                    .ifPresent(last::add);
        }
        return new LeadershipView(last);
    }
}
