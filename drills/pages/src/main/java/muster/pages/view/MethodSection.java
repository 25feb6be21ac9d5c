package muster.pages.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import muster.engine.evidence.RunFacts;
import muster.engine.report.Findings;
import muster.engine.report.Findings.PollInterval;
import muster.engine.report.Findings.Precision;
import muster.engine.report.Report;
import muster.pages.runbook.RunbookGuide;
import muster.pages.runbook.RunbookRecording;
import muster.pages.runbook.SiteKind;

/** The sections about the measuring method, the commands, and the raw files. They show the origin of every figure on the page. */
final class MethodSection {

    private static final Map<String, String> FILES = new TreeMap<>(Map.of(
            "command.txt",
            "the command line",
            "drill.yaml",
            "the drill file",
            "history.jsonl",
            "every call of the workload, with its start and end",
            "journal.jsonl",
            "every event of the run, in order",
            "messages.jsonl",
            "every message between the nodes, with its sending and its arrival",
            "n0.log",
            "what the program wrote to stderr on n0; each node has such a file",
            "plan.json",
            "the plan: targets, arithmetic, prediction, every command",
            "views.jsonl",
            "every status sample of each member"));

    private final Report report;
    private final Attachments attachments;

    MethodSection(Report report, Attachments attachments) {
        this.report = report;
        this.attachments = attachments;
    }

    List<Section> sections() {
        List<Section> sections = new ArrayList<>();
        sections.add(new Section("method", "How it was measured", instrument()));
        sections.add(new Section(
                "chronicle",
                "What happened, in order",
                List.of(new PageBlock.CollapsedTable(JournalSection.of(report)))));
        if (report.drill().hasRunbook() && !advice().isEmpty()) {
            sections.add(new Section("runbook", "In a real incident", advice()));
        }
        sections.add(new Section("run", "What was run", run()));
        sections.add(new Section("files", "Raw files", files()));
        return sections;
    }

    private List<PageBlock> advice() {
        // The lab's commands name its servers, for which a shared page has pseudonyms.
        SiteKind kind = attachments.shared()
                ? SiteKind.defaultFor(report.drill())
                : SiteKind.ofRun(report.drill(), report.findings());
        RunbookGuide guide = new RunbookGuide(report.drill(), kind, RunbookRecording.NONE);
        return Stream.of(
                        new Fact("Decide", guide.decide()),
                        new Fact("What the pager shows", guide.pager()),
                        new Fact("Set once", guide.setup()),
                        new Fact("First five minutes", guide.first()),
                        new Fact("Mitigate", guide.mitigate()),
                        new Fact("Verify", guide.verify()),
                        new Fact("After", guide.after()))
                .filter(fact -> !fact.text().isBlank())
                .<PageBlock>map(PageBlock.Marked::new)
                .toList();
    }

    private List<PageBlock> instrument() {
        Findings findings = report.findings();
        Precision instrument = findings.instrument();
        PageTable.Builder table =
                new PageTable.Builder("", Column.text("Figure"), Column.figures("Value"), Column.text("Meaning"));
        table.row(
                "resolution",
                instrument.writeSpacingNanos() > 0 ? Quantities.length(instrument.writeSpacingNanos()) : "not measured",
                "average interval between scheduled writes; a shorter outage is not detectable");
        table.row(
                "Muster's longest pause",
                measured(instrument.worstStallNanos()),
                "longest scheduling delay of Muster's process; pauses widen the intervals that they touch");
        table.row(
                "Muster's pauses, p99",
                measured(instrument.p99StallNanos()),
                "of %s measurements".formatted(Quantities.grouped(instrument.samples())));
        table.row(
                "calls not sent",
                Quantities.grouped(instrument.shed()),
                "skipped because too many calls were in flight");
        for (PollInterval pollInterval : instrument.viewSpacingNanos()) {
            table.row(
                    "%s was polled every".formatted(pollInterval.member()),
                    measured(pollInterval.medianNanos()),
                    "median of %s polls during the fault".formatted(Quantities.grouped(pollInterval.count())));
        }
        List<PageBlock> blocks = new ArrayList<>();
        blocks.add(new PageBlock.TableBlock(table.build()));
        if (!instrument.lines().isEmpty()) {
            blocks.add(new PageBlock.Lines(instrument.lines()));
        }
        return blocks;
    }

    private List<PageBlock> run() {
        RunFacts facts = report.findings().facts();
        List<PageBlock> blocks = new ArrayList<>();
        if (!report.drill().believes().isEmpty()) {
            blocks.add(new PageBlock.Paragraph("Hypothesis: " + report.drill().believes()));
        }
        String predicted = report.findings().variants() == null
                ? " Predicted: %s.".formatted(facts.prediction().describe())
                : "";
        blocks.add(new PageBlock.Paragraph("Planned: %s.%s".formatted(facts.arithmetic(), predicted)));
        PageTable.Builder members =
                new PageTable.Builder("", Column.text("Member"), Column.text("Node"), Column.text("Client address"));
        facts.members()
                .forEach(member -> members.row(
                        member.name(), member.node(), member.client().toString()));
        blocks.add(new PageBlock.TableBlock(members.build()));
        if (attachments.command() != null) {
            blocks.add(new PageBlock.Quoted(new PageBlock.Code("Typed", "sh", attachments.command())));
        }
        if (attachments.drill() != null) {
            blocks.add(new PageBlock.Quoted(new PageBlock.Code("The drill", "yaml", attachments.drill())));
        }
        if (attachments.plan() != null) {
            blocks.add(new PageBlock.Quoted(new PageBlock.Code("The plan", "json", attachments.plan())));
        }
        return blocks;
    }

    private List<PageBlock> files() {
        RunFacts facts = report.findings().facts();
        List<PageBlock> blocks = new ArrayList<>();
        blocks.add(new PageBlock.Paragraph(
                "Other files are in the folder of run %s. Each line of the .jsonl files carries a checksum; \"muster report\" regenerates this page from them."
                        .formatted(facts.run())));
        List<PageBlock.Link> links = new ArrayList<>(FILES.entrySet().stream()
                .filter(entry -> attachments.files().contains(entry.getKey()))
                .map(entry -> new PageBlock.Link(entry.getKey(), entry.getValue()))
                .toList());
        for (Findings.SecondaryFindings secondary : report.findings().secondary()) {
            String store = secondary.store();
            links.add(new PageBlock.Link("history-%s.jsonl".formatted(store), "every call to %s".formatted(store)));
            links.add(new PageBlock.Link(
                    "views-%s.jsonl".formatted(store), "every status sample of each member of %s".formatted(store)));
        }
        if (links.isEmpty()) {
            blocks.add(new PageBlock.Paragraph("None of them exists now."));
        } else {
            blocks.add(new PageBlock.Linked(links));
        }
        return blocks;
    }

    private static String measured(long nanos) {
        return nanos < 0 ? "not measured" : Quantities.length(nanos);
    }
}
