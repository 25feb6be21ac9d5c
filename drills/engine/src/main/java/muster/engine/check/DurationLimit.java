package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import muster.engine.evidence.Evidence;
import muster.engine.member.Prediction;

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

    /** False if it is the prediction, and the run has none. */
    default boolean known(Evidence evidence) {
        return this instanceof Fixed || !(evidence.facts().prediction() instanceof Prediction.None);
    }

    /** Returns the limit that applies to a run. */
    default Duration in(Evidence evidence) {
        return switch (this) {
            case Predicted predicted -> evidence.facts().prediction().allowed();
            case Fixed fixed -> fixed.length();
        };
    }
}
