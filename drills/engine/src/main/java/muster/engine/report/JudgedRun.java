package muster.engine.report;

/**
 * A run with its analysis.
 *
 * @param run the run's name, such as {@code etcd-leader-kill/2026-11-21T02-03-04Z}
 * @param findings the results of the analysis
 */
public record JudgedRun(String run, Findings findings) {}
