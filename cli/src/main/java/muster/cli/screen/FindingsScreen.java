package muster.cli.screen;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.check.OutageAccount;
import muster.engine.report.Findings;
import muster.engine.report.ProbeResult;
import muster.engine.report.RunFigures;
import muster.engine.workload.VariantComparison;

/** Shows the findings of a run: the figures, then the verdicts, the summary and the path of the report, which stay visible on a terminal. */
public final class FindingsScreen {

    private static final int COLUMN = 17;

    /** A witness of up to this many lines is not cut: the last line of a program's stderr is the reason for its end. */
    private static final int WHOLE_WITNESS = 8;

    private final Style style;

    /** @param style the style of the text */
    public FindingsScreen(Style style) {
        this.style = style;
    }

    /**
     * Returns the text to print.
     *
     * @param findings the findings
     * @param report the path of the report
     */
    public String show(Findings findings, String report) {
        StringBuilder screen = new StringBuilder("\n");
        VariantComparison variants = findings.variants();
        if (variants == null) {
            figures(screen, findings);
        } else {
            screen.append(new VariantScreen(style).show(variants));
        }
        findings.probes().forEach(probe -> add(screen, "probe", describe(probe)));
        findings.doubts().forEach(each -> add(screen, "doubt", each));
        screen.append('\n');
        findings.verdicts().forEach(checked -> screen.append(verdict(checked)));
        screen.append('\n');
        Paragraph.wrap(findings.sentence(), Paragraph.COLUMNS)
                .forEach(line -> screen.append(style.strong(line)).append('\n'));
        Stream.ofNullable(findings.details())
                .flatMap(details -> Paragraph.wrap(details, Paragraph.COLUMNS).stream())
                .forEach(line -> screen.append(line).append('\n'));
        screen.append("  report         ").append(Paragraph.line(report)).append('\n');
        unrecovered(screen, findings.unrecovered());
        return screen.toString();
    }

    private void figures(StringBuilder screen, Findings findings) {
        // The phases of several failovers cannot be told as one.
        if (findings.rounds().isEmpty()) {
            phases(screen, findings);
        }
        if (!findings.secondary().isEmpty()) {
            screen.append(new SecondaryWorkloadScreen(style).show(findings)).append('\n');
        }
        screen.append(FailoverTable.of(findings));
        Findings.WriteCounts writeCounts = findings.writeCounts();
        if (!findings.ofClientProgram()) {
            outage(screen, findings);
            add(screen, "writes", accountsLine(writeCounts));
            add(
                    screen,
                    "prediction",
                    findings.prediction().predicted() + " — "
                            + findings.prediction().fits());
        }
        Findings.LongestCall longest = findings.longestCall();
        if (longest != null) {
            add(
                    screen,
                    "longest call",
                    "%.2f s, %s at %s: %s"
                            .formatted(
                                    longest.latencyNanos() / 1e9,
                                    longest.kind(),
                                    longest.endpoint(),
                                    longest.outcome()));
        }
        String caveat = findings.facts().latencyCaveat();
        if (caveat != null) {
            add(screen, "latencies", "not valid: %s".formatted(caveat));
        }
        if (findings.instrument().worstStallNanos() >= 0) {
            add(
                    screen,
                    "JVM pauses",
                    "at worst %.1f ms; pauses widen the intervals that they touch"
                            .formatted(findings.instrument().worstStallNanos() / 1e6));
        }
    }

