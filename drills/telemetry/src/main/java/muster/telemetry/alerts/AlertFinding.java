package muster.telemetry.alerts;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one alerting rule would have done during a drill.
 *
 * @param alert the alert's name
 * @param outcome the result
 * @param place where the rule stands, such as {@code rules.yaml:12}
 * @param severity its label {@code severity}, which often tells rules of one name apart
 */
public record AlertFinding(
        String alert,
        Outcome outcome,
        String place,
        @Nullable String severity) {

    /** The {@code phases} of an alert that fires whenever Prometheus happens to scrape and evaluate. */
    public static final int OFFSETS = 10;

    /** The result for an alert. */
    public sealed interface Outcome {}

    /**
     * The condition held for the rule's {@code for}. The delay depends on when Prometheus scrapes and evaluates.
     *
     * @param phases in how many of ten cases it fires, by the offsets of scrapes and evaluations; 0 if the intervals are too long to see it
     * @param least the shortest time from the injection to the alert
     * @param most the longest time from the injection to the alert
     */
    @JsonTypeName("fires")
    public record Fires(int phases, Duration least, Duration most) implements Outcome {}

    /**
     * The condition became true by the fault, and still held when that ended before the rule's {@code for}.
     *
     * @param phases as for {@link Fires}
     * @param least the shortest time from the injection to the alert
     * @param most the longest time from the injection to the alert
     */
    @JsonTypeName("fires-if-it-lasts")
    public record FiresIfItLasts(int phases, Duration least, Duration most) implements Outcome {}

    /** The condition was true before the fault was injected. */
    @JsonTypeName("fires-without-fault")
    public record FiresWithoutFault() implements Outcome {}

    /**
     * The alert did not fire.
     *
     * @param without the rule's selectors for which the run has no data; empty if it has data for all
     */
    @JsonTypeName("silent")
    public record Silent(List<String> without) implements Outcome {
        public Silent {
            without = List.copyOf(without);
        }
    }

    /**
     * The alert could not be evaluated.
     *
     * @param why the reason, such as missing data
     * @param without the rule's selectors for which the run has no data, if they are the reason
     */
    @JsonTypeName("not-evaluated")
    public record NotEvaluated(String why, List<String> without) implements Outcome {
        public NotEvaluated {
            without = List.copyOf(without);
        }
    }

    /**
     * The run is too short to tell, or a window is too short for the operator's intervals.
     *
     * @param why what the run cannot show
     * @param next the command for a run that is long enough; null if there is none
     */
    @JsonTypeName("undecided")
    public record Undecided(String why, @Nullable String next) implements Outcome {}
}
