package muster.pages.view;

import muster.checker.verdict.VerdictKind;
import muster.engine.report.Findings;

/**
 * The outcome of a run.
 *
 * @param description the description for people
 * @param verdict the verdict that gives it its color and its symbol
 * @param despite what makes "all holds" true beside the headline, to follow it; may be empty
 */
public record RunOutcome(String description, VerdictKind verdict, String despite) {
    private RunOutcome(String description, VerdictKind verdict) {
        this(description, verdict, "");
    }

    /** Returns the outcome for the run's exit code. */
    public static RunOutcome of(Findings findings) {
        return switch (findings.exit()) {
            case 0 ->
                findings.verdicts().isEmpty()
                        ? new RunOutcome("no checks", VerdictKind.UNDECIDED)
                        : new RunOutcome("all holds", VerdictKind.HOLDS, despite(findings));
            case 1 -> new RunOutcome("a check is broken", VerdictKind.BROKEN);
            case 2 -> new RunOutcome("a check is undecided", VerdictKind.UNDECIDED);
            case 3 -> new RunOutcome("the run could not continue", VerdictKind.UNDECIDED);
            case 4 -> new RunOutcome("a fault is still open", VerdictKind.BROKEN);
            case 129, 130, 143 -> new RunOutcome("interrupted and recovered", VerdictKind.UNDECIDED);
            default -> new RunOutcome("ended by an internal error", VerdictKind.BROKEN);
        };
    }

    /** A drill can expect harm, and then holds above a headline that reports it. */
    private static String despite(Findings findings) {
        Findings.WriteCounts writes = findings.writeCounts();
        if (findings.variants() != null) {
            return ": the mistake did its harm, and the cure prevented it";
        }
        if (writes.lost() > 0) {
            return ": this drill allows the loss of these writes";
        }
        return writes.diverged() > 0 ? ": this drill allows discarded writes, and each one was salvaged" : "";
    }
}
