package muster.cli.screen;

import java.time.Duration;
import java.util.List;
import muster.telemetry.alerts.AlertFinding;
import muster.telemetry.alerts.AlertReplay;
import muster.telemetry.alerts.PrometheusIntervals;

/** Shows which alerts a drill would have fired, and when. */
public final class AlertsScreen {

    private static final int LONGEST_NAME = 40;

    private final Style style;

    /** @param style the style of the text */
    public AlertsScreen(Style style) {
        this.style = style;
    }

    /** Returns the text to print, with one line for each alert in the order of the rules. */
    public String show(String run, Duration fault, PrometheusIntervals intervals, List<AlertFinding> findings) {
        StringBuilder text = new StringBuilder();
        text.append(style.strong(run)).append('\n');
        String how = "The fault lasted %s. Prometheus scrapes every %s and evaluates every %s."
                .formatted(length(fault), length(intervals.scrape()), length(intervals.evaluation()));
        text.append(String.join("\n", Paragraph.wrap(how, Paragraph.COLUMNS))).append("\n\n");
        int column = 4
                + findings.stream()
                        .mapToInt(finding -> finding.alert().length())
                        .filter(length -> length <= LONGEST_NAME)
                        .max()
                        .orElse(0);
        for (AlertFinding finding : findings) {
            text.append(Paragraph.labelled("  " + finding.alert(), column, describe(finding.outcome())))
                    .append('\n');
        }
        return text.toString();
    }

    private static String describe(AlertFinding.Outcome outcome) {
        return switch (outcome) {
            case AlertFinding.Fires fires ->
                "FIRES %s after the fault%s".formatted(between(fires.least(), fires.most()), of(fires.phases()));
            case AlertFinding.FiresIfItLasts fires ->
                "would fire %s after the fault, if the fault lasted%s"
                        .formatted(between(fires.least(), fires.most()), of(fires.phases()));
            case AlertFinding.FiresWithoutFault _ -> "FIRES before the fault";
            case AlertFinding.Silent silent when silent.without().isEmpty() -> "silent";
            case AlertFinding.Silent silent ->
                "silent; the run has no data for %s".formatted(String.join(", ", silent.without()));
            case AlertFinding.NotEvaluated none -> "not evaluated: " + none.why();
        };
    }

    private static String of(int phases) {
        return phases == AlertReplay.PHASES ? "" : ", at %d of %d scrape offsets".formatted(phases, AlertReplay.PHASES);
    }

    private static String between(Duration least, Duration most) {
        return length(least).equals(length(most)) ? length(least) : "%s to %s".formatted(length(least), length(most));
    }

    private static String length(Duration duration) {
        long seconds = Math.round(duration.toMillis() / 1e3);
        if (seconds < 60) {
            return seconds + " s";
        }
        return seconds % 60 == 0
                ? "%d min".formatted(seconds / 60)
                : "%d min %d s".formatted(seconds / 60, seconds % 60);
    }
}
