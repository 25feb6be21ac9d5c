package muster.pages.picture;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.history.OperationList;
import muster.engine.report.Findings;
import muster.engine.report.Findings.CheckResult;
import muster.engine.report.Report;

/**
 * A picture of the calls that prove a violation. Each call is a bar from the time at which it was sent until its client knew the outcome.
 * If the outcome never became known, the bar has no right end.
 *
 * @param report the run
 * @param calls the calls, in the order in which they were sent
 */
public record WitnessPicture(Report report, List<Operation> calls) {

    private static final int MOST_CALLS = 24;
    private static final double PITCH = 36;
    private static final double MARGIN = 12;

    /** Returns a picture of the calls in the witnesses of broken checks, and of lost writes. It contains at most the first 24. */
    public static WitnessPicture of(Report report) {
        Findings findings = report.findings();
        Set<Long> named = Stream.concat(
                        findings.verdicts().stream()
                                .map(CheckResult::calls)
                                .flatMap(Stream::ofNullable)
                                .flatMap(List::stream),
                        findings.writeCounts().lostOps().stream())
                .collect(Collectors.toSet());
        OperationList all = report.evidence().calls();
        OperationList calls = all.where(index -> named.contains(all.id(index)));
        return new WitnessPicture(
                report,
                calls.sorted(calls::sentNanos).stream().limit(MOST_CALLS).toList());
    }

    /** True if there are no such calls. */
    public boolean isEmpty() {
        return calls.isEmpty();
    }

    /** Draws the picture as one {@code svg} element. The parameters are those of {@link Picture#draw}. */
    public String draw(int width, String id) {
        long from = calls.stream().mapToLong(Operation::sentNanos).min().orElseThrow();
        long last = calls.stream().mapToLong(WitnessPicture::knownNanos).max().orElseThrow();
        long margin = Math.max(1_000_000, (last - from) / 20);
        TimeAxis axis =
                new TimeAxis(from - margin, last + margin, report.findings().zeroNanos(), MARGIN, width - MARGIN);
        double bottom = calls.size() * PITCH + 8;
        Svg svg = new Svg();
        svg.open(
                "svg",
                "class",
                "picture",
                "role",
                "img",
                "viewBox",
                "0 0 %d %s".formatted(width, Svg.number(bottom + 30)),
                "aria-labelledby",
                id + "-title " + id + "-desc");
        svg.textElement("title", "The calls that prove the violation", "id", id + "-title");
        svg.textElement(
                "desc", calls.stream().map(this::describe).collect(Collectors.joining("; ")), "id", id + "-desc");
        for (TimeAxis.Tick tick : axis.ticks()) {
            String x = Svg.number(axis.x(tick.atNanos()));
            svg.leaf("line", "x1", x, "x2", x, "y1", "0", "y2", Svg.number(bottom), "class", "rule");
            axis.label(svg, tick, bottom + 16);
        }
        double y = 0;
        for (Operation call : calls) {
            bar(svg, axis, call, y);
            y += PITCH;
        }
        return svg.close().toString();
    }

    private void bar(Svg svg, TimeAxis axis, Operation call, double y) {
        double x = axis.x(call.sentNanos());
        boolean open = call.returnNanos() == Long.MAX_VALUE;
        double end = axis.x(call.returnNanos());
        String text = describe(call);
        boolean fits = x + text.length() * 6.6 < axis.right();
        svg.text(fits ? x : axis.right(), y + 15, fits ? "" : "end", text);
        svg.rectangle(
                x,
                y + 20,
                Math.max(2, end - x),
                11,
                "class",
                "call "
                        + LatencyPlot.Mark.of(OperationList.of(List.of(call)), 0)
                                .css());
        if (open) {
            svg.path("M%s %sl5 5.5l-5 5.5".formatted(Svg.number(end), Svg.number(y + 20)), "open-end");
        }
    }

    /** Returns the last time at which something is known about the call. */
    private static long knownNanos(Operation call) {
        return call.returnNanos() == Long.MAX_VALUE ? call.sentNanos() : call.returnNanos();
    }

    private String describe(Operation call) {
        String asked = call.mutates() ? "%s := %s".formatted(call.key(), call.argument()) : "read " + call.key();
        return "call %d, client %d: %s %s".formatted(call.id(), call.client(), asked, answer(call));
    }

    private static String answer(Operation call) {
        return switch (call.settled()) {
            case Outcome.Acked acked -> call.mutates() ? "acknowledged" : "→ " + acked.value();
            case Outcome.AckedLocally acked -> call.mutates() ? "acknowledged, locally" : "→ " + acked.value();
            case Outcome.Refused refused -> "refused";
            case Outcome.Unknown unknown -> "unknown";
        };
    }
}
