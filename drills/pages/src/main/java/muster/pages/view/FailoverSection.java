package muster.pages.view;

import java.util.ArrayList;
import java.util.List;
import muster.engine.check.Quantities;
import muster.engine.history.Terminology;
import muster.engine.report.Findings;
import muster.engine.report.Findings.LeaderPeriod;
import muster.engine.report.Findings.Phase;
import muster.engine.report.Report;

/** The sections about the failover: its phases, the leaders over time, and the prediction. */
final class FailoverSection {

    private final Findings findings;
    private final Terminology terms;

    FailoverSection(Report report) {
        this.findings = report.findings();
        this.terms = Terminology.of(findings.facts().store());
    }

    List<Section> sections() {
        List<Section> sections = new ArrayList<>(List.of(phases()));
        if (!findings.rounds().isEmpty()) {
            sections.add(rounds());
        }
        sections.add(prediction());
        sections.add(elections());
        return sections;
    }

    private Section phases() {
        List<PageBlock> blocks = new ArrayList<>();
        if (findings.phases().isEmpty()) {
            blocks.add(new PageBlock.Paragraph("No fault was injected, so there are no phases."));
            return new Section("phases", "Phases", blocks);
        }
        blocks.add(new PageBlock.Paragraph(
                "Counted from the injection. Each is an interval: it happened not before the first figure and"
                        + " not after the second."));
        blocks.add(new PageBlock.PictureBlock(PageBlock.Figure.OUTAGE));
        blocks.add(new PageBlock.TableBlock(phases(findings)));
        return new Section("phases", "Phases", blocks);
    }

    /** Returns the table of phases with the interval in which each occurred. */
    static PageTable phases(Findings findings) {
        PageTable.Builder table = new PageTable.Builder(
                "", Column.describe("Phase"), Column.figures("When"), Column.describe("How it was seen"));
        int number = 1;
        for (Phase phase : findings.phases()) {
            String when = phase.at() == null ? "–" : IntervalText.span(phase.at());
            table.row("%d. %s".formatted(number++, phase.name()), when, phase.text());
        }
        return table.build();
    }

    private Section rounds() {
        PageTable.Builder table = new PageTable.Builder(
                "",
                Column.describe("The primary ran with"),
                Column.describe("Promoted"),
                Column.figures("Acknowledged"),
                Column.figures("Missing"),
                Column.figures("A write took"),
                Column.figures("From the order"));
        for (Findings.Round round : findings.rounds()) {
            table.row(
                    round.settings(),
                    round.promoted(),
                    Quantities.grouped(round.acknowledged()),
                    Quantities.grouped(round.missing()),
                    round.medianNanos() < 0 ? "–" : Quantities.length(round.medianNanos()),
                    round.afterOrderNanos() < 0 ? "–" : Quantities.length(round.afterOrderNanos()));
        }
        return new Section(
                "rounds",
                "What each failover lost",
                List.of(
                        new PageBlock.Paragraph(
                                "Missing are acknowledged writes that are not in the store; what a write took is the"
                                        + " median before the fault; the last column ends with the first write that was"
                                        + " acknowledged after the order to promote."),
                        new PageBlock.TableBlock(table.build())));
    }

    private Section prediction() {
        PageTable.Builder table = new PageTable.Builder(
                "", Column.describe("Predicted"), Column.describe("Measured"), Column.describe("They fit"));
        table.row(
                findings.prediction().predicted(),
                findings.prediction().measured(),
                findings.prediction().fits());
        return new Section(
                "prediction",
                "The prediction beside the measurement",
                List.of(new PageBlock.TableBlock(table.build())));
    }

    private Section elections() {
        List<PageBlock> blocks = new ArrayList<>();
        Findings.ElectionFindings elections = findings.elections();
        if (elections.leaders().isEmpty()) {
            blocks.add(new PageBlock.Paragraph("No member was seen to lead."));
            return new Section("elections", terms.leaderChangesTitle(), blocks);
        }
        blocks.add(new PageBlock.Paragraph("%s after the run began; %s %d at the beginning, %d at the end."
                .formatted(
                        elections.elections() == 1
                                ? "The %s changed once".formatted(terms.leader())
                                : "The %s changed %s times"
                                        .formatted(terms.leader(), Quantities.grouped(elections.elections())),
                        terms.term(),
                        elections.firstTerm(),
                        elections.lastTerm())));
        PageTable.Builder table = new PageTable.Builder(
                "",
                Column.describe(capital(terms.leader())),
                Column.figures(capital(terms.term())),
                Column.figures("First seen"),
                Column.figures("Last seen"));
        for (LeaderPeriod term : elections.leaders()) {
            table.row(term.leader(), Long.toString(term.term()), since(term.fromNanos()), since(term.toNanos()));
        }
        blocks.add(new PageBlock.TableBlock(table.build()));
        return new Section("elections", terms.leaderChangesTitle(), blocks);
    }

    private static String capital(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }

    private String since(long nanos) {
        return Quantities.moment(nanos - findings.zeroNanos());
    }
}
