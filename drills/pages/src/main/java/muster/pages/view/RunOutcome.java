package muster.pages.view;

import muster.engine.report.Findings;

/**
 * The outcome of a run.
 *
 * @param description the description for people
 * @param css {@code holds}, {@code broken} or {@code undecided}
 * @param mark a symbol that distinguishes the outcome without color
 */
public record RunOutcome(String description, String css, String mark) {

    /** Returns the outcome for the run's exit code. */
    public static RunOutcome of(Findings findings) {
        return switch (findings.exit()) {
            case 0 ->
                findings.verdicts().isEmpty()
                        ? new RunOutcome("no checks", "undecided", mark("undecided"))
                        : new RunOutcome("all holds", "holds", mark("holds"));
            case 1 -> new RunOutcome("a check is broken", "broken", mark("broken"));
            case 2 -> new RunOutcome("a check is undecided", "undecided", mark("undecided"));
            case 3 -> new RunOutcome("the run could not continue", "undecided", mark("undecided"));
            case 4 -> new RunOutcome("a fault is still open", "broken", mark("broken"));
            case 129, 130, 143 -> new RunOutcome("interrupted and recovered", "undecided", mark("undecided"));
            default -> new RunOutcome("ended by an internal error", "broken", mark("broken"));
        };
    }

    /** Returns the symbol for a verdict. */
    static String mark(String verdict) {
        return switch (verdict) {
            case "holds" -> "✓";
            case "broken" -> "✕";
            case "undecided" -> "?";
            default -> throw new IllegalArgumentException("unknown verdict: " + verdict);
        };
    }
}
