package muster.pages.view;

import muster.checker.verdict.VerdictKind;
import muster.engine.report.Findings;

/**
 * The outcome of a run.
 *
 * @param description the description for people
 * @param verdict the verdict that gives it its color and its symbol
 */
public record RunOutcome(String description, VerdictKind verdict) {

    /** Returns the outcome for the run's exit code. */
    public static RunOutcome of(Findings findings) {
        return switch (findings.exit()) {
            case 0 ->
                findings.verdicts().isEmpty()
                        ? new RunOutcome("no checks", VerdictKind.UNDECIDED)
                        : new RunOutcome("all holds", VerdictKind.HOLDS);
            case 1 -> new RunOutcome("a check is broken", VerdictKind.BROKEN);
            case 2 -> new RunOutcome("a check is undecided", VerdictKind.UNDECIDED);
            case 3 -> new RunOutcome("the run could not continue", VerdictKind.UNDECIDED);
            case 4 -> new RunOutcome("a fault is still open", VerdictKind.BROKEN);
            case 129, 130, 143 -> new RunOutcome("interrupted and recovered", VerdictKind.UNDECIDED);
            default -> new RunOutcome("ended by an internal error", VerdictKind.BROKEN);
        };
    }
}
