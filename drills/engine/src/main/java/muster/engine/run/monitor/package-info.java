/** Watches a run: its clock and journal, the members' status, and Muster's own pauses. */
@NullMarked
package muster.engine.run.monitor;

import org.jspecify.annotations.NullMarked;
