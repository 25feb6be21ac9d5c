package muster.engine.call;

import muster.engine.command.ForeignText;

/**
 * One write that the store still had after recovery, read back by the write's own id.
 *
 * @param op {@link Operation#id()} of the write
 * @param value the value in the store
 * @param copies how many times the write was applied; more than one is a duplicate
 * @param stamp the position in the store's log where it was applied
 */
public record RecoveredWrite(long op, String value, long copies, LogPosition stamp) {
    /** Returns the id and the value on one line. The value comes from the store, and may be anybody's. */
    public String describe() {
        return op + " = " + ForeignText.line(value);
    }
}
