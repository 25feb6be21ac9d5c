/** Runs a Prometheus of Muster's own on the metrics of recorded runs. */
@NullMarked
package muster.telemetry.prometheus;

import org.jspecify.annotations.NullMarked;
