package muster.engine.evidence;

import java.time.Instant;
import java.util.List;
import muster.engine.call.Interval;
import muster.engine.command.ForeignText;
import muster.engine.json.FormatVersion;
import org.jspecify.annotations.Nullable;

/**
 * The messages that one server logged during a run about its role, its start, its stop, and problems.
 *
 * @param member the server's name
 * @param clockOffset how far the node's clock was ahead of Muster's clock after the run, in nanoseconds, as an interval; null if not
 *     measured
 * @param lines the messages with the server's own timestamps, in the log's order
 * @param error why the log could not be read; null if it could
 */
@FormatVersion(1)
public record ServerLog(
        String member,
        @Nullable Interval clockOffset,
        List<Line> lines,
        @Nullable String error) {

    public ServerLog {
        lines = List.copyOf(lines);
    }

    /**
     * One log message without the surrounding fields.
     *
     * @param at the server's timestamp
     * @param text the message
     * @param times how many times the log has this message; the others came later
     */
    public record Line(Instant at, String text, int times) {
        /** Joins the lines of the message and removes passwords from it. */
        public Line {
            text = Passwords.hide(ForeignText.line(text));
        }
    }
}
