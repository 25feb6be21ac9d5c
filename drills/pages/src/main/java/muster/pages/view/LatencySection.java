package muster.pages.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import muster.checker.verdict.VerdictKind;
import muster.engine.call.Interval;
import muster.engine.check.Quantities;
import muster.engine.report.Findings;
import muster.engine.report.Findings.Gap;
import muster.engine.report.Findings.LongestCall;
import muster.engine.report.Findings.Traffic;
import muster.engine.report.Report;

/** The sections about outages and latencies, as measured by the clients. */
final class LatencySection {

    private final Findings findings;

    LatencySection(Report report) {
        this.findings = report.findings();
    }

    List<Section> sections() {
        Section calls = new Section("calls", "Calls", calls());
        return findings.ofClientProgram()
                ? List.of(calls)
                : List.of(new Section("gaps", "Longest time without an acknowledgement", gaps()), calls);
    }

    private List<PageBlock> gaps() {
        if (findings.gaps().isEmpty()) {
            return List.of(new PageBlock.Paragraph("No calls were sent, so nothing was measured."));
        }
        List<PageBlock> blocks = new ArrayList<>();
        blocks.add(
                new PageBlock.Paragraph(
                        "The time between two acknowledgements, whoever caused it, widened by Muster's own pauses at both ends. Reads and writes are measured separately. One client or endpoint may wait longer than the cluster as a whole."));
        blocks.add(new PageBlock.TableBlock(gaps("Whole cluster", "all")));
        PageTable endpoints = gaps("For each endpoint", "endpoint");
        if (!endpoints.rows().isEmpty()) {
            blocks.add(new PageBlock.TableBlock(endpoints));
        }
        PageTable clients = gaps("For each client", "client");
        if (!clients.rows().isEmpty()) {
            blocks.add(new PageBlock.TableBlock(clients));
        }
        return blocks;
    }

    private PageTable gaps(String caption, String of) {
        PageTable.Builder table = new PageTable.Builder(
                caption,
                Column.text("Of"),
                Column.text("Kind"),
                Column.figures("At least"),
                Column.figures("At most"),
                Column.figures("Began"),
                Column.figures("Calls attempted"));
        for (Gap gap : findings.gaps()) {
            if (!gap.of().startsWith(of)) {
                continue;
            }
            boolean reported = gap.undecided() == null;
            Interval window = gap.window();
            table.row(
                    table.cell(0, gap.of(), "", ""),
                    table.cell(1, gap.kind(), Objects.requireNonNullElse(gap.undecided(), ""), ""),
                    table.cell(
                            2,
                            window == null ? VerdictKind.UNDECIDED.toString() : Quantities.length(gap.leastNanos()),
                            "",
                            "figure"),
                    table.cell(
                            3,
                            reported ? Quantities.length(gap.mostNanos()) : VerdictKind.UNDECIDED.toString(),
                            "",
                            "figure"),
                    table.cell(4, window == null ? "–" : began(window), "", "figure"),
                    table.cell(5, Quantities.grouped(gap.attempts()), "", "figure"));
        }
        return table.build();
    }

    private String began(Interval window) {
        return Quantities.moment(window.fromNanos() - findings.zeroNanos());
    }

    private List<PageBlock> calls() {
        List<PageBlock> blocks = new ArrayList<>();
        LongestCall longest = findings.longestCall();
        blocks.add(new PageBlock.Paragraph(
                longest == null
                        ? "No call completed."
                        : "The longest single call took %s: a %s at %s, number %d, %s."
                                .formatted(
                                        Quantities.length(longest.latencyNanos()),
                                        longest.kind(),
                                        longest.endpoint(),
                                        longest.op(),
                                        longest.outcome())));
        String caveat = findings.facts().latencyCaveat();
        if (caveat != null) {
            blocks.add(new PageBlock.Paragraph(
                    "Not valid as latencies: %s. Gaps without a leader depend on timers, not on the disk, and remain valid."
                            .formatted(caveat)));
        }
        PageTable.Builder table = new PageTable.Builder(
                "From the first step on, without the warm-up of the clients",
                Column.text("Kind"),
                Column.figures("Sent"),
                Column.figures("Acknowledged"),
                Column.figures("Refused"),
                Column.figures("Unknown"),
                Column.figures("Median"),
                Column.figures("p99"));
        for (Traffic traffic : findings.traffic()) {
            table.row(
                    traffic.kind(),
                    Quantities.grouped(traffic.sent()),
                    Quantities.grouped(traffic.acknowledged()),
                    Quantities.grouped(traffic.refused()),
                    Quantities.grouped(traffic.unknown()),
                    Quantities.length(traffic.medianNanos()),
                    Quantities.length(traffic.p99Nanos()));
        }
        PageTable traffic = table.build();
        if (!traffic.rows().isEmpty()) {
            blocks.add(new PageBlock.TableBlock(traffic));
        }
        return blocks;
    }
}
