/**
 * Runs drills, and writes the journal and the history. Only this package and its parts have threads and a clock. It does not evaluate
 * results and prints nothing.
 */
@NullMarked
package muster.engine.run;

import org.jspecify.annotations.NullMarked;
