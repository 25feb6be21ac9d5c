package muster.study.exam;

import java.util.ArrayList;
import java.util.List;
import muster.engine.evidence.Evidence;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;

/** The latest status of every member. */
public final class LastStatus {

    private LastStatus() {}

    /** Returns the status at the end of the last step. */
    public static LeadershipView atEnd(Evidence evidence) {
        long untilNanos = evidence.stepsEndNanos();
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
