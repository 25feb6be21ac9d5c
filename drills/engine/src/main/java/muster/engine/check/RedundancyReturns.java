package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;

/**
 * Full redundancy returned within the time limit of the drill. This check applies to every run that waits for it. Undecided if many calls
 * failed before the fault.
 */
@JsonTypeName("redundancy-returns")
public record RedundancyReturns() implements Check {

    @Override
    public String id() {
        return "redundancy-returns";
    }

    @Override
    public String allows() {
        return "within the drill's timeout";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        return Baseline.judged(evidence, returned(evidence));
    }

    private static Verdict returned(Evidence evidence) {
        List<String> missed = evidence.events(Event.RedundancyMissed.class).stream()
                .map(Event.RedundancyMissed::text)
                .toList();
        if (!missed.isEmpty()) {
            return new Verdict.Broken(
                    "not reached", "Full redundancy did not return: %s.".formatted(missed.getFirst()), missed);
        }
        List<Event.RedundancyReached> reached = evidence.events(Event.RedundancyReached.class);
        if (reached.isEmpty()) {
            return new Verdict.Undecided("not measured", "The run ended before it waited for redundancy.");
        }
        Event.RedundancyReached last = reached.getLast();
        long at = last.reached().toNanos();
        String measured = "at " + Quantities.moment(evidence, at);
        return IncompleteRun.judged(evidence, new Verdict.Holds(measured, "%s.".formatted(last.text())));
    }
}
