package muster.pages.view;

import java.util.ArrayList;
import java.util.List;
import muster.engine.check.Quantities;
import muster.engine.report.Findings;
import muster.engine.report.Findings.CheckResult;
import muster.engine.report.Findings.WriteCounts;
import muster.engine.report.Report;

/** The sections about the outcome of all writes, and about the evidence for violations. */
final class WriteSection {

    private static final int MOST_IDS = 50;

    private final Findings findings;

    WriteSection(Report report) {
        this.findings = report.findings();
    }

    List<Section> sections() {
        List<Section> sections = new ArrayList<>();
        if (!findings.ofClientProgram()) {
            sections.add(new Section("writes", "Every write accounted for", accounts()));
        }
        List<CheckResult> broken = findings.verdicts().stream()
                .filter(checked -> !checked.witness().isEmpty())
                .toList();
        // The variants show their own instances.
        if (!broken.isEmpty() && findings.variants() == null) {
            sections.add(new Section("violation", "Evidence of the violation", violation(broken)));
        }
        return sections;
    }

    private List<PageBlock> accounts() {
        WriteCounts accounts = findings.writeCounts();
        PageTable.Builder table =
                new PageTable.Builder("", Column.text("Account"), Column.figures("Writes"), Column.text("Meaning"));
        entry(table, "attempted", accounts.attempted(), "were sent");
        entry(table, "acknowledged", accounts.acknowledged(), "acknowledged in time");
        entry(
                table,
                "acknowledged late",
                accounts.acknowledgedLate(),
                "acknowledged after the client had stopped waiting");
        if (accounts.acknowledgedLocally() > 0) {
            entry(
                    table,
                    "acknowledged locally",
                    accounts.acknowledgedLocally(),
                    "acknowledged, with the warning that no standby confirmed it");
        }
        entry(table, "refused", accounts.refused(), "definitely not applied");
        entry(table, "unknown", accounts.unknown(), "possibly applied: the client got no answer");
        if (!accounts.readBack()) {
            return List.of(
                    new PageBlock.TableBlock(table.build()),
                    new PageBlock.Paragraph(
                            "The store was not read back after recovery: what was found, lost, resurrected or"
                                    + " duplicated is not known."));
        }
        entry(table, "found", accounts.found(), "acknowledged, and in the store after recovery");
        entry(table, "lost", accounts.lost(), "acknowledged, and not in the store after recovery");
        if (accounts.diverged() > 0) {
            entry(table, "diverged", accounts.diverged(), "acknowledged, and only on the losing side; salvaged");
        }
        entry(table, "unknown, applied", accounts.unknownApplied(), "outcome unknown, and in the store after recovery");
        entry(table, "resurrected", accounts.resurrected(), "refused, but in the store after recovery");
        entry(table, "duplicated", accounts.duplicated(), "applied more than once");
        List<PageBlock> blocks = new ArrayList<>();
        blocks.add(new PageBlock.TableBlock(table.build()));
        if (!accounts.salvages().isEmpty()) {
            blocks.add(new PageBlock.Paragraph("The writes that only the losing side had were saved to %s."
                    .formatted(String.join(", ", accounts.salvages()))));
        }
        if (!accounts.missing().isEmpty()) {
            blocks.add(new PageBlock.TableBlock(missing(accounts)));
        }
        return blocks;
    }

    /** Returns a table of missing writes, with the response, the client and the time. It contains at most the first {@link #MOST_IDS}. */
    private PageTable missing(WriteCounts accounts) {
        long all = accounts.lost() + accounts.diverged();
        PageTable.Builder table = new PageTable.Builder(
                all > MOST_IDS
                        ? "The first %d of %s that are missing".formatted(MOST_IDS, Quantities.count(all, "write"))
                        : "Missing writes",
                Column.figures("Call"),
                Column.text("Account"),
                Column.text("Wrote"),
                Column.figures("Client"),
                Column.text("Told"),
                Column.text("By"),
                Column.figures("At"));
        accounts.missing().stream()
                .limit(MOST_IDS)
                .forEach(write -> table.row(
                        Long.toString(write.op()),
                        write.account(),
                        "%s = %s".formatted(write.key(), write.value()),
                        Integer.toString(write.client()),
                        write.acknowledgement().replace('-', ' '),
                        write.endpoint(),
                        Quantities.moment(write.acknowledgedNanos() - findings.zeroNanos())));
        return table.build();
    }

    private static void entry(PageTable.Builder table, String name, long count, String meaning) {
        table.row(name, Quantities.grouped(count), meaning);
    }

    private List<PageBlock> violation(List<CheckResult> broken) {
        List<PageBlock> blocks = new ArrayList<>();
        blocks.add(new PageBlock.Paragraph(
                "Times count from the %s.".formatted(findings.fault() == null ? "start of the run" : "injection")));
        for (CheckResult checked : broken) {
            blocks.add(new PageBlock.Paragraph(
                    "%s is %s: %s".formatted(checked.check(), checked.verdict().name(), checked.why())));
            blocks.add(new PageBlock.Lines(checked.witness()));
        }
        if (!findings.ofClientProgram()) {
            blocks.add(new PageBlock.PictureBlock(PageBlock.Figure.WITNESS));
        }
        return blocks;
    }
}
