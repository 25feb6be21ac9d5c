package muster.pages.decision;

import java.util.List;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.Drill;
import muster.engine.drill.DrillDecision;
import muster.engine.evidence.RunFacts;
import muster.engine.member.StoreKind;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;

/**
 * The decision that one run supports, for the draft in the run's folder.
 *
 * @param question the question that an operator decides
 * @param stated the options that state a guarantee or a drawback
 * @param rows the options that the run measured
 * @param others the options that it did not measure
 */
public record RunOptions(
        String question, List<DecisionOption> stated, List<OptionRow> rows, List<OptionCommand> others) {

    /**
     * An option, and how to measure it.
     *
     * @param option its name
     * @param command the command that measures it
     */
    public record OptionCommand(String option, String command) {}

    /** Returns the options of a decision, as one run measured them. */
    public static RunOptions of(DrillDecision decision, Findings findings) {
        RunFacts facts = findings.facts();
        List<MeasuredOption> measured = MeasuredOption.of(decision, new JudgedRun(facts.run(), findings));
        return new RunOptions(
                decision.question(facts.site()),
                decision.options().stream()
                        .filter(option -> !(option.guarantee() + option.drawback()).isEmpty())
                        .toList(),
                findings.ofClientProgram() ? List.of() : OptionRow.of(measured, "(report.html)"),
                decision.options().stream()
                        .filter(option -> measured.stream()
                                .noneMatch(each -> each.option().equals(option)))
                        .map(option -> new OptionCommand(
                                option.name(),
                                MeasuredOption.command(option, facts.drill(), facts.kind(), facts.site())
                                        .text()))
                        .toList());
    }

    /** Returns every option of a drill's decision, measured in the lab. */
    public static List<OptionCommand> all(Drill drill) {
        return drill.decision().options().stream()
                .map(option -> new OptionCommand(
                        option.name(),
                        MeasuredOption.command(
                                        option,
                                        drill.name(),
                                        drill.kind(),
                                        drill.needs() != StoreKind.Needs.ANY
                                                        && option.drills().contains(drill.name())
                                                ? "NAME"
                                                : "lab")
                                .text()))
                .toList();
    }

    /** Returns the names of the measured options. */
    public List<String> measured() {
        return rows.stream().map(OptionRow::option).toList();
    }
}
