package muster.pages;

import java.util.ArrayList;
import java.util.List;
import muster.engine.report.Report;
import muster.pages.view.Attachments;
import muster.pages.view.Fact;
import muster.pages.view.PageBlock;
import muster.pages.view.ReportView;
import muster.pages.view.Section;

/** The report as a single file, for readers who know neither the cluster nor Muster. */
public final class SharedPage {

    private static final Section GUIDE = new Section(
            "guide",
            "How to read this page",
            List.of(
                    new PageBlock.Paragraph(
                            "Muster injected a real fault into a cluster, measured from a client's side what it"
                                    + " cost, and recovered. Names, addresses and paths are replaced: the same name always means the"
                                    + " same thing. Times, counts and versions are the measured ones."),
                    new PageBlock.Marked(new Fact(
                            "Verdicts",
                            "**Undecided** means that the evidence does not suffice. It is" + " never a pass.")),
                    new PageBlock.Marked(new Fact(
                            "Calls",
                            "**Acknowledged**: the server confirmed the call. **Refused**: it was definitely not applied. **Unknown**: the client got no answer in time, so a write may have been"
                                    + " applied.")),
                    new PageBlock.Marked(new Fact(
                            "Intervals",
                            "Two figures, or ±, are the bounds of the true value."
                                    + " Muster's own delays widen an interval."))));

    private SharedPage() {}

    /**
     * Returns the page. It needs no other file and no network.
     *
     * @param report the report
     * @param drill the text of the drill's file
     */
    public static String of(Report report, String drill) {
        ReportView whole = ReportView.of(report, new Attachments(drill, null, null, List.of(), true));
        List<Section> sections = new ArrayList<>();
        sections.add(GUIDE);
        whole.sections().stream()
                .filter(section -> !section.id().equals("files"))
                .forEach(sections::add);
        return WebPage.of(
                report,
                new ReportView(
                        whole.title(),
                        whole.sentence(),
                        whole.details(),
                        whole.outcome(),
                        whole.facts(),
                        whole.unrecovered(),
                        whole.doubts(),
                        whole.variants(),
                        whole.expectations(),
                        whole.stretches(),
                        whole.seconds(),
                        sections));
    }
}
