package muster.pages.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Interval;
import muster.engine.check.Quantities;
import muster.engine.member.StoreKind;
import muster.engine.report.Findings;
import muster.engine.report.Findings.Gap;
import muster.engine.report.Findings.SecondaryFindings;
import muster.engine.report.Findings.TimelineEntry;
import muster.engine.report.Report;

/** The sections about secondary workloads: a common timeline of all stores, and the effects on each secondary store. */
final class SharedNodeSection {

    private final Findings findings;

    SharedNodeSection(Report report) {
        this.findings = report.findings();
    }

    List<Section> sections() {
        if (findings.secondary().isEmpty()) {
            return List.of();
        }
        return List.of(
                new Section("story", "One timeline", timeline()),
                new Section("beside", "Other stores on the same nodes", secondary()));
    }

    private List<PageBlock> timeline() {
        PageTable.Builder table =
                new PageTable.Builder("", Column.figures("When"), Column.text("Of"), Column.text("What happened"));
        for (TimelineEntry timelineEntry : findings.timeline()) {
            table.row(IntervalText.span(timelineEntry.at()), timelineEntry.of(), timelineEntry.text());
        }
        return List.of(
                new PageBlock.Paragraph(
                        "Times count from the injection, on one clock. Two figures are an interval within which the event happened."),
                new PageBlock.TableBlock(table.build()));
    }

    private List<PageBlock> secondary() {
        List<PageBlock> blocks = new ArrayList<>();
        blocks.add(
                new PageBlock.Paragraph(
                        "Each store had a small load that used its members in turn. Its write outage counts from the injection, over all members. The outage of each member follows below."));
        PageTable.Builder table = new PageTable.Builder(
                "",
                Column.text("Store"),
                Column.figures("Write outage"),
                Column.figures("Began"),
                Column.text("Predicted"),
                Column.figures("Lost writes"),
                Column.text("Shared the node"));
        for (SecondaryFindings secondary : findings.secondary()) {
            Findings.Comparison prediction = secondary.prediction();
            table.row(
                    table.cell(0, secondary.store(), secondary.servers(), ""),
                    table.cell(1, length(secondary.writes()), "", "figure"),
                    table.cell(2, began(secondary.writes()), "", "figure"),
                    prediction == null
                            ? table.cell(3, "none: its timers are unknown", "", "")
                            : table.cell(3, prediction.predicted(), prediction.fits(), ""),
                    table.cell(4, lost(secondary), "", "figure"),
                    table.cell(5, secondary.shares(), "", ""));
        }
        blocks.add(new PageBlock.TableBlock(table.build()));
        findings.secondary().forEach(each -> blocks.add(new PageBlock.TableBlock(each(each))));
        return blocks;
    }

    private PageTable each(SecondaryFindings secondary) {
        PageTable.Builder table = new PageTable.Builder(
                "%s, by member".formatted(secondary.store()),
                Column.text("Member"),
                Column.text("Kind"),
                Column.figures("Longest time without"),
                Column.figures("Began"),
                Column.figures("Calls attempted"));
        List<Gap> gaps = new ArrayList<>(secondary.each());
        gaps.addAll(secondary.answers());
        for (Gap gap : gaps) {
            table.row(
                    table.cell(0, gap.of(), "", ""),
                    table.cell(1, kind(secondary, gap), Objects.requireNonNullElse(gap.undecided(), ""), ""),
                    table.cell(2, length(gap), "", "figure"),
                    table.cell(3, began(gap), "", "figure"),
                    table.cell(4, Quantities.grouped(gap.attempts()), "", "figure"));
        }
        return table.build();
    }

    /** Describes what a local read returns for this store. */
    private static String kind(SecondaryFindings secondary, Gap gap) {
        if (gap.kind().equals("writes")) {
            return "writes";
        }
        return StoreKind.of(secondary.store()) == StoreKind.K3S_PODS ? "answers of the pod on it" : "local reads";
    }

    private static String length(Gap gap) {
        if (gap.window() == null) {
            return VerdictKind.UNDECIDED.toString();
        }
        return gap.undecided() == null
                ? Quantities.between(gap.leastNanos(), gap.mostNanos())
                : "more than " + Quantities.length(gap.leastNanos());
    }

    private String began(Gap gap) {
        Interval window = gap.window();
        return window == null ? "–" : Quantities.moment(window.fromNanos() - findings.zeroNanos());
    }

    private static String lost(SecondaryFindings secondary) {
        Findings.WriteCounts writeCounts = secondary.writeCounts();
        return writeCounts.readBack()
                ? "%s of %s"
                        .formatted(
                                Quantities.grouped(writeCounts.lost()),
                                Quantities.grouped(writeCounts.acknowledged() + writeCounts.acknowledgedLate()))
                : "not read back";
    }
}
