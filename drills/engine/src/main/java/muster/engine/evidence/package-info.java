/** What a run leaves: its events, its folder, and all that was read back from there. */
@NullMarked
package muster.engine.evidence;

import org.jspecify.annotations.NullMarked;
