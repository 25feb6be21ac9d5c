package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.application.ApplicationEvent;
import muster.engine.evidence.Evidence;

/** Every pod that a drain had to move left its node in time. This check applies to every run with a drain. */
@JsonTypeName("drain-completes")
public record DrainCompletes() implements Check {

    @Override
    public String id() {
        return "drain-completes";
    }

    @Override
    public String allows() {
        return "every pod leaves";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        List<ApplicationEvent.DrainEnded> drains = evidence.applicationEvents(ApplicationEvent.DrainEnded.class);
        int pods = drains.stream().mapToInt(ApplicationEvent.DrainEnded::pods).sum();
        if (pods == 0) {
            return new Verdict.Undecided(
                    "not measured", drains.isEmpty() ? "No drain ran to its end." : "The node had no pod to evict.");
        }
        List<String> remaining =
                drains.stream().flatMap(drain -> drain.remaining().stream()).toList();
        String measured = "%d of %s left".formatted(pods - remaining.size(), Quantities.count(pods, "pod"));
        return remaining.isEmpty()
                ? IncompleteRun.judged(evidence, new Verdict.Holds(measured, "Every evicted pod is gone."))
                : new Verdict.Broken(measured, "The drain did not complete.", remaining);
    }
}
