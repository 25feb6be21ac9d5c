package muster.checker.history;

/**
 * What a reader made of each line of a file, or of each map where events are maps. Blank lines are not counted.
 *
 * @param clients invocations and completions of operations
 * @param nemesis events of the nemesis, which no model judges
 * @param refused events that could not be read; a history with any gets no verdict
 * @param other lines that are no events: comments, a log's messages, and what a run records beside its judged calls
 */
public record EventCounts(int clients, int nemesis, int refused, int other) {
    /** The counts for people. */
    public String describe() {
        return "%d of clients, %d of the nemesis, %d refused%s"
                .formatted(clients, nemesis, refused, other == 0 ? "" : "; other lines: " + other);
    }
}
