package muster.cli.screen;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.command.ForeignText;
import muster.telemetry.alerts.AlertEvaluation;
import muster.telemetry.alerts.AlertFinding;
import muster.telemetry.alerts.PrometheusIntervals;

/** Shows which alerts a drill would have fired, and when. */
public final class AlertsScreen {

    private static final int LONGEST_NAME = 30;

    private final Style style;

    /** @param style the style of the text */
    public AlertsScreen(Style style) {
        this.style = style;
    }

    /** Returns the text to print, with one line for each alert in the order of the rules. */
    public String show(
            String run,
            Duration fault,
            PrometheusIntervals intervals,
            boolean groupIntervals,
            List<AlertFinding> findings) {
        StringBuilder text = new StringBuilder();
        text.append(style.strong(run)).append('\n');
        String how = "The fault lasted %s. Prometheus scrapes every %s and evaluates every %s%s."
                .formatted(
                        AlertEvaluation.length(fault),
                        AlertEvaluation.length(intervals.scrape()),
                        AlertEvaluation.length(intervals.evaluation()),
                        groupIntervals ? ", or at the interval of a rule's group" : "");
        text.append(String.join("\n", Paragraph.wrap(how, Paragraph.COLUMNS))).append("\n\n");
        Map<String, Long> uses =
                findings.stream().collect(Collectors.groupingBy(AlertFinding::alert, Collectors.counting()));
        int column = 4
                + findings.stream()
                        .mapToInt(finding -> name(finding, uses).length())
                        .map(length -> Math.min(length, LONGEST_NAME))
                        .max()
                        .orElse(0);
        for (AlertFinding finding : findings) {
            String name = "  " + name(finding, uses);
            if (name.length() >= column) {
                text.append(name).append('\n');
            }
            text.append(Paragraph.labelled(name.length() >= column ? "" : name, column, describe(finding.outcome())))
                    .append('\n');
        }
        List<String> longerRuns = findings.stream()
                .flatMap(finding -> Stream.ofNullable(
                        finding.outcome() instanceof AlertFinding.Undecided open ? open.next() : null))
                .distinct()
                .toList();
        if (!longerRuns.isEmpty()) {
            text.append("\nTo decide more of them, hold the fault longer:\n");
            longerRuns.forEach(command ->
                    text.append("  ").append(ForeignText.line(command)).append('\n'));
        }
        return text.toString();
    }

    /** Rules of one name differ by their severity, or else by their line. */
    private static String name(AlertFinding finding, Map<String, Long> uses) {
        String which =
                Objects.requireNonNullElse(finding.severity(), finding.place().replaceFirst(".*:", "line "));
        return ForeignText.line(
                uses.getOrDefault(finding.alert(), 0L) > 1
                        ? "%s (%s)".formatted(finding.alert(), which)
                        : finding.alert());
    }

    private static String describe(AlertFinding.Outcome outcome) {
        return switch (outcome) {
            case AlertFinding.Fires fires
            when fires.phases() == 0 ->
                "FIRES %s after the fault, but only with shorter intervals"
                        .formatted(AlertEvaluation.length(fires.least()));
            case AlertFinding.Fires fires ->
                "FIRES %s after the fault%s".formatted(between(fires.least(), fires.most()), of(fires.phases()));
            case AlertFinding.FiresIfItLasts fires ->
                "would fire %s after the fault, if the fault lasted%s"
                        .formatted(between(fires.least(), fires.most()), of(fires.phases()));
            case AlertFinding.FiresWithoutFault _ -> "true before the fault";
            case AlertFinding.Undecided open -> "undecided: " + open.why();
            case AlertFinding.Silent silent when silent.without().isEmpty() -> "silent";
            case AlertFinding.Silent silent ->
                "silent; the run has no data for %s".formatted(String.join(", ", silent.without()));
            case AlertFinding.NotEvaluated none -> "not evaluated: " + none.why();
        };
    }

    private static String of(int phases) {
        return phases == AlertFinding.OFFSETS ? "" : ", in %d of %d cases".formatted(phases, AlertFinding.OFFSETS);
    }

    private static String between(Duration least, Duration most) {
        return AlertEvaluation.length(least).equals(AlertEvaluation.length(most))
                ? AlertEvaluation.length(least)
                : "%s to %s".formatted(AlertEvaluation.length(least), AlertEvaluation.length(most));
    }
}
