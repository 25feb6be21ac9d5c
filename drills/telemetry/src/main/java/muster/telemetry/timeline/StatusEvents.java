package muster.telemetry.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.call.Interval;
import muster.engine.evidence.Evidence;
import muster.engine.member.StatusSample;
import muster.engine.member.Terminology;
import muster.telemetry.timeline.EventTimeline.Source;
import org.jspecify.annotations.Nullable;

/**
 * The changes in the status that members report. A change happened after the query for the last old status was sent, and before the first
 * new status arrived.
 */
final class StatusEvents {

    private final Terminology terms;
    private final LeaderEvents leaders;
    private final Map<String, StatusSample> last = new HashMap<>();
    private final Map<String, EventNode> changes = new HashMap<>();
    private final List<EventNode> events = new ArrayList<>();

    private StatusEvents(String store, LeaderEvents leaders) {
        this.terms = Terminology.of(store);
        this.leaders = leaders;
    }

    static List<EventNode> of(Evidence evidence, LeaderEvents leaders) {
        StatusEvents status = new StatusEvents(evidence.facts().store(), leaders);
        evidence.statusSamples().forEach(status::read);
        return status.events;
    }

    private void read(StatusSample sample) {
        StatusSample before = last.put(sample.member(), sample);
        String text = describe(sample);
        boolean first = before == null;
        // At the start of the run only the leader's status is an event.
        if (first ? !leads(sample) : describe(before).equals(text)) {
            return;
        }
        long from = first ? sample.askedNanos() : before.askedNanos();
        EventNode change = new EventNode(
                Source.STATUS, sample.member(), text, new Interval(from, Math.max(from, sample.answeredNanos())), null);
        change.after(changes.put(sample.member(), change));
        StatusSample.MemberState answer = sample.state();
        String leader = answer == null ? null : answer.leader();
        if (answer != null && leader != null) {
            leaders.named(change, leader, answer.term(), leads(sample));
        }
        events.add(change);
    }

    private static boolean leads(StatusSample sample) {
        StatusSample.MemberState answer = sample.state();
        return answer != null && answer.role() == StatusSample.Role.LEADER;
    }

    private String describe(@Nullable StatusSample sample) {
        return switch (Objects.requireNonNull(sample).response()) {
            case StatusSample.MemberState answer ->
                switch (answer.role()) {
                    case LEADER -> "%s %s %d".formatted(terms.leads(), terms.term(), answer.term());
                    case FOLLOWER, LEARNER ->
                        "%s of %s, %s %d"
                                .formatted(terms.role(answer.role()), answer.leader(), terms.term(), answer.term());
                    case NO_LEADER -> terms.alone();
                };
            case StatusSample.ConnectionRefused _ -> "refuses connections";
            case StatusSample.TimedOut _ -> "does not answer";
            case StatusSample.InvalidResponse _ -> "gives an invalid answer";
        };
    }
}
