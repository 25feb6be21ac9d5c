package muster.study.exam;

import java.util.ArrayList;
import java.util.List;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/**
 * A period in which every request for a member's status failed in the same way.
 *
 * @param member the member's name
 * @param period from the first of these requests to the end of the last
 */
record MemberOutage(String member, Interval period) {

    /**
     * Returns every such period of a run, in the order of the members and of time.
     *
     * @param failure {@link StatusSample.ConnectionRefused} or {@link StatusSample.TimedOut}
     */
    static List<MemberOutage> of(Evidence evidence, Class<? extends StatusSample.Response> failure) {
        List<MemberOutage> outages = new ArrayList<>();
        for (Member member : evidence.facts().members()) {
            @Nullable MemberOutage open = null;
            for (StatusSample sample : evidence.statusSamples()) {
                if (!sample.member().equals(member.name())) {
                    continue;
                }
                if (failure.isInstance(sample.response())) {
                    long from = open == null ? sample.askedNanos() : open.period.fromNanos();
                    open = new MemberOutage(member.name(), new Interval(from, sample.answeredNanos()));
                } else if (open != null) {
                    outages.add(open);
                    open = null;
                }
            }
            if (open != null) {
                outages.add(open);
            }
        }
        return outages;
    }
}
