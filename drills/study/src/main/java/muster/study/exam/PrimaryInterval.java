package muster.study.exam;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.call.LogPosition;
import muster.engine.evidence.Evidence;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;

/**
 * A period in which one server continuously reported itself as primary on one timeline, from the first such status sample to the last.
 *
 * @param server the server's name
 * @param timeline the timeline that it wrote
 */
record PrimaryInterval(String server, long timeline, long fromNanos, long toNanos) {

    /** Returns every such period of a run. */
    static List<PrimaryInterval> of(Evidence evidence) {
        List<PrimaryInterval> primaryIntervals = new ArrayList<>();
        for (Member member : evidence.facts().members()) {
            PrimaryInterval open = null;
            for (StatusSample sample : evidence.statusSamples()) {
                if (!sample.member().equals(member.name())) {
                    continue;
                }
                StatusSample.MemberState answer = sample.state();
                if (answer == null || answer.role() != StatusSample.Role.LEADER) {
                    if (open != null) {
                        primaryIntervals.add(open);
                    }
                    open = null;
                } else if (open == null || open.timeline != answer.term()) {
                    if (open != null) {
                        primaryIntervals.add(open);
                    }
                    open = new PrimaryInterval(
                            member.name(), answer.term(), sample.askedNanos(), sample.answeredNanos());
                } else {
                    open = new PrimaryInterval(open.server, open.timeline, open.fromNanos, sample.answeredNanos());
                }
            }
            if (open != null) {
                primaryIntervals.add(open);
            }
        }
        return primaryIntervals;
    }

    /** True if the response with this log position came from this server on this timeline. */
    boolean produced(Optional<LogPosition> position) {
        return position.isPresent()
                && position.get().member().equals(server)
                && position.get().epoch() == timeline;
    }
}
