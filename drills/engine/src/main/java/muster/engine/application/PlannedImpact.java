package muster.engine.application;

import java.util.List;

/**
 * What a drill is predicted to cost the applications.
 *
 * @param affected the applications that are not unaffected
 * @param probes the probes, without their secrets
 * @param irreversible what no recovery undoes; a drill with any of it needs a confirmation
 */
public record PlannedImpact(
        List<ApplicationImpact> affected,
        List<ProbeSettings> probes,
        List<ProbePrediction> predictions,
        List<String> notes,
        List<String> irreversible) {}
