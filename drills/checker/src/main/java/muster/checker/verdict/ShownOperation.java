package muster.checker.verdict;

import muster.checker.history.RecordedHistory;
import muster.checker.model.HistoryWording;
import muster.checker.model.ModelledHistory;
import org.jspecify.annotations.Nullable;

/**
 * One operation of a history, for people and for JSON.
 *
 * @param id its place among the invocations of clients, from 0
 * @param line the line of its invocation
 * @param endLine the line of its completion; null if it has none
 * @param event the number of its invocation among all events, from 1; null unless events share lines
 * @param endEvent the same for its completion
 * @param key null if the history has no keys
 * @param operation such as "read 3"
 * @param outcome ok, failed, unknown, mismatch (a compare-and-set that saw another value) or ignored (a read of nil)
 */
public record ShownOperation(
        int id,
        int line,
        @Nullable Integer endLine,
        @Nullable Integer event,
        @Nullable Integer endEvent,
        String process,
        @Nullable String key,
        String operation,
        String outcome) {
    /** What {@link #places} counts: "line", or "event" where events share lines. */
    public String unit() {
        return event == null ? "line" : "event";
    }

    /** What the sentences about an anomaly call it, if it is a transaction: "T17". */
    public String name() {
        return "T" + (event == null ? line : event);
    }

    /** The places of its invocation and its completion: "17-20". */
    public String places() {
        if (event != null) {
            return endEvent == null || endEvent.equals(event) ? event.toString() : event + "-" + endEvent;
        }
        return endLine == null || endLine == line ? Integer.toString(line) : line + "-" + endLine;
    }

    static ShownOperation of(ModelledHistory history, int call) {
        RecordedHistory recorded = history.recorded();
        HistoryWording wording = new HistoryWording(history);
        return new ShownOperation(
                call,
                recorded.line(call),
                recorded.endLine(call) == 0 ? null : recorded.endLine(call),
                recorded.sharedLines() ? recorded.start(call) + 1 : null,
                recorded.sharedLines() && recorded.endLine(call) != 0 ? recorded.end(call) + 1 : null,
                recorded.values().text(recorded.process(call)),
                history.keyed() ? recorded.values().text(history.calls().key(call)) : null,
                wording.operation(call),
                wording.outcome(call));
    }
}
