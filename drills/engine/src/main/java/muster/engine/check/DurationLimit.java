package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import muster.engine.history.Evidence;

/** An upper limit of a duration. */
public sealed interface DurationLimit {

    /** The limit that the plan predicted from the timers in force, including a split vote. */
    @JsonTypeName("predicted")
    record Predicted() implements DurationLimit {}

    /**
     * A fixed limit.
     *
     * @param length the longest allowed duration
     */
    @JsonTypeName("fixed")
    record Fixed(Duration length) implements DurationLimit {}

    /** Returns the limit that applies to a run. */
    default Duration in(Evidence evidence) {
        return switch (this) {
            case Predicted predicted -> evidence.facts().prediction().allowed();
            case Fixed fixed -> fixed.length();
        };
    }
}
