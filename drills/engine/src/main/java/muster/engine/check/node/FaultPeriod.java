package muster.engine.check.node;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import muster.engine.call.Interval;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;

/**
 * The faults of one inject step.
 *
 * @param step the step's number in the timeline
 * @param fromNanos when the first injection began
 * @param untilNanos when the first recovery began, or the run ended
 * @param endNanos when the last recovery ended, or the run did
 */
public record FaultPeriod(
        String step, String fault, List<String> members, long fromNanos, long untilNanos, long endNanos) {
    /** Returns the steps that injected something, in order. */
    public static List<FaultPeriod> of(Evidence evidence) {
        Map<Integer, String> steps = new HashMap<>();
        String step = "";
        for (JournalEntry entry : evidence.journal()) {
            if (entry.event() instanceof Event.StepStarted started) {
                step = started.step();
            } else if (entry.event() instanceof Event.FaultIntended intended) {
                steps.put(intended.injection(), step);
            }
        }
        long last = evidence.journal().getLast().atNanos();
        Map<String, FaultPeriod> periods = new LinkedHashMap<>();
        for (Evidence.FaultRecord fault : evidence.faults()) {
            if (fault.injected() != null) {
                Interval recovery = Objects.requireNonNullElse(fault.recovered(), new Interval(last, last));
                String place = steps.getOrDefault(fault.injection(), "");
                periods.merge(
                        place,
                        new FaultPeriod(
                                place,
                                fault.fault(),
                                List.of(fault.member()),
                                fault.injected().fromNanos(),
                                recovery.fromNanos(),
                                recovery.toNanos()),
                        FaultPeriod::with);
            }
        }
        return List.copyOf(periods.values());
    }

    private FaultPeriod with(FaultPeriod other) {
        return new FaultPeriod(
                step,
                fault,
                Stream.concat(members.stream(), other.members.stream()).toList(),
                Math.min(fromNanos, other.fromNanos),
                Math.min(untilNanos, other.untilNanos),
                Math.max(endNanos, other.endNanos));
    }

    /** True if another fault was open around it. */
    public boolean nested() {
        return step.contains(".");
    }

    /** True if its members can take no part in the cluster. */
    public boolean removesMembers() {
        return Set.of("kill", "stop", "pause", "isolate", "cut").contains(fault);
    }

    /** True if it overlaps this time. */
    public boolean overlaps(long from, long to) {
        return fromNanos <= to && endNanos >= from;
    }

    /** Returns a text such as "kill of n2". */
    public String describe() {
        return "%s of %s".formatted(fault, members.size() > 5 ? members.size() + " nodes" : String.join(", ", members));
    }
}
