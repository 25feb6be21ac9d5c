/** Runs the clients of a workload, and records their calls. */
@NullMarked
package muster.engine.run.load;

import org.jspecify.annotations.NullMarked;
