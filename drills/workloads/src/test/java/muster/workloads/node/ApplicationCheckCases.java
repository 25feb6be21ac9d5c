package muster.workloads.node;

import java.time.Duration;
import java.util.List;
import muster.engine.application.ApplicationEvent;
import muster.engine.check.AsPredicted;
import muster.engine.check.Check;
import muster.engine.check.DrainCompletes;
import muster.engine.check.ProbeGap;
import muster.engine.check.ProbedRuns;
import muster.engine.evidence.Event;
import muster.engine.evidence.EvidenceBuilder;

/** The three runs of each check on applications. */
final class ApplicationCheckCases {

    private ApplicationCheckCases() {}

    static List<CheckCase> all() {
        return List.of(
                probed(new AsPredicted()),
                probed(new ProbeGap("wiki", Duration.ofSeconds(2))),
                CheckCase.of(new DrainCompletes(), drained(1), drained(1, "docs/wiki-0 is blocked"), drained(0)));
    }

    private static CheckCase probed(Check check) {
        return CheckCase.of(check, ProbedRuns.down(0, 0), ProbedRuns.down(0, 5_000), ProbedRuns.down(-5_000, 5_000));
    }

    private static EvidenceBuilder drained(int pods, String... remaining) {
        return EvidenceBuilder.members(3)
                .event(
                        1_000,
                        new Event.OfApplications(new ApplicationEvent.DrainEnded("n2", pods, List.of(remaining))));
    }
}
