package muster.engine.report;

import java.util.Optional;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.member.StatusSample;

/** Finds the promotions that the drill started. In a store without elections, a write outage can only be explained together with them. */
final class Promotions {

    private Promotions() {}

    /**
     * The start of a promotion.
     *
     * @param member the member to promote
     * @param atNanos when the promotion was started
     */
    record PromotionStart(String member, long atNanos) {}

    /** Returns the first promotion after a given time. */
    static Optional<PromotionStart> first(Evidence evidence, long afterNanos) {
        return evidence.journal().stream()
                .filter(entry -> entry.atNanos() >= afterNanos)
                .filter(entry -> entry.event() instanceof Event.ActionStarted action
                        && action.action().equals("promote"))
                .map(entry -> new PromotionStart(((Event.ActionStarted) entry.event()).member(), entry.atNanos()))
                .findFirst();
    }

    /** True if the store elects its leaders without an operator. */
    static boolean elects(Evidence evidence) {
        return evidence.statusSamples().stream()
                .noneMatch(sample -> sample.response() instanceof StatusSample.ReplicationSample);
    }
}
