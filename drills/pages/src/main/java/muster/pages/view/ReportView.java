package muster.pages.view;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import muster.engine.evidence.RunFacts;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;
import muster.engine.member.Timers;
import muster.engine.report.Findings;
import muster.engine.report.Findings.CheckResult;
import muster.engine.report.Report;

/**
 * The contents of a report in reading order. The result comes first, and the origin of the figures last.
 *
 * @param title the drill's title
 * @param sentence the summary of the findings
 * @param details what that sentence has no room for; may be empty
 * @param outcome the outcome of the run
 * @param facts the drill, site, servers, time and exit code
 * @param unrecovered the faults that were not reverted, each with the command that reverts it
 * @param doubts the problems with the evidence
 * @param variants the variants side by side; no element if the workload has none
 * @param expectations a table with a row for each verdict; empty if there are no verdicts
 * @param stretches the members' roles from the picture as a table
 * @param seconds the reads and writes from the picture as a table; no element for a client program
 * @param sections the other sections
 */
public record ReportView(
        String title,
        String sentence,
        String details,
        RunOutcome outcome,
        List<Fact> facts,
        List<String> unrecovered,
        List<String> doubts,
        List<VariantView> variants,
        List<PageTable> expectations,
        PageTable stretches,
        List<PageTable> seconds,
        List<Section> sections) {

    private static final DateTimeFormatter DAY_AND_TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Creates the contents from a report. */
    public static ReportView of(Report report, Attachments attachments) {
        Findings findings = report.findings();
        List<Section> sections = new ArrayList<>();
        sections.addAll(ProbeSection.of(findings));
        sections.addAll(new SharedNodeSection(report).sections());
        Stream.ofNullable(findings.variants()).map(VariantView::details).forEach(sections::add);
        if (!findings.ofClientProgram() || !findings.phases().isEmpty()) {
            sections.addAll(new FailoverSection(report).sections());
        }
        sections.addAll(new WriteSection(report).sections());
        if (findings.facts().kind().program() && report.evidence().faultWindow().isPresent()) {
            sections.add(messages(findings.facts().kind()));
        }
        sections.addAll(new CheckDetailSection(report).sections());
        sections.addAll(new LatencySection(report).sections());
        sections.addAll(new MethodSection(report, attachments).sections());
        return new ReportView(
                findings.facts().title(),
                findings.sentence(),
                Objects.requireNonNullElse(findings.details(), ""),
                RunOutcome.of(findings),
                facts(findings),
                findings.unrecovered(),
                findings.doubts(),
                Stream.ofNullable(findings.variants()).map(VariantView::of).toList(),
                expectations(findings.verdicts()),
                PictureTables.stretches(report),
                findings.ofClientProgram() ? List.of() : List.of(PictureTables.seconds(report)),
                sections);
    }

    private static Section messages(StoreKind store) {
        String colours = store.leader() == StoreKind.Leader.NONE
                ? ""
                : " Blue ones come from a leader, and purple ones ask for or grant a vote.";
        return new Section(
                "messages",
                "The messages around each fault",
                List.of(
                        new PageBlock.Paragraph(
                                "Each line is a message, and a dot its arrival. A cross marks one that was lost.%s To explore them: muster timeline --shiviz FILE."
                                        .formatted(colours)),
                        new PageBlock.PictureBlock(PageBlock.Figure.MESSAGES)));
    }

    /** Returns the start time of a run by the wall clock. */
    static String started(RunFacts facts) {
        return DAY_AND_TIME.format(facts.started());
    }

    private static List<Fact> facts(Findings findings) {
        RunFacts facts = findings.facts();
        String members = facts.members().stream().map(Member::name).collect(Collectors.joining(", "));
        return List.of(
                new Fact("Drill", facts.drill()),
                new Fact("Site", members.isEmpty() ? facts.site() : "%s: %s".formatted(facts.site(), members)),
                new Fact("Servers", facts.servers()),
                new Fact("Timers", timers(facts)),
                new Fact("Began", started(facts)),
                new Fact("Lasted", Quantities.length(findings.endNanos())),
                new Fact(
                        "Exit code",
                        "%d, %s"
                                .formatted(
                                        findings.exit(), RunOutcome.of(findings).description())),
                new Fact("Muster", facts.musterVersion()));
    }

    private static String timers(RunFacts facts) {
        Timers timers = facts.timers();
        if (facts.kind().program()) {
            return "the program's own";
        }
        if (facts.kind().leader() == StoreKind.Leader.PROMOTED) {
            return "none: this store has no elections";
        }
        return timers == null
                ? "not known"
                : "heartbeat %d ms, election %d ms"
                        .formatted(
                                timers.heartbeat().toMillis(), timers.election().toMillis());
    }

    private static List<PageTable> expectations(List<CheckResult> verdicts) {
        if (verdicts.isEmpty()) {
            return List.of();
        }
        PageTable.Builder table = new PageTable.Builder(
                "",
                Column.text("Expectation"),
                Column.text("Verdict"),
                Column.text("Measured"),
                Column.text("Allowed"));
        for (CheckResult checked : verdicts) {
            table.row(
                    table.cell(0, checked.check(), "", ""),
                    table.cell(
                            1,
                            "%s %s".formatted(checked.verdict().mark(), checked.verdict()),
                            "",
                            "verdict " + checked.verdict()),
                    table.cell(2, checked.measured(), checked.why(), ""),
                    table.cell(3, checked.allows(), "", ""));
        }
        return List.of(table.build());
    }
}
