package muster.pages.runbook;

import java.util.List;
import muster.engine.drill.Drill;
import muster.engine.drill.Runbook;
import muster.engine.drill.RunbookStep;
import muster.engine.report.SampleEvidence;

/** Drills that differ only in their runbook. */
final class RunbookDrills {

    static final String NAME = "etcd-leader-kill";

    private RunbookDrills() {}

    static Drill with(String store, List<RunbookStep> first, List<RunbookStep> mitigate) {
        return with(NAME, store, new Runbook("Writes hang.", first, List.of(), mitigate, List.of(), ""));
    }

    static Drill with(String name, String store, Runbook runbook) {
        Drill sample = SampleEvidence.drill();
        return new Drill(
                name,
                sample.title(),
                sample.believes(),
                sample.teaches(),
                store,
                sample.load(),
                sample.timeline(),
                sample.expect(),
                runbook);
    }
}
