package muster.pages;

import muster.engine.report.Findings;
import muster.engine.report.Report;
import muster.pages.markup.Template;
import muster.pages.runbook.RunbookGuide;
import muster.pages.runbook.RunbookRecording;
import muster.pages.runbook.SiteKind;
import muster.pages.view.RunbookFacts;

/** Writes {@code runbook.md}, the runbook page for the site of a run, with the figures that this run measured. */
final class RunbookPage {

    private static final Template TEMPLATE = Template.markdown("runbook.md.mustache");

    private RunbookPage() {}

    /** The values for the template. */
    private record Page(String site, boolean notes, RunbookGuide guide, Findings findings, RunbookFacts runbookFacts) {}

    static String of(Report report) {
        SiteKind kind = SiteKind.ofRun(report.drill(), report.findings());
        return TEMPLATE.fill(
                new Page(
                        kind.title(report.drill()),
                        false,
                        new RunbookGuide(report.drill(), kind, RunbookRecording.NONE),
                        report.findings(),
                        new RunbookFacts(report)),
                MarkdownPage.HELPERS);
    }
}
