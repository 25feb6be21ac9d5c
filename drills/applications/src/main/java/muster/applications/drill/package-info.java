/** Brings probes, predictions and evictions into a run. */
@NullMarked
package muster.applications.drill;

import org.jspecify.annotations.NullMarked;
