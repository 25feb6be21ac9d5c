package muster.cli.screen;

import java.util.stream.Collectors;
import muster.engine.application.PlannedImpact;
import muster.engine.application.ProbePrediction;
import muster.engine.member.Prediction;
import muster.engine.plan.Plan;

/** Shows the plan of a drill. */
public final class PlanScreen {

    private static final int COLUMN = 13;

    private final Style style;

    /** @param style the style of the text */
    public PlanScreen(Style style) {
        this.style = style;
    }

    /** Returns the drill's title, its claim, the quorum calculation and the prediction. */
    public String show(Plan plan) {
        StringBuilder screen = new StringBuilder(style.strong(plan.title())).append('\n');
        add(screen, "believes", plan.believes());
        add(screen, "plan", describe(plan));
        if (plan.tolerates() != null) {
            add(screen, "tolerates", plan.tolerates());
        }
        Plan.PlannedProgram program = plan.program();
        if (program != null) {
            program.provokes().stream().distinct().forEach(fault -> add(screen, "provokes", fault));
        }
        PlannedImpact impact = plan.applications();
        if (impact != null) {
            impact.affected()
                    .forEach(each -> add(
                            screen, "affects", "%s: %s (%s)".formatted(each.name(), each.describe(), each.reason())));
            impact.probes()
                    .forEach(probe -> add(
                            screen,
                            "probe",
                            impact.predictions().stream()
                                    .filter(each -> each.probe().equals(probe.name()))
                                    .map(ProbePrediction::describe)
                                    .findFirst()
                                    .orElse(probe.toString())));
            impact.notes().forEach(note -> add(screen, "note", note));
            impact.irreversible().forEach(pod -> add(screen, "deletes", pod));
            if (!impact.irreversible().isEmpty()) {
                add(screen, "", "That cannot be undone, and needs --confirm %s.".formatted(plan.site()));
            }
        }
        return screen.toString();
    }

    /** Returns the same text, followed by every command that the drill will run. */
    public String showCommands(Plan plan) {
        StringBuilder screen = new StringBuilder(show(plan));
        Plan.PlannedProgram program = plan.program();
        if (program != null && !program.variants().isEmpty()) {
            screen.append('\n');
            program.variants()
                    .forEach(variant -> screen.append(
                            new VariantScreen(style).code(variant.name(), variant.wrong(), variant.code())));
        }
        for (Plan.PlannedFault fault : plan.faults()) {
            screen.append('\n');
            add(
                    screen,
                    fault.fault(),
                    "%s for %d s. %s recovers by itself after %d s at the latest."
                            .formatted(
                                    fault.member(),
                                    fault.holds().toSeconds(),
                                    fault.node(),
                                    fault.recoversWithin().toSeconds()));
            indent(screen, "inject", fault.inject());
            indent(screen, "heal", fault.recover());
        }
        for (Plan.PlannedAction action : plan.actions()) {
            screen.append('\n');
            add(screen, action.action(), "%s, on %s. It is not reverted.".formatted(action.member(), action.node()));
            indent(screen, "act", action.script());
        }
        return screen.toString();
    }

    private static String describe(Plan plan) {
        String predicted = plan.prediction().describe();
        String sentence = Character.toUpperCase(predicted.charAt(0)) + predicted.substring(1) + ".";
        if (plan.prediction() instanceof Prediction.None) {
            String faults = plan.faults().stream()
                    .map(Plan.PlannedFault::fault)
                    .distinct()
                    .collect(Collectors.joining(", "));
            return "T%s.%s"
                    .formatted(
                            plan.arithmetic().substring(1), faults.isEmpty() ? "" : " Faults: %s.".formatted(faults));
        }
        if (plan.faults().isEmpty()) {
            return plan.program() == null
                    ? "No fault is injected. Muster only measures."
                    : "No server is touched: the fault stays within Muster's own clients, keys and tables. About %d s in all."
                            .formatted(plan.length().toSeconds());
        }
        String targetText =
                plan.faults().stream().map(Plan.PlannedFault::member).distinct().collect(Collectors.joining(", "));
        String warning = plan.exceeds() ? " This exceeds the cluster's fault tolerance." : "";
        long recoversWithin = plan.faults().stream()
                .mapToLong(fault -> fault.recoversWithin().toSeconds())
                .max()
                .orElse(0);
        return "%s. %s: %s.%s %s About %d s in all; each node recovers by itself after %d s at the latest."
                .formatted(
                        plan.leader(),
                        plan.arithmetic(),
                        targetText,
                        warning,
                        sentence,
                        plan.length().toSeconds(),
                        recoversWithin);
    }

    private void indent(StringBuilder screen, String label, String script) {
        screen.append("  ").append(style.faint(label)).append('\n');
        script.strip()
                .lines()
                .forEach(line ->
                        screen.append("    ").append(Paragraph.line(line)).append('\n'));
    }

    private static void add(StringBuilder screen, String label, String text) {
        screen.append(Paragraph.labelled("  " + label, COLUMN, text)).append('\n');
    }
}
