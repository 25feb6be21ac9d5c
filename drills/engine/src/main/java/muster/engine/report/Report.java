package muster.engine.report;

import muster.engine.drill.Drill;
import muster.engine.evidence.Evidence;

/**
 * The input of every report format.
 *
 * @param drill the drill that was run
 * @param evidence the recorded data of the run
 * @param findings the results of the analysis
 */
public record Report(Drill drill, Evidence evidence, Findings findings) {}