    /** Returns the lines of one check. */
    String verdict(Findings.CheckResult checked) {
        StringBuilder screen = new StringBuilder();
        String label = "  " + checked.check();
        String gap = " ".repeat(Math.max(1, 23 - label.length()));
        String word = new Style(false).verdict(checked.verdict());
        String text = checked.measured()
                + (checked.limit() || checked.verdict() != VerdictKind.HOLDS ? "; allowed: " + checked.allows() : "");
        String line = Paragraph.labelled(label + gap + word, 34, text);
        screen.append(line.replaceFirst(word, style.verdict(checked.verdict()))).append('\n');
        if (checked.verdict() != VerdictKind.HOLDS) {
            add(screen, "", checked.why());
            List<String> witness = checked.witness();
            int shown = witness.size() <= WHOLE_WITNESS ? witness.size() : WHOLE_WITNESS / 2;
            witness.subList(0, shown).forEach(each -> add(screen, "", each));
            if (shown < witness.size()) {
                add(screen, "", "(%d more lines in the report)".formatted(witness.size() - shown));
            }
        }
        return screen.toString();
    }

    private static String describe(ProbeResult probe) {
        return "%s: %s".formatted(probe.name(), probe.summary())
                + (probe.failed() == 0 ? "" : "; %s failed: %s".formatted(probe.failedCalls(), probe.failure()))
                + (probe.predicted() == null || probe.asPredicted() == null
                        ? ""
                        : "; predicted %s: %s".formatted(probe.predicted().describe(), probe.asPredicted()));
    }

    private static void phases(StringBuilder screen, Findings findings) {
        List<String> seen = findings.phases().stream()
                .filter(phase -> phase.at() != null)
                .sorted(Comparator.comparingLong(
                        phase -> Objects.requireNonNull(phase.at()).toNanos()))
                .map(phase -> "%s %.2f"
                        .formatted(
                                phase.name(), Objects.requireNonNull(phase.at()).toNanos() / 1e9))
                .toList();
        if (!seen.isEmpty()) {
            add(screen, "seconds", String.join(" · ", seen));
            screen.append('\n');
        }
    }

    /** An outage that is the store's alone stands in the headline. */
    private static void outage(StringBuilder screen, Findings findings) {
        OutageAccount account = findings.outage();
        RunFigures figures = new RunFigures(findings);
        if (account != null && account.stretches().size() > 1) {
            account.stretches()
                    .forEach(stretch -> add(
                            screen,
                            stretch.equals(account.stretches().getFirst()) ? "whose time" : "",
                            "%s, %s: %s"
                                    .formatted(
                                            stretch.cause().owner(),
                                            figures.length(stretch),
                                            stretch.cause().explanation())));
        }
        if (figures.busyMachine()) {
            add(screen, "busy machine", "its load may have lengthened the times of this run");
        }
    }

    private static String accountsLine(Findings.WriteCounts writeCounts) {
        String acknowledgement = "%d attempted: %d acknowledged%s, %d refused, %d unknown"
                .formatted(
                        writeCounts.attempted(),
                        writeCounts.acknowledged() + writeCounts.acknowledgedLate(),
                        writeCounts.acknowledgedLocally() == 0
                                ? ""
                                : ", %d acknowledged locally".formatted(writeCounts.acknowledgedLocally()),
                        writeCounts.refused(),
                        writeCounts.unknown());
        if (!writeCounts.readBack()) {
            return acknowledgement + "; not read back";
        }
        return "%s (%d of them applied); %d found, %d lost%s, %d resurrected, %d duplicated"
                .formatted(
                        acknowledgement,
                        writeCounts.unknownApplied(),
                        writeCounts.found(),
                        writeCounts.lost(),
                        writeCounts.diverged() == 0 ? "" : ", %d diverged".formatted(writeCounts.diverged()),
                        writeCounts.resurrected(),
                        writeCounts.duplicated());
    }

    private void unrecovered(StringBuilder screen, List<String> left) {
        if (left.isEmpty()) {
            return;
        }
        screen.append('\n').append(style.bad("NOT RECOVERED")).append('\n');
        left.forEach(remedy -> remedy.lines()
                .forEach(
                        line -> screen.append("  ").append(Paragraph.line(line)).append('\n')));
        screen.append("  To try again: muster heal\n");
    }

    private static void add(StringBuilder screen, String label, String text) {
        screen.append(Paragraph.labelled("  " + label, COLUMN, text)).append('\n');
    }
}
