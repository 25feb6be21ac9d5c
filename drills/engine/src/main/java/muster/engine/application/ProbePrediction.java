package muster.engine.application;

import java.time.Duration;

/**
 * What one probe is predicted to see during a fault.
 *
 * @param settlesWithin by when the cluster would have replaced the pods if it could. Only a longer fault proves an outage without an end
 * @param servesFor how long the pods may still answer after the injection, while they shut down
 */
public record ProbePrediction(String probe, ApplicationImpact impact, Duration settlesWithin, Duration servesFor) {

    /** Creates a prediction that waits for no timer of the cluster. */
    public ProbePrediction(String probe, ApplicationImpact impact) {
        this(probe, impact, Duration.ZERO, Duration.ZERO);
    }

    public String describe() {
        return "%s: %s (%s)".formatted(probe, impact.describe(), impact.reason());
    }
}
