package muster.checker.verdict;

import java.util.Collection;
import java.util.Locale;

/** The three answers of a check. Files, JSON and the classes of pages use the word that {@link #toString()} returns. */
public enum VerdictKind {
    /** There was evidence that could have shown a violation, and it shows none. */
    HOLDS(0, "✓"),

    /** The evidence shows a violation. */
    BROKEN(1, "✕"),

    /** The evidence is not sufficient for a decision. */
    UNDECIDED(2, "?");

    private final int exit;
    private final String mark;

    VerdictKind(int exit, String mark) {
        this.exit = exit;
        this.mark = mark;
    }

    /** Returns the verdict of several checks together: one violation outweighs any doubt, and one doubt all that holds. */
    public static VerdictKind worst(Collection<VerdictKind> verdicts) {
        if (verdicts.contains(BROKEN)) {
            return BROKEN;
        }
        return verdicts.contains(UNDECIDED) ? UNDECIDED : HOLDS;
    }

    /** Returns the exit code of a command with this verdict. */
    public int exit() {
        return exit;
    }

    /** Returns a symbol that tells the verdicts apart without color. */
    public String mark() {
        return mark;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
