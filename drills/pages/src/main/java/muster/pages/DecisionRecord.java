package muster.pages;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.check.Quantities;
import muster.engine.drill.Drill;
import muster.engine.report.Findings;
import muster.engine.report.Findings.CheckResult;
import muster.engine.report.Findings.WriteCounts;
import muster.engine.report.Report;
import muster.engine.workload.VariantComparison;
import muster.pages.decision.RunOptions;
import muster.pages.markup.Template;
import muster.pages.view.PageTable;
import muster.pages.view.RunbookFacts;
import muster.pages.view.VariantView;

/**
 * Writes {@code adr.md}, the draft of a decision record in MADR format. Its title is the question that the drill bears on. It has the figures
 * of the options that the run measured, and the commands that measure the others.
 */
final class DecisionRecord {

    private static final Template TEMPLATE = Template.markdown("adr.md.mustache");

    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("yyyy-MM-dd", Locale.ROOT).withZone(ZoneOffset.UTC);

    private DecisionRecord() {}

    /** The values for the template. */
    private record Page(
            Drill drill,
            Findings findings,
            RunbookFacts runbookFacts,
            String day,
            RunOptions options,
            List<PageTable> variants,
            String outcome,
            List<String> because,
            List<String> consequences) {}

    static String of(Report report) {
        Findings findings = report.findings();
        RunbookFacts runbookFacts = new RunbookFacts(report);
        Page page = new Page(
                report.drill(),
                findings,
                runbookFacts,
                DAY.format(findings.facts().started()),
                RunOptions.of(report.drill().decision(), findings),
                Stream.ofNullable(findings.variants()).map(VariantView::figures).toList(),
                outcome(findings),
                reasons(findings),
                consequences(findings, runbookFacts));
        return TEMPLATE.fill(page, MarkdownPage.HELPERS);
    }

    private static String outcome(Findings findings) {
        boolean broken = findings.verdicts().stream().anyMatch(checked -> checked.verdict() == VerdictKind.BROKEN);
        if (broken || !findings.unrecovered().isEmpty()) {
            return "Not decided. A check is broken: fix the cause, or choose another option.";
        }
        return findings.exit() == 0 && !findings.verdicts().isEmpty()
                ? "Not decided. All checks hold, so a measured option can be chosen."
                : "Not decided. This run is undecided and supports no decision: repeat it.";
    }

    private static List<String> reasons(Findings findings) {
        List<String> lines = new ArrayList<>();
        for (CheckResult checked : findings.verdicts()) {
            lines.add("%s %s: %s, allowed %s. %s"
                    .formatted(
                            checked.check(),
                            (checked.verdict() == VerdictKind.HOLDS ? "" : "is ") + checked.verdict(),
                            checked.measured(),
                            checked.allows(),
                            checked.why()));
        }
        findings.unrecovered().forEach(left -> lines.add("Not recovered: " + left));
        return lines.isEmpty() ? List.of("The run had no checks.") : lines;
    }

    private static List<String> consequences(Findings findings, RunbookFacts runbookFacts) {
        VariantComparison variants = findings.variants();
        if (variants != null) {
            return variants.results().stream()
                    .map(result -> "%s, because %s."
                            .formatted(
                                    result.undecided() != null ? "Unknown" : result.anomalies() > 0 ? "Bad" : "Good",
                                    result.clause()))
                    .toList();
        }
        if (findings.ofClientProgram()) {
            return List.of(findings.summary());
        }
        List<String> lines = new ArrayList<>();
        findings.probes()
                .forEach(probe -> lines.add("%s for %s: %s."
                        .formatted(probe.failed() == 0 ? "Good" : "Bad", probe.name(), probe.summary())));
        WriteCounts writeCounts = findings.writeCounts();
        if (writeCounts.readBack() && writeCounts.lost() + writeCounts.diverged() == 0 && writeCounts.found() > 0) {
            lines.add("Good, because each of %s was in the store after recovery."
                    .formatted(Quantities.count(writeCounts.found(), "acknowledged write")));
        }
        if (writeCounts.lost() > 0) {
            lines.add("Bad, because %s missing after recovery."
                    .formatted(
                            writeCounts.lost() == 1
                                    ? "1 acknowledged write was"
                                    : Quantities.grouped(writeCounts.lost()) + " acknowledged writes were"));
        }
        if (writeCounts.diverged() > 0) {
            lines.add("Bad, because the store discarded %s with the data of the losing server."
                    .formatted(Quantities.count(writeCounts.diverged(), "acknowledged write")));
        }
        lines.add("Bad, because clients must tolerate this write outage: %s.".formatted(runbookFacts.gap("writes")));
        if (writeCounts.unknown() > 0) {
            lines.add(
                    "Bad, because %s ended without an answer: clients must be able to repeat a write, or to check whether it was applied."
                            .formatted(Quantities.count(writeCounts.unknown(), "write")));
        }
        return lines;
    }
}
