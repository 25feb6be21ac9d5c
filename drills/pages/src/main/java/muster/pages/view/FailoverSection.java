package muster.pages.view;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.check.OutageAccount;
import muster.engine.check.Quantities;
import muster.engine.check.Sentences;
import muster.engine.member.Terminology;
import muster.engine.report.Findings;
import muster.engine.report.Findings.LeaderPeriod;
import muster.engine.report.Findings.Phase;
import muster.engine.report.PromotionRound;
import muster.engine.report.Report;
import muster.engine.report.RunFigures;
import muster.engine.report.TwoLeaders;

/** The sections about the failover: its phases, the leaders over time, and the prediction. */
final class FailoverSection {

    private final Findings findings;
    private final Terminology terms;

    FailoverSection(Report report) {
        this.findings = report.findings();
        this.terms = Terminology.of(findings.facts().store());
    }

    List<Section> sections() {
        List<Section> sections = new ArrayList<>();
        Stream.ofNullable(findings.outage())
                .filter(account ->
                        findings.fault() != null && !account.stretches().isEmpty())
                .map(this::outage)
                .forEach(sections::add);
        sections.add(phases());
        if (!findings.rounds().isEmpty()) {
            sections.add(rounds());
        }
        sections.add(prediction());
        sections.add(elections());
        return sections;
    }

    private Section outage(OutageAccount account) {
        RunFigures figures = new RunFigures(findings);
        PageTable.Builder table = new PageTable.Builder(
                "", Column.text("Whose"), Column.figures("From"), Column.figures("Length"), Column.text("Why"));
        account.stretches()
                .forEach(stretch -> table.row(
                        stretch.cause().owner(),
                        since(stretch.time().fromNanos()),
                        figures.length(stretch),
                        stretch.cause().explanation()));
        return new Section(
                "outage",
                "Whose time it was",
                List.of(
                        new PageBlock.Paragraph(
                                "The longest time without an acknowledged write. The write outage is the fault's part and the store's together."
                                        + (figures.busyMachine()
                                                ? " Muster's machine was busy, which can lengthen each part."
                                                : "")),
                        new PageBlock.TableBlock(table.build())));
    }

    private Section phases() {
        List<PageBlock> blocks = new ArrayList<>();
        if (findings.phases().isEmpty()) {
            blocks.add(new PageBlock.Paragraph("No fault was injected, so there are no phases."));
            return new Section("phases", "Phases", blocks);
        }
        blocks.add(new PageBlock.Paragraph("Times count from the injection. Each event happened within its interval."));
        blocks.add(new PageBlock.PictureBlock(PageBlock.Figure.OUTAGE));
        blocks.add(new PageBlock.TableBlock(phases(findings)));
        return new Section("phases", "Phases", blocks);
    }

    /** Returns the table of phases with the interval in which each occurred. */
    static PageTable phases(Findings findings) {
        PageTable.Builder table =
                new PageTable.Builder("", Column.text("Phase"), Column.figures("When"), Column.text("Evidence"));
        int number = 1;
        for (Phase phase : findings.phasesByTime()) {
            String when = phase.at() == null ? "–" : IntervalText.span(phase.at());
            table.row(
                    phase.at() == null ? phase.name() : "%d. %s".formatted(number++, phase.name()), when, phase.text());
        }
        return table.build();
    }

    private Section rounds() {
        PageTable.Builder table = new PageTable.Builder(
                "",
                Column.text("Primary's settings"),
                Column.text("Promoted"),
                Column.figures("Acknowledged"),
                Column.figures("Missing"),
                Column.figures("Write latency"),
                Column.figures("Failover time"));
        for (PromotionRound round : findings.rounds()) {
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
                                "Missing writes were acknowledged but are not in the store. Write latency is the median before the fault. The last column is the time from the promotion request to the first acknowledged write."),
                        new PageBlock.TableBlock(table.build())));
    }

    private Section prediction() {
        PageTable.Builder table =
                new PageTable.Builder("", Column.text("Predicted"), Column.text("Measured"), Column.text("Result"));
        table.row(
                findings.prediction().predicted(),
                findings.prediction().measured(),
                findings.prediction().fits());
        return new Section(
                "prediction", "Prediction and measurement", List.of(new PageBlock.TableBlock(table.build())));
    }

    private Section elections() {
        List<PageBlock> blocks = new ArrayList<>();
        Findings.ElectionFindings elections = findings.elections();
        if (elections.leaders().isEmpty()) {
            blocks.add(new PageBlock.Paragraph("No leader was observed."));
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
        TwoLeaders two = findings.twoLeaders();
        if (two != null && two.writes() > 0) {
            blocks.add(new PageBlock.Paragraph("A former %s acknowledged %s after its successor was seen."
                    .formatted(terms.leader(), Quantities.count(two.writes(), "write"))));
        }
        PageTable.Builder table = new PageTable.Builder(
                "",
                Column.text(Sentences.capital(terms.leader())),
                Column.figures(Sentences.capital(terms.term())),
                Column.figures("First seen"),
                Column.figures("Last seen"));
        for (LeaderPeriod term : elections.leaders()) {
            table.row(term.leader(), Long.toString(term.term()), since(term.fromNanos()), since(term.toNanos()));
        }
        blocks.add(new PageBlock.TableBlock(table.build()));
        return new Section("elections", terms.leaderChangesTitle(), blocks);
    }

    private String since(long nanos) {
        return Quantities.moment(nanos - findings.zeroNanos());
    }
}
