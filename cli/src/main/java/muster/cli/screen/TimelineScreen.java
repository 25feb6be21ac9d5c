package muster.cli.screen;

import java.util.Locale;
import muster.engine.call.Interval;
import muster.telemetry.timeline.EventTimeline;
import muster.telemetry.timeline.EventTimeline.Item;
import muster.telemetry.timeline.EventTimeline.Source;

/** Shows the events of a run in order: the time, the member, and the event. */
public final class TimelineScreen {

    private static final int WHO = 19;
    private static final int WHAT = 32;
    private static final long EXACT_NANOS = 5_000_000;

    private final Style style;

    /** @param style the style of the text */
    public TimelineScreen(Style style) {
        this.style = style;
    }

    /** Returns the text to print. */
    public String show(EventTimeline timeline) {
        StringBuilder screen = new StringBuilder();
        Paragraph.wrap(timeline.title(), Paragraph.COLUMNS)
                .forEach(line -> screen.append(style.strong(line)).append('\n'));
        screen.append("""

                Seconds since the fault, on one clock; two figures are an interval.
                ~ concurrent: it may have come before or after the event above.
                Times from a server's log: "clock" is how far that clock was ahead of ours.

                """);
        timeline.events()
                .forEach(event ->
                        screen.append(line(event, timeline.zeroNanos())).append('\n'));
        if (!timeline.missing().isEmpty()) {
            screen.append('\n');
            timeline.missing()
                    .forEach(missing -> screen.append(Paragraph.labelled("  missing:", 11, missing))
                            .append('\n'));
        }
        return screen.toString();
    }

    private String line(Item event, long zeroNanos) {
        String when = "%s %s".formatted(event.concurrent() ? "~" : " ", seconds(event.at(), zeroNanos));
        String who = event.member() + source(event.source());
        String label = "%s%s%s".formatted(when, " ".repeat(Math.max(1, WHO - when.length())), who);
        Interval offset = event.clockOffset();
        String clock = offset == null ? "" : " (clock\u00a0%s)".formatted(milliseconds(offset));
        return Paragraph.labelled(label, WHAT, event.text() + clock);
    }

    private static String source(Source source) {
        return switch (source) {
            case JOURNAL -> "";
            case STATUS -> " status";
            case CLIENT -> " client";
            case LOG -> " log";
        };
    }

    private static String seconds(Interval at, long zeroNanos) {
        double from = (at.fromNanos() - zeroNanos) / 1e9;
        double to = (at.toNanos() - zeroNanos) / 1e9;
        return at.widthNanos() < EXACT_NANOS
                ? String.format(Locale.ROOT, "%.3f", to)
                : String.format(Locale.ROOT, "%.3f…%.3f", from, to);
    }

    private static String milliseconds(Interval offset) {
        return String.format(
                Locale.ROOT,
                "%+.0f…%+.0f\u00a0ms",
                Math.floor(offset.fromNanos() / 1e6),
                Math.ceil(offset.toNanos() / 1e6));
    }
}
