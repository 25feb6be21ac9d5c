package muster.telemetry.alerts;

import java.time.Duration;

/**
 * The intervals of an operator's Prometheus.
 *
 * @param scrape the time between scrapes
 * @param evaluation the time between evaluations of the rules
 */
public record PrometheusIntervals(Duration scrape, Duration evaluation) {}
