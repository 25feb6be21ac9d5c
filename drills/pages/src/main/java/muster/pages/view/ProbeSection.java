package muster.pages.view;

import java.util.List;
import muster.checker.verdict.VerdictKind;
import muster.engine.application.ApplicationImpact;
import muster.engine.check.Quantities;
import muster.engine.report.Findings;
import muster.engine.report.ProbeResult;

/** The section about the owner's applications: what each probe saw, beside its prediction. */
final class ProbeSection {

    private ProbeSection() {}

    static List<Section> of(Findings findings) {
        if (findings.probes().isEmpty()) {
            return List.of();
        }
        PageTable.Builder table = new PageTable.Builder(
                "",
                Column.text("Probe"),
                Column.text("Outage"),
                Column.text("Failed"),
                Column.text("Predicted"),
                Column.text("As predicted"));
        for (ProbeResult probe : findings.probes()) {
            ApplicationImpact predicted = probe.predicted();
            VerdictKind verdict = probe.asPredicted();
            table.row(
                    table.cell(0, probe.name(), "", ""),
                    table.cell(
                            1,
                            probe.summary(),
                            probe.url()
                                    + (probe.afterRecovery() == null
                                            ? ""
                                            : "; back %s after the recovery began"
                                                    .formatted(probe.afterRecovery()
                                                            .bounds())),
                            ""),
                    table.cell(
                            2,
                            probe.failedCalls(),
                            probe.failures() == null
                                    ? ""
                                    : "%s; %s from the first to the last"
                                            .formatted(
                                                    probe.failure(),
                                                    Quantities.length(
                                                            probe.failures().widthNanos())),
                            ""),
                    predicted == null
                            ? table.cell(3, "–", "", "")
                            : table.cell(3, predicted.describe(), predicted.reason(), ""),
                    verdict == null
                            ? table.cell(4, "–", "", "")
                            : table.cell(4, verdict.mark() + " " + verdict, "", "verdict " + verdict));
        }
        return List.of(new Section(
                "probes",
                "Your applications",
                List.of(
                        new PageBlock.Paragraph(
                                "Each call to an application had a new connection, and was not repeated. An outage lasts while all or some calls fail; stray failures do not stretch it."),
                        new PageBlock.TableBlock(table.build()))));
    }
}
