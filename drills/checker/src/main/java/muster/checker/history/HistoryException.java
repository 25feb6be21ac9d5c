package muster.checker.history;

/** A history that cannot be checked. The message is one line without the place; it may quote the file. */
public final class HistoryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final HistoryProblem problem;
    private final int line;

    HistoryException(HistoryProblem problem, int line, String message) {
        // A file can have millions of refused events, and no trace is ever shown.
        super(message, null, false, false);
        this.problem = problem;
        this.line = line;
    }

    /** Adds the number of the event, from 1, for a file whose events share lines. */
    public HistoryException inEvent(int event) {
        return new HistoryException(problem, line, "event %d: %s".formatted(event, getMessage()));
    }

    /** Adds what became of all events of the file. */
    public HistoryException among(EventCounts events) {
        return new HistoryException(problem, line, "%s (events: %s)".formatted(getMessage(), events.describe()));
    }

    public HistoryProblem problem() {
        return problem;
    }

    /** The line in the file, from 1; 0 if the problem has no place. */
    public int line() {
        return line;
    }
}
