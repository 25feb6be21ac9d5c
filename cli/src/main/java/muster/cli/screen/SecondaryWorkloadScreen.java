package muster.cli.screen;

import muster.engine.call.Interval;
import muster.engine.check.Quantities;
import muster.engine.report.Findings;

/** Shows the secondary workloads of a drill, and the events of all workloads in one timeline. */
final class SecondaryWorkloadScreen {

    private static final int COLUMN = 17;
    private static final int MOMENT = 12;

    private final Style style;

    SecondaryWorkloadScreen(Style style) {
        this.style = style;
    }

    String show(Findings findings) {
        StringBuilder screen = new StringBuilder();
        screen.append("  ").append(style.strong("One timeline")).append(", seconds from the injection\n");
        for (Findings.TimelineEntry timelineEntry : findings.timeline()) {
            String when = "%9.2f".formatted(timelineEntry.at().toNanos() / 1e9);
            screen.append(Paragraph.labelled(
                            when, MOMENT, "%s: %s".formatted(timelineEntry.of(), timelineEntry.text())))
                    .append('\n');
        }
        screen.append('\n');
        for (Findings.SecondaryFindings secondary : findings.secondary()) {
            screen.append(Paragraph.labelled(
                            "  " + secondary.store(), COLUMN, describe(secondary, findings.zeroNanos())))
                    .append('\n');
        }
        return screen.toString();
    }

    private static String describe(Findings.SecondaryFindings secondary, long zeroNanos) {
        Findings.Gap gap = secondary.writes();
        Interval window = gap.window();
        Findings.WriteCounts writeCounts = secondary.writeCounts();
        Findings.Comparison prediction = secondary.prediction();
        return "%s; %s; %s; lost: %s"
                .formatted(
                        window == null
                                ? "writes: " + gap.undecided()
                                : "%s without an acknowledged write, from %.2f s on"
                                        .formatted(
                                                gap.undecided() == null
                                                        ? Quantities.between(gap.leastNanos(), gap.mostNanos())
                                                        : gap.undecided(),
                                                (window.fromNanos() - zeroNanos) / 1e9),
                        prediction == null ? "no prediction" : prediction.fits(),
                        "hit: " + secondary.shares(),
                        writeCounts.readBack()
                                ? "%d of %d"
                                        .formatted(
                                                writeCounts.lost(),
                                                writeCounts.acknowledged() + writeCounts.acknowledgedLate())
                                : "not read back");
    }
}
